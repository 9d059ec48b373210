package io.acko.domain.observation;

import java.util.Optional;
import java.util.stream.Stream;

/** What a pod's own notes say about its next start, in one Aerospike namespace. */
public enum NextStart {
  /** It has a witness, so it starts empty if the other servers give the proof. */
  COULD_BE_EMPTY,

  /** It has no witness of its own, for example because the cluster is changing. */
  NO_WITNESS,

  /** A delete has timed out. The pod keeps its records until the agent has refuted that doubt. */
  IN_DOUBT,

  /** The agent has not refuted that doubt, although the cluster has been stable for a while. */
  IN_LASTING_DOUBT;

  public boolean isInDoubt() {
    return this == IN_DOUBT || this == IN_LASTING_DOUBT;
  }

  /** Returns empty for a name that only another release knows. */
  public static Optional<NextStart> parse(String name) {
    return Stream.of(values()).filter(one -> one.name().equals(name)).findFirst();
  }
}
