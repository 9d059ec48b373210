package io.acko.domain.aerospike.parameter;

import java.util.List;

/** The result of looking up a name in a section of the parameter table. */
public sealed interface ParameterLookup {

  /** A parameter of the section. */
  record Found(ConfigParameter parameter) implements ParameterLookup {}

  /** A subsection. */
  record Block(ConfigSectionDefinition section) implements ParameterLookup {}

  /** A parameter that was removed in an earlier server version. */
  record Removed(RemovedParameter obsolete) implements ParameterLookup {}

  /**
   * The section has no such name.
   *
   * @param similar similar names in the section, the closest first
   * @param elsewhere the contexts that have exactly this name; the empty string is the top level
   */
  record Unknown(List<String> similar, List<String> elsewhere) implements ParameterLookup {
    public Unknown {
      similar = List.copyOf(similar);
      elsewhere = List.copyOf(elsewhere);
    }
  }
}
