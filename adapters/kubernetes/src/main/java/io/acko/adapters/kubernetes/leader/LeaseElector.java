package io.acko.adapters.kubernetes.leader;

import io.acko.adapters.kubernetes.client.KubernetesSettings.LeaseSettings;
import io.acko.adapters.kubernetes.leader.LeaseStore.Absent;
import io.acko.adapters.kubernetes.leader.LeaseStore.Conflict;
import io.acko.adapters.kubernetes.leader.LeaseStore.Present;
import io.acko.adapters.kubernetes.leader.LeaseStore.Result;
import io.acko.adapters.kubernetes.leader.LeaseStore.Unknown;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Acquires and renews the Lease, and tracks how long this replica may act as the leader.
 *
 * <p>After each successful renewal, this replica may act until the renew deadline. That time starts
 * just before the renewal was sent, and is measured on a monotonic clock. Other replicas wait
 * longer before they take the Lease. A leader that hangs or loses its network therefore stops
 * writing before another can start.
 *
 * <p>If a renewal succeeds after the deadline, this replica is the leader again: the unchanged
 * resource version proves that there was no other holder. But once another replica has taken the
 * Lease from it, this process never becomes the leader again.
 */
public final class LeaseElector implements LeaderStatus {
  /** Used in place of a holder's name, to complete the log message "Lost the Lease to ...". */
  private static final String RESTORED = "its older version, so etcd was restored from a snapshot";

  private final LeaseStore store;
  private final LeaseSettings settings;
  private final LongSupplier nanos;
  private final TimeSource time;

  private volatile @Nullable HeldLease heldLease;
  private volatile boolean ended;
  private @Nullable ObservedLease otherHolder;

  public LeaseElector(
      LeaseStore store, LeaseSettings settings, LongSupplier nanos, TimeSource time) {
    this.store = store;
    this.settings = settings;
    this.nanos = nanos;
    this.time = time;
  }

  /** This replica's Lease, and the monotonic time just before its last renewal was sent. */
  private record HeldLease(Lease lease, long renewed) {}

  /** Another replica's Lease, and when it was first seen in this state. */
  private record ObservedLease(Lease lease, long since) {}

  /** The result of an attempt. */
  sealed interface ElectionState {
    record Leading() implements ElectionState {}

    record Following(String holder) implements ElectionState {}

    record Uncertain(String why) implements ElectionState {}

    /** No attempt can succeed until the user changes the installation. */
    record Misconfigured(String why) implements ElectionState {}

    record Lost(String holder) implements ElectionState {}
  }

  @Override
  public boolean isLeader() {
    return isYoungerThan(settings.renewDeadline());
  }

  /**
   * Returns whether an attempt is due, which is always the case for a replica that is not the
   * leader. The leader waits for a third of the renew deadline, so that an idle operator, which
   * writes nothing else, sends few writes. With a deadline of 10 s, this leaves 6.7 s for retries.
   */
  boolean isDue() {
    return !isYoungerThan(settings.renewDeadline().dividedBy(3));
  }

  private boolean isYoungerThan(Duration age) {
    HeldLease now = heldLease;
    return !ended && now != null && nanos.getAsLong() - now.renewed < age.toNanos();
  }

  /** Tries once to renew or acquire the Lease. {@link ElectionState.Lost} is final. */
  synchronized ElectionState attempt() {
    if (ended) {
      return new ElectionState.Lost("");
    }
    HeldLease held = heldLease;
    return held == null ? tryToTake() : renew(held);
  }

  /**
   * Makes {@link #isLeader} false, so that this replica stops writing, and then releases the Lease.
   */
  void release() {
    ended = true;
    releaseLease();
  }

  private synchronized void releaseLease() {
    HeldLease held = heldLease;
    heldLease = null;
    if (held != null && store.replace(held.lease.released(time.now())) instanceof Conflict) {
      releaseAfterLostResponse();
    }
  }

  /**
   * Retries a release that got a conflict. An interrupted renewal may have changed the resource
   * version although its response was lost, so this replica may still be the holder.
   */
  private void releaseAfterLostResponse() {
    if (store.read() instanceof Present(Lease lease) && lease.isHeldBy(settings.identity())) {
      store.replace(lease.released(time.now()));
    }
  }

