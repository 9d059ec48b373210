package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi.Verb;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WatchHub;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.operator.OperatorClock;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreakerState;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Limits the operator's API server load per cluster and hour.
 *
 * <ul>
 *   <li>While the breaker is open, at most 90 reconciles may run without a trigger. A trigger is a
 *       change in the last minute, a dropped watch, a clock change or a due trial.
 *   <li>At most 60 writes per pod are allowed. Each operator crash, user edit, or pod removal by a
 *       user or a drain allows another 60 per pod. For example, three pods and one edit allow 360
 *       writes.
 *   <li>After a response with {@code Retry-After}, later reconciles must not write before that
 *       deadline.
 * </ul>
 *
 * <p>The rule for {@code Retry-After} has these exceptions:
 *
 * <ul>
 *   <li>A user edit, an operator crash or a clock change cancels the deadline.
 *   <li>Status writes, events and the removal of the force-reconcile annotation never wait.
 *   <li>A write that protects the pods waits only for a deadline of the same object.
 *   <li>The deadline of a monitoring object delays no other object.
 * </ul>
 *
 * <p>{@link PermanentFailureOracle} and {@link IdempotenceOracle} check the writes of an open
 * breaker and of a stable cluster.
 */
public final class ApiBudgetOracle implements Oracle {
  private static final Duration HOUR = Duration.ofHours(1);

  /** How long a change may still trigger reconciles, such as for a debounced status write. */
  private static final Duration TRIGGER_WINDOW = Duration.ofMinutes(1);

  /** Tolerance: Retry-After is in whole seconds and counts from the start of the reconcile. */
  private static final Duration TOLERANCE = Duration.ofSeconds(1);

  /** One poll every 45 to 60 seconds, and the shorter intervals that follow a change. */
  private static final int MAX_RECONCILES = 90;

  private static final int MAX_WRITES = 60;

  private final SimulationEngine engine;
  private final OperatorClock clock;
  private final ObjectStore store;
  private final WatchHub watches;
  private final OracleViolations violations;
  private final Deque<Instant> writes = new ArrayDeque<>();

  /** The times of the crashes, user edits and pod removals that raise the limit on writes. */
  private final Deque<Instant> triggers = new ArrayDeque<>();

  private final Map<ClusterKey, Deque<Instant>> reconciles = new TreeMap<>();

  /** The Retry-After deadlines that the current reconcile has received. They apply once it ends. */
  private final List<Deadline> pendingDeadlines = new ArrayList<>();

  private final List<Deadline> deadlines = new ArrayList<>();
  private final List<Sent> sent = new ArrayList<>();
  private Instant changed = Instant.MIN;
  private int mostPods = 1;
  private int lastDisturbances;

  /**
   * Active while the current write is a delayed write from a former leader. A former leader does
   * not know the Retry-After that its successor received.
   */
  private final DelayedWriteDetector delayedWrite;

  private final ReconcileObservations views;

  private final Map<ClusterKey, UserInput> inputs = new TreeMap<>();

  public ApiBudgetOracle(
      SimulationEngine engine,
      OperatorClock clock,
      SimulatedKubernetes kubernetes,
      DelayedWriteDetector delayedWrite,
      ReconcileObservations views,
      OracleViolations violations) {
    this.engine = engine;
    this.clock = clock;
    this.store = kubernetes.store();
    this.watches = kubernetes.watches();
    this.delayedWrite = delayedWrite;
    this.views = views;
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    changed = change.isOf(Kinds.EVENT) ? changed : engine.now();
    if (change.isOf(Kinds.POD)) {
      mostPods = Math.max(mostPods, store.list(Kinds.POD).size());
    }
    if (change.isOfDatabasePod()
        && change.isRemoved()
        && !change.before().terminating()
        && (change.by() == StoreWriter.USER || change.by() == StoreWriter.DRAIN)) {
      countWithinHour(triggers);
    }
    if (change.isOf(Kinds.CLUSTER) && change.by() == StoreWriter.USER) {
      countWithinHour(triggers);
      deadlines.clear();
    }
  }

