package io.acko.domain.observation;

import java.util.Optional;
import java.util.stream.Stream;

/** What a pod's own notes say about its next start, in one Aerospike namespace. */
public enum NextStart {
  /** It has a witness, so it starts empty if the other servers give the proof. */
  COULD_BE_EMPTY("has a witness"),

  /** It has no witness of its own, for example because the cluster is changing. */
  NO_WITNESS("has no witness"),

  /** A delete has timed out. The pod keeps its records until the agent has refuted that doubt. */
  IN_DOUBT("is in doubt, because a delete has timed out"),

  /** The agent has not refuted that doubt, although the cluster has been stable for a while. */
  IN_LASTING_DOUBT("is still in doubt, because the record counts have not been equal");

  private final String text;

  NextStart(String text) {
    this.text = text;
  }

  /** Returns the words that follow the name of the namespace in the server's log. */
  public String text() {
    return text;
  }

  public boolean isInDoubt() {
    return this == IN_DOUBT || this == IN_LASTING_DOUBT;
  }

  /** Returns empty for a name that only another release knows. */
  public static Optional<NextStart> parse(String name) {
    return Stream.of(values()).filter(one -> one.name().equals(name)).findFirst();
  }
}
