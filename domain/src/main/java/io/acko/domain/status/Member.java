package io.acko.domain.status;

import io.acko.domain.spec.Uid;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An entry of {@code status.members}: an Aerospike node that has joined the cluster.
 *
 * @param pod the UID of the pod that joined; a replacement takes the entry once it has joined too
 */
public record Member(Uid pod, State state) {

  /** Whether the node is still in the cluster. A problem's text is also its event reason. */
  public enum State {
    JOINED("Joined"),
    UNREACHABLE("MemberUnreachable"),
    LEFT("MemberLeft"),
    SPLIT("MemberSplit");

    private final String text;

    State(String text) {
      this.text = text;
    }

    /** Returns the name used in the Kubernetes API. */
    public String text() {
      return text;
    }

    public static Optional<State> of(String text) {
      return Stream.of(values()).filter(state -> state.text.equals(text)).findFirst();
    }
  }

  /** Returns whether the node is unreachable, has left or has split from the cluster. */
  public boolean isMissing() {
    return state != State.JOINED;
  }
}