  @Override
  public void onCrash() {
    countWithinHour(triggers);
    reconciles.clear();
    changed = engine.now();
    deadlines.clear();
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    deadlines.removeIf(deadline -> deadline.until().isBefore(engine.now()));
    deadlines.addAll(pendingDeadlines);
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    pendingDeadlines.clear();
    sent.clear();
    int disturbances = watches.drops() + clock.changeCount();
    if (disturbances != lastDisturbances) {
      changed = engine.now();
      lastDisturbances = disturbances;
    }
    boolean triggered =
        engine.now().isBefore(changed.equals(Instant.MIN) ? changed : changed.plus(TRIGGER_WINDOW));
    boolean open =
        store
            .get(ObjectKey.of(key))
            .filter(cluster -> isBlocking(cluster.clusterStatus().breaker().state()))
            .isPresent();
    if (!open || triggered) {
      return;
    }
    Deque<Instant> times = reconciles.computeIfAbsent(key, _ -> new ArrayDeque<>());
    if (countWithinHour(times) > MAX_RECONCILES) {
      violations.reportNonBlocking(
          this,
          times.size() + " reconciles within an hour for " + key + " while its breaker is open");
    }
  }

  @Override
  public void onResponse(Verb verb, ObjectKey key, WriteResponse response) {
    boolean reportsState = verb == Verb.STATUS || key.kind().equals(Kinds.EVENT);
    if (!reportsState && !delayedWrite.isActive()) {
      sent.add(new Sent(verb, key, response, engine.now(), clock.changeCount()));
    }
    int allowed = MAX_WRITES * mostPods * (1 + triggers.size());
    if (countWithinHour(writes) > allowed) {
      violations.reportNonBlocking(
          this, writes.size() + " writes within an hour; the limit is " + allowed);
    }
  }

  private void checkRetryAfter(Sent write, IoRequest call) {
    boolean patchesCluster = write.verb() == Verb.PATCH && write.key().kind().equals(Kinds.CLUSTER);
    boolean protective =
        call instanceof IoRequest.Write(var owner, var step)
            && (PermanentFailureOracle.protectsPods(step)
                || PermanentFailureOracle.repairs(owner, step)
                || views
                    .view(owner.key())
                    .filter(view -> PermanentFailureOracle.changesOnlyMinimum(step, view))
                    .isPresent());
    for (Deadline deadline : deadlines) {
      if (!patchesCluster
          && deadline.clockChanges() == clock.changeCount()
          && write.at().plus(TOLERANCE).isBefore(deadline.until())
          && (deadline.key().equals(write.key()) || !(protective || deadline.monitoring()))) {
        violations.reportNonBlocking(
            this,
            write.verb()
                + " of "
                + write.key()
                + " before the Retry-After deadline "
                + deadline.until());
      }
    }
    if (write.response() instanceof WriteResponse.Rejected rejected) {
      boolean monitoring = TransientFailureOracle.isMonitoring(call);
      rejected
          .retryAfter()
          .map(
              wait ->
                  new Deadline(
                      write.key(), write.at().plus(wait), monitoring, write.clockChanges()))
          .ifPresent(pendingDeadlines::add);
    }
  }

  /** A user edit also counts when the operator observes it late. */
  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    sent.forEach(write -> checkRetryAfter(write, call));
    sent.clear();
    if (response instanceof IoResponse.Observed(ReadResult.Found(ObservedCluster view))) {
      UserInput now = UserInput.in(view.resource());
      UserInput before = inputs.put(key, now);
      // A force-reconcile annotation that could not be removed looks the same as a new one.
      if ((before != null && now.differsFrom(before)) || view.resource().retryToken().isPresent()) {
        deadlines.clear();
      }
    }
  }

  private boolean isBlocking(CircuitBreakerState state) {
    return state instanceof BreakerOpenState open && clock.now().isBefore(open.nextTrial());
  }

  /** Records the current time and returns the count within the last hour. */
  private int countWithinHour(Deque<Instant> times) {
    times.addLast(engine.now());
    while (times.getFirst().plus(HOUR).isBefore(engine.now())) {
      times.removeFirst();
    }
    return times.size();
  }

  /** An API write that belongs to the operator's current, unanswered request. */
  private record Sent(
      Verb verb, ObjectKey key, WriteResponse response, Instant at, int clockChanges) {}

  private record Deadline(ObjectKey key, Instant until, boolean monitoring, int clockChanges) {}

  /** The parts of the resource that the user controls. */
  private record UserInput(
      Uid uid, long generation, boolean deleting, SortedMap<String, String> annotations) {
    static UserInput in(ClusterResource resource) {
      return new UserInput(
          resource.uid(), resource.generation(), resource.deleting(), resource.annotations());
    }

    /** Removing an annotation does not count, since the operator does that itself. */
    boolean differsFrom(UserInput before) {
      return !uid.equals(before.uid)
          || generation != before.generation
          || deleting != before.deleting
          || !before.annotations.entrySet().containsAll(annotations.entrySet());
    }
  }
}