  private ElectionState renew(HeldLease held) {
    long sent = nanos.getAsLong();
    Lease renewal = held.lease.renewedAt(settings.duration(), time.now());
    return switch (store.replace(renewal)) {
      case Present(Lease lease) -> leads(lease, sent);
      case Conflict _, Absent _ -> reread(held);
      case LeaseStore.Forbidden _ -> forbidden();
      case Unknown(String why) -> new ElectionState.Uncertain(why);
    };
  }

  /**
   * Reads the Lease after a rejected renewal. Either an earlier renewal succeeded but its response
   * did not arrive, or this replica has lost the Lease.
   */
  private ElectionState reread(HeldLease held) {
    return switch (store.read()) {
      case Present(Lease lease) when isOlder(lease, held.lease) -> lost(RESTORED);
      case Present(Lease lease) when lease.isHeldBy(settings.identity()) -> {
        heldLease = new HeldLease(lease, held.renewed);
        yield new ElectionState.Uncertain("the response to an earlier renewal was lost");
      }
      case Present(Lease lease) -> lost(lease.holder());
      case Absent _ -> lost("");
      case Conflict _ -> new ElectionState.Uncertain("unexpected conflict on a read");
      case LeaseStore.Forbidden _ -> forbidden();
      case Unknown(String why) -> new ElectionState.Uncertain(why);
    };
  }

  private ElectionState tryToTake() {
    Result answer = store.read();
    long sent = nanos.getAsLong();
    return switch (answer) {
      case Absent _ ->
          created(
              store.create(Lease.first(settings.identity(), settings.duration(), time.now())),
              sent);
      case Present(Lease lease) when otherHolder != null && isOlder(lease, otherHolder.lease) ->
          lost(RESTORED);
      case Present(Lease lease) when mayTake(lease, sent) ->
          taken(
              store.replace(lease.takenBy(settings.identity(), settings.duration(), time.now())),
              sent);
      case Present(Lease lease) -> new ElectionState.Following(lease.holder());
      case Conflict _ -> new ElectionState.Uncertain("unexpected conflict on a read");
      case LeaseStore.Forbidden _ -> forbidden();
      case Unknown(String why) -> new ElectionState.Uncertain(why);
    };
  }

  /**
   * Returns whether this replica may take the Lease. If another replica holds it, the Lease must
   * have stayed unchanged for its own duration or the configured duration, whichever is longer.
   */
  private boolean mayTake(Lease lease, long now) {
    if (lease.isFree() || lease.isHeldBy(settings.identity())) {
      return true;
    }
    ObservedLease seen = otherHolder;
    if (seen == null || !seen.lease.equals(lease)) {
      otherHolder = new ObservedLease(lease, now);
      return false;
    }
    Duration wait =
        lease.duration().compareTo(settings.duration()) > 0
            ? lease.duration()
            : settings.duration();
    return now - seen.since >= wait.toNanos();
  }

  /**
   * Returns whether the resource version of the Lease went backwards, as it does after a restore of
   * etcd. The process must then restart: its watches wait for versions that do not exist yet, and
   * its caches and remembered versions are wrong.
   */
  private static boolean isOlder(Lease read, Lease known) {
    return !read.version().equals(known.version()) && known.version().isAtLeast(read.version());
  }

  /** Handles the response to creating the Lease. A 404 means that the namespace does not exist. */
  private ElectionState created(Result answer, long sent) {
    return answer instanceof Absent
        ? new ElectionState.Misconfigured(
            "The Lease namespace '"
                + settings.namespace()
                + "' does not exist; create it, or specify another with --lease-namespace")
        : taken(answer, sent);
  }

  private ElectionState taken(Result answer, long sent) {
    return switch (answer) {
      case Present(Lease lease) -> leads(lease, sent);
      case Conflict _, Absent _ -> new ElectionState.Following("another replica");
      case LeaseStore.Forbidden _ -> forbidden();
      case Unknown(String why) -> new ElectionState.Uncertain(why);
    };
  }

  private ElectionState forbidden() {
    return new ElectionState.Misconfigured(
        "The operator may not get, create and update the Lease "
            + settings.namespace()
            + "/"
            + settings.name()
            + "; apply the roles that acko rbac prints");
  }

  private ElectionState leads(Lease lease, long sent) {
    heldLease = new HeldLease(lease, sent);
    return new ElectionState.Leading();
  }

  private ElectionState lost(String holder) {
    heldLease = null;
    ended = true;
    return new ElectionState.Lost(holder);
  }
}
