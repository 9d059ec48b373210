package io.acko.bootstrap.blackbox;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the stalls of one cluster, and decides whether an action of the soak excuses them. An
 * excuse only extends the limit, so every stall fails the soak if it lasts long enough.
 */
final class SoakStalls {
  /** If a server is missing, only some writes fail. Failures this close belong to one stall. */
  private static final Duration MAX_GAP_BETWEEN_FAILURES = Duration.ofSeconds(5);

  /** How long the kubelet may take to update a pod's copy of the ConfigMap, with its jitter. */
  private static final Duration CONFIG_MAP_DELAY = Duration.ofSeconds(90);

  /** How long a new operator may take to start and to get the Lease. */
  private static final Duration OPERATOR_START = Duration.ofMinutes(1);

  /** How long the operator may take to replace a server that has an old replication factor. */
  private static final Duration REPLACEMENT = Duration.ofMinutes(1);

  enum Kind {
    /** The clients need some seconds to notice that one server has stopped. */
    WRITES_FAILED(Duration.ofSeconds(30)),
    /** The operator repeats some checks only after a minute. */
    NO_PROGRESS(Duration.ofSeconds(90));

    private final Duration limit;

    Kind(Duration limit) {
      this.limit = limit;
    }
  }

  record Stall(Kind kind, Instant start, Instant end) {
    Duration length() {
      return Duration.between(start, end);
    }

    /** Returns whether an effect that began at this time and lasted this long met the stall. */
    boolean overlaps(Instant time, Duration effect) {
      return !time.isAfter(end) && !time.plus(effect).isBefore(start);
    }

    @Override
    public String toString() {
      return "%s for %d s from %s".formatted(kind, length().toSeconds(), start);
    }
  }

  private final List<Stall> failedWrites = new ArrayList<>();
  private final List<Stall> waits = new ArrayList<>();
  private final Set<String> seenStates = new HashSet<>();
  private final List<Instant> stopsAfterFactorChange = new ArrayList<>();
  private Instant lastFactorChange = Instant.MIN;

  synchronized void writeFailed(Instant now) {
    if (!failedWrites.isEmpty()
        && !now.isAfter(failedWrites.getLast().end().plus(MAX_GAP_BETWEEN_FAILURES))) {
      extendLast(failedWrites, now);
      return;
    }
    failedWrites.add(new Stall(Kind.WRITES_FAILED, now, now));
  }

  /** Begins a wait for a stable cluster. */
  synchronized void waitBegins() {
    seenStates.clear();
  }

  /** Only a new state is progress, so a cluster that alternates between two states has stalled. */
  synchronized void observed(String state, Instant now) {
    if (seenStates.add(state)) {
      waits.add(new Stall(Kind.NO_PROGRESS, now, now));
      return;
    }
    extendLast(waits, now);
  }

  private static void extendLast(List<Stall> stalls, Instant end) {
    Stall last = stalls.removeLast();
    stalls.add(new Stall(last.kind(), last.start(), end));
  }

  /** The soak has changed the replication factor. */
  synchronized void factorChanged(Instant now) {
    lastFactorChange = now;
  }

  /** The soak has killed a server, or deleted or evicted a pod. */
  synchronized void serverStopped(Instant now) {
    if (!now.isAfter(lastFactorChange.plus(CONFIG_MAP_DELAY))) {
      stopsAfterFactorChange.add(now);
    }
  }

  /** Returns the stalls since the last call that are longer than their limit without excuses. */
  synchronized List<Stall> takeStalls() {
    List<Stall> stalls = new ArrayList<>(failedWrites);
    stalls.addAll(waits);
    failedWrites.clear();
    waits.clear();
    seenStates.clear();
    return stalls.stream().filter(stall -> stall.length().compareTo(stall.kind.limit) > 0).toList();
  }

  /**
   * Returns whether the soak's own actions explain the length of a stall.
   *
   * @param operatorKills the kills by the soaks of all clusters, because they share the operator
   */
  synchronized boolean isExcused(Stall stall, List<Instant> operatorKills) {
    long kills = operatorKills.stream().filter(at -> stall.overlaps(at, OPERATOR_START)).count();
    Duration withoutOperator = OPERATOR_START.multipliedBy(kills);
    boolean mayHaveOldFactor =
        stopsAfterFactorChange.stream().anyMatch(at -> stall.overlaps(at, CONFIG_MAP_DELAY));
    Duration excused =
        switch (stall.kind()) {
          case NO_PROGRESS -> withoutOperator;
          // Writes depend on the operator only if it must replace a server with an old factor.
          case WRITES_FAILED ->
              mayHaveOldFactor ? REPLACEMENT.plus(withoutOperator) : Duration.ZERO;
        };
    return stall.length().compareTo(stall.kind().limit.plus(excused)) <= 0;
  }
}
