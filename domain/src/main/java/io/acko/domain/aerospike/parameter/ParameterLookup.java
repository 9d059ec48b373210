package io.acko.domain.aerospike.parameter;

import java.util.List;

/** What the table answers to a name in a section. */
public sealed interface ParameterLookup {

  /** A parameter of that section. */
  record Found(ConfigParameter parameter) implements ParameterLookup {}

  /** A section within that section. */
  record Block(ConfigSection section) implements ParameterLookup {}

  /** A name that servers had once. */
  record Removed(RemovedParameter obsolete) implements ParameterLookup {}

  /**
   * No name of that section.
   *
   * @param similar names of that section that look like it, nearest first
   * @param elsewhere other sections that have exactly this name; empty is the top of the file
   */
  record Unknown(List<String> similar, List<String> elsewhere) implements ParameterLookup {
    public Unknown {
      similar = List.copyOf(similar);
      elsewhere = List.copyOf(elsewhere);
    }
  }
}
