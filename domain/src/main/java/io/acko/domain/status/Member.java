package io.acko.domain.status;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * An entry of {@code status.internal.members}: an Aerospike node that has joined the cluster.
 *
 * @param pod the UID of the pod that joined. After the pod is recreated, the UID changes only when
 *     the new pod has joined
 * @param outages how often the node has gone missing. The count starts again after ten minutes
 *     without an outage
 * @param returned when the node rejoined the cluster. Empty while the node is outside the cluster,
 *     and before its first outage
 */
public record Member(Uid pod, State state, int outages, Optional<Instant> returned) {
  /**
   * A node with more outages than this is reported as missing until it has been back for {@link
   * #HOLD}.
   */
  private static final int MAX_SEPARATE_OUTAGES = 3;

  private static final Duration HOLD = Duration.ofMinutes(1);

  /** After this long in the cluster, earlier outages no longer count. */
  private static final Duration OUTAGE_RETENTION = Duration.ofMinutes(10);

  /** Returns the entry of a pod that has joined for the first time. */
  public static Member joined(Uid pod) {
    return new Member(pod, State.JOINED, 0, Optional.empty());
  }

  /** Returns the entry for a recreated pod, which keeps the count of outages. */
  public Member withPod(Uid replacement) {
    return new Member(replacement, state, outages, returned);
  }

  /**
   * Whether the node is still in the cluster. For each state except {@code JOINED}, the text is
   * also the reason of the Event.
   */
  public enum State implements ApiEnum {
    JOINED("Joined"),
    UNREACHABLE("MemberUnreachable"),
    LEFT("MemberLeft"),
    SPLIT("MemberSplit");

    private final String text;

    State(String text) {
      this.text = text;
    }

    /** Returns the name used in the Kubernetes API. */
    @Override
    public String text() {
      return text;
    }
  }

  /** Returns whether the node is unreachable, has left or has split from the cluster. */
  public boolean isMissing() {
    return state != State.JOINED;
  }

  /**
   * Returns this entry, updated with the observed state of the node.
   *
   * <p>An overloaded server can time out again and again, and each timeout would cause two events.
   * After more than {@link #MAX_SEPARATE_OUTAGES} outages, the node therefore still counts as
   * missing until it has been back for {@link #HOLD}.
   */
  public Member after(State observed, Instant now) {
    if (observed != State.JOINED) {
      boolean recent = returned.filter(at -> now.isBefore(at.plus(OUTAGE_RETENTION))).isPresent();
      int count = isMissing() ? outages : (recent ? outages : 0) + 1;
      return new Member(pod, observed, count, Optional.empty());
    }
    if (!isMissing()) {
      return this;
    }
    Instant second = now.truncatedTo(ChronoUnit.SECONDS);
    // A time in the future means that the clock was set back.
    Instant since = returned.filter(at -> !at.isAfter(now)).orElse(second);
    return outages > MAX_SEPARATE_OUTAGES && now.isBefore(since.plus(HOLD))
        ? new Member(pod, state, outages, Optional.of(since))
        : new Member(pod, State.JOINED, outages, Optional.of(second));
  }
}
