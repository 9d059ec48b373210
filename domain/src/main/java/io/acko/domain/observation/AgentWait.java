package io.acko.domain.observation;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a pod waits for before it starts its server.
 *
 * @param text completes a sentence that begins with the pod's name
 */
public record AgentWait(Kind kind, String text) {
  /** Who can end the wait. */
  public enum Kind {
    /** The operator provides a file or a command. */
    OPERATOR,
    /** The pods that have the current records start. */
    MEMBERS,
    /** DNS or the network shows whether another server runs. */
    PEERS,
    /** The other servers copy the pod's records. */
    COPIES
  }

  public static AgentWait forOperator(String what) {
    return new AgentWait(Kind.OPERATOR, "waits for the operator to provide " + what);
  }

  public static AgentWait forMembers(int reached, int required) {
    return new AgentWait(
        Kind.MEMBERS,
        "waits for the members, because %d of %d required ones answer on their heartbeat port"
            .formatted(reached, required));
  }

  public static AgentWait forPeers(String obstacle) {
    return new AgentWait(
        Kind.PEERS,
        "waits, because no other server answers on its heartbeat port, and " + obstacle);
  }

  /** Describes the wait for the proof, given the pods whose servers do not respond to this one. */
  public static AgentWait forCopies(String namespace, List<String> silent) {
    return new AgentWait(
        Kind.COPIES,
        "waits until the other servers have copied its records of namespace %s, so that it can start empty"
                .formatted(namespace)
            + (silent.isEmpty() ? "" : "; it gets no response from " + String.join(", ", silent)));
  }

  /** Describes the wait of a refill, given the reason from {@code RefillWait}. */
  public static AgentWait forRefill(String reason) {
    return new AgentWait(Kind.COPIES, "is about to be refilled (" + reason + ")");
  }

  public String line() {
    return kind + " " + text;
  }

  public static Optional<AgentWait> parse(String line) {
    return Stream.of(Kind.values())
        .filter(kind -> line.startsWith(kind + " "))
        .findFirst()
        .map(kind -> new AgentWait(kind, line.substring(kind.name().length() + 1)));
  }
}
