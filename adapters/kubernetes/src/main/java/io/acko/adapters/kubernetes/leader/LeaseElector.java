package io.acko.adapters.kubernetes.leader;

import io.acko.adapters.kubernetes.client.KubernetesSettings.LeaseSettings;
import io.acko.adapters.kubernetes.leader.LeaseStore.Absent;
import io.acko.adapters.kubernetes.leader.LeaseStore.Answer;
import io.acko.adapters.kubernetes.leader.LeaseStore.Present;
import io.acko.adapters.kubernetes.leader.LeaseStore.Raced;
import io.acko.adapters.kubernetes.leader.LeaseStore.Unknown;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tries for the lease, one attempt at a time, and knows until when it may be relied on.
 *
 * <p>A tenure counts from before the request that renewed it was sent, by a monotonic clock, and is
 * shorter than the time the others wait. A leader that hangs, sleeps or loses its network therefore
 * stops before another can start, although nobody tells it.
 *
 * <p>A tenure that ran out may go on if the lease was nobody else's meanwhile, which the version in
 * the renewal proves; one that another took is over for good.
 */
public final class LeaseElector implements LeaderStatus {
  private final LeaseStore store;
  private final LeaseSettings settings;
  private final LongSupplier nanos;
  private final TimeSource time;

  private volatile @Nullable HeldLease tenure;
  private volatile boolean over;
  private @Nullable Sighting rival;

  public LeaseElector(
      LeaseStore store, LeaseSettings settings, LongSupplier nanos, TimeSource time) {
    this.store = store;
    this.settings = settings;
    this.nanos = nanos;
    this.time = time;
  }

  /** Our own lease, and when the request that last renewed it was about to be sent. */
  private record HeldLease(Lease lease, long renewed) {}

  /** Another's lease, and when it was first seen like this. */
  private record Sighting(Lease lease, long since) {}

  /** What an attempt led to. */
  sealed interface ElectionState {
    record Leading() implements ElectionState {}

    record Following(String holder) implements ElectionState {}

    record Doubtful(String why) implements ElectionState {}

    record Lost(String holder) implements ElectionState {}
  }

  @Override
  public boolean holds() {
    return isYoungerThan(settings.renewDeadline());
  }

  /**
   * Whether an attempt is worth its request: renewals are all that an idle operator writes. A
   * leader lets a third of its tenure pass, which leaves two thirds for attempts that fail.
   */
  boolean isDue() {
    return !isYoungerThan(settings.renewDeadline().dividedBy(3));
  }

  private boolean isYoungerThan(Duration age) {
    HeldLease now = tenure;
    return !over && now != null && nanos.getAsLong() - now.renewed < age.toNanos();
  }

  /** One attempt to renew or take the lease; after {@link ElectionState.Lost} there is no other. */
  synchronized ElectionState attempt() {
    if (over) {
      return new ElectionState.Lost("");
    }
    HeldLease held = tenure;
    return held == null ? tryToTake() : renew(held);
  }

  /** Gives up the lease: first here, so that nothing is written after somebody else took it. */
  void release() {
    over = true;
    giveBack();
  }

  private synchronized void giveBack() {
    HeldLease held = tenure;
    tenure = null;
    if (held != null && store.replace(held.lease.released(time.now())) instanceof Raced) {
      giveBackRenewed();
    }
  }

  /** A renewal that was broken off came through unheard: what it wrote is given back instead. */
  private void giveBackRenewed() {
    if (store.read() instanceof Present(Lease lease) && lease.isHeldBy(settings.identity())) {
      store.replace(lease.released(time.now()));
    }
  }

  private ElectionState renew(HeldLease held) {
    long sent = nanos.getAsLong();
    Lease wanted = held.lease.renewedAt(settings.duration(), time.now());
    return switch (store.replace(wanted)) {
      case Present(Lease lease) -> leads(lease, sent);
      case Raced _, Absent _ -> reread(held);
      case Unknown(String why) -> new ElectionState.Doubtful(why);
    };
  }

  /** The renewal was refused: either an earlier one came through unheard, or the lease is lost. */
  private ElectionState reread(HeldLease held) {
    return switch (store.read()) {
      case Present(Lease lease) when lease.isHeldBy(settings.identity()) -> {
        tenure = new HeldLease(lease, held.renewed);
        yield new ElectionState.Doubtful("an earlier renewal was not heard of");
      }
      case Present(Lease lease) -> lost(lease.holder());
      case Absent _ -> lost("");
      case Raced _ -> new ElectionState.Doubtful("a read cannot be raced");
      case Unknown(String why) -> new ElectionState.Doubtful(why);
    };
  }

  private ElectionState tryToTake() {
    Answer answer = store.read();
    long sent = nanos.getAsLong();
    return switch (answer) {
      case Absent _ ->
          created(
              store.create(Lease.first(settings.identity(), settings.duration(), time.now())),
              sent);
      case Present(Lease lease) when mayTake(lease, sent) ->
          taken(
              store.replace(lease.takenBy(settings.identity(), settings.duration(), time.now())),
              sent);
      case Present(Lease lease) -> new ElectionState.Following(lease.holder());
      case Raced _ -> new ElectionState.Doubtful("a read cannot be raced");
      case Unknown(String why) -> new ElectionState.Doubtful(why);
    };
  }

  private boolean mayTake(Lease lease, long now) {
    if (lease.isFree() || lease.isHeldBy(settings.identity())) {
      return true;
    }
    Sighting seen = rival;
    if (seen == null || !seen.lease.equals(lease)) {
      rival = new Sighting(lease, now);
      return false;
    }
    Duration wait =
        lease.duration().compareTo(settings.duration()) > 0
            ? lease.duration()
            : settings.duration();
    return now - seen.since >= wait.toNanos();
  }

  /** Only the namespace can be missing when something new is not found. */
  private ElectionState created(Answer answer, long sent) {
    return answer instanceof Absent
        ? new ElectionState.Doubtful(
            "its namespace '"
                + settings.namespace()
                + "' does not exist; create it, or name another with --lease-namespace")
        : taken(answer, sent);
  }

  private ElectionState taken(Answer answer, long sent) {
    return switch (answer) {
      case Present(Lease lease) -> leads(lease, sent);
      case Raced _, Absent _ -> new ElectionState.Following("somebody who was faster");
      case Unknown(String why) -> new ElectionState.Doubtful(why);
    };
  }

  private ElectionState leads(Lease lease, long sent) {
    tenure = new HeldLease(lease, sent);
    return new ElectionState.Leading();
  }

  private ElectionState lost(String holder) {
    tenure = null;
    over = true;
    return new ElectionState.Lost(holder);
  }
}
