package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.queue.ReconcileLoop;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One operator process. Runs the real reconcile loop with each port request as a separate event, so
 * a write can take effect before its response arrives.
 */
final class OperatorInstance implements ReconcileExecutor, ReconcileListener {
  private static final Duration FASTEST = Duration.ofMillis(1);
  private static final Duration SLOWEST = Duration.ofMillis(25);

  private final SimulatedOperator operator;
  private final SimulationEngine engine;
  private final RandomStream random;
  private final KubernetesPorts process;
  private final ReconcilePlanner planner;
  private final ReconcileCluster reconcile;
  private final ReconcileLoop loop;
  private final TimeSource time;
  private final Map<ClusterKey, IoRequest> pendingRequests = new TreeMap<>();
  private Instant pausedUntil = Instant.MIN;
  private boolean alive = true;
  private boolean replaced;

  /**
   * Counts the calls of {@link #wakeAt}, so that only the timer of the latest call takes effect.
   */
  private long wakes;

  OperatorInstance(SimulatedOperator operator, ReconcilePlanner reconciliation) {
    this.operator = operator;
    this.engine = operator.engine();
    this.random = engine.seed().stream("latency" + operator.kubernetes().api().calls());
    this.process = operator.connect(this::changed);
    this.planner = reconciliation;
    SimulationModule.Wired wired =
        new SimulationModule(operator, process, this).wire(reconciliation);
    this.reconcile = wired.reconcile();
    this.time = wired.time();
    // The executor is not replaceable, because it is what makes a run deterministic.
    this.loop = new ReconcileLoop(reconcile, this, time, wired.listener(), ReconcileDelays.DEFAULT);
  }

  List<IoRequest> pendingRequests() {
    return List.copyOf(pendingRequests.values());
  }

  void end() {
    alive = false;
    process.close();
  }

  void changed(ClusterKey key) {
    if (alive) {
      loop.changed(key);
    }
  }

  /**
   * Runs the reconcile one request at a time. Uses a {@link SuspendedReconcile} for that, and
   * ignores {@code reconcileRun}.
   */
  @Override
  public void start(ClusterKey key, Runnable reconcileRun) {
    operator.listeners().forEach(watch -> watch.onReconcileStart(key));
    proceed(key, new SuspendedReconcile(key, planner, loop.memoryOf(key), time.now()));
  }

  /**
   * Runs a poll of the Aerospike nodes as a single event. A poll only reads, so no faults need to
   * be injected between its requests.
   */
  @Override
  public void poll(ClusterKey key, Runnable poll) {
    after(Duration.ZERO, poll);
  }

  @Override
  public void wakeAt(Instant at, Runnable wake) {
    long mine = ++wakes;
    Instant now = time.now();
    // Round up, so that the timer never fires early.
    Duration wait = at.isAfter(now) ? Duration.between(now, at).plusMillis(1) : Duration.ZERO;
    after(
        wait,
        () -> {
          if (mine == wakes) {
            wake.run();
          }
        });
  }

  @Override
  public void onReconciled(ReconcileReport report) {
    if (!report.earlyEndReason().isEmpty()) {
      engine.addTrace("operator", "ended early", report.earlyEndReason());
    }
  }

  @Override
  public void onRemoved(ClusterKey key) {
    engine.addTrace("operator", "cluster removed", key.toString());
  }

  private void proceed(ClusterKey key, SuspendedReconcile reconcileRun) {
    switch (reconcileRun.await()) {
      case SuspendedReconcile.Requesting(IoRequest call) -> {
        pendingRequests.put(key, call);
        later(() -> send(key, reconcileRun, operator.injectedBug().onRequest(call)));
      }
      case SuspendedReconcile.Ended(ReconcileRunResult end) -> finished(key, end);
      case SuspendedReconcile.Failed(Throwable error) -> throw new IllegalStateException(error);
    }
  }

  private void send(ClusterKey key, SuspendedReconcile reconcileRun, IoRequest call) {
    pendingRequests.remove(key);
    CrashPlan.CrashPoint moment =
        isWrite(call) ? operator.crashAtNextWrite() : CrashPlan.CrashPoint.NOT_NOW;
    if (moment == CrashPlan.CrashPoint.BEFORE) {
      operator.crash();
      return;
    }
    Optional<IoResponse> madeUp = operator.injectedBug().fakeResponse(call);
    IoResponse response =
        madeUp.map(reported -> noted(key, call, reported)).orElseGet(() -> perform(key, call));
    if (moment == CrashPlan.CrashPoint.AFTER) {
      operator.crash();
      return;
    }
    operator.injectedBug().extraRequests(call).forEach(other -> perform(key, other));
    Runnable deliver =
        () -> deliver(key, reconcileRun, operator.injectedBug().onResponse(call, response));
    Duration wait = queued(call);
    if (wait.isZero()) {
      later(deliver);
    } else {
      after(wait, deliver);
    }
  }

  private IoResponse perform(ClusterKey key, IoRequest call) {
    return noted(key, call, reconcile.perform(key, call));
  }

  private IoResponse noted(ClusterKey key, IoRequest call, IoResponse response) {
    engine.addTrace("operator", call.getClass().getSimpleName(), subject(key, call));
    operator.listeners().forEach(watch -> watch.onResponse(key, call, response));
    return response;
  }

  private Duration queued(IoRequest call) {
    if (call instanceof IoRequest.ReadNodes(var nodes, var within)) {
      return operator.aerospike().queryDuration(nodes, within);
    }
    if (call instanceof IoRequest.ReadAgents(var agents, var within)) {
      return operator.aerospike().agentQueryDuration(agents, within);
    }
    return Duration.ZERO;
  }

  private void deliver(ClusterKey key, SuspendedReconcile reconcileRun, IoResponse response) {
    reconcileRun.respond(response, time.now());
    proceed(key, reconcileRun);
  }

  private void finished(ClusterKey key, ReconcileRunResult end) {
    operator.listeners().forEach(watch -> watch.onReconcileEnd(key, end));
    loop.ended(key, end);
  }

  private void later(Runnable action) {
    after(random.between(FASTEST, SLOWEST).plus(operator.slowness()), action);
  }

  private void after(Duration wait, Runnable action) {
    engine.after(wait, () -> whenResumed(action));
  }

  private void whenResumed(Runnable action) {
    if (alive && isPaused()) {
      engine.at(pausedUntil, () -> whenResumed(action));
    } else if (alive) {
      action.run();
    }
  }

  boolean isPaused() {
    return engine.now().isBefore(pausedUntil);
  }

  void pauseFor(Duration length) {
    engine.addTrace("operator", "paused", length.toString());
    pausedUntil = engine.now().plus(length);
  }

  /** Marks this process as replaced by a new leader. */
  void markReplaced() {
    end();
    replaced = true;
  }

  /** Sends the writes that were pending when this former leader was paused. */
  void sendDelayedWrites() {
    if (replaced) {
      pendingRequests.forEach(
          (key, call) -> {
            if (isWrite(call)) {
              engine.addTrace("operator", "late", subject(key, call));
              operator.listeners().forEach(watch -> watch.onDelayedWriteStart(key));
              var _ = reconcile.perform(key, call);
              operator.listeners().forEach(watch -> watch.onDelayedWriteEnd(key));
            }
          });
      pendingRequests.clear();
    }
  }

  private static boolean isWrite(IoRequest call) {
    return switch (call) {
      case IoRequest.Write _,
          IoRequest.SendCommands _,
          IoRequest.UpdateStatus _,
          IoRequest.RecordEvent _ ->
          true;
      case IoRequest.Observe _,
          IoRequest.ReadNodes _,
          IoRequest.ReadAgents _,
          IoRequest.ReadConfig _ ->
          false;
      case IoRequest.DryRunApply _,
          IoRequest.CheckSuccessors _,
          IoRequest.ReadSchedulingRoom _,
          IoRequest.VerifyVersions _ ->
          false;
    };
  }

  private static String subject(ClusterKey key, IoRequest call) {
    return switch (call) {
      case IoRequest.Write(var _, var step) -> step.target().toString();
      case IoRequest.SendCommands(var step, var _) -> step.commands().toString();
      case IoRequest.RecordEvent(var _, var event) -> event.reason();
      case IoRequest.UpdateStatus(var _, var _, var status) ->
          status.phase().map(phase -> phase.text()).orElse("")
              + ' '
              + status.health()
              + " failures="
              + status.failedReconcileCount();

      case IoRequest.CheckSuccessors(var query) -> query.successors().keySet().toString();
      case IoRequest.DryRunApply(var _, var steps) -> steps.size() + " objects";
      case IoRequest.Observe _,
          IoRequest.ReadNodes _,
          IoRequest.ReadAgents _,
          IoRequest.ReadConfig _ ->
          key.toString();
      case IoRequest.VerifyVersions _, IoRequest.ReadSchedulingRoom _ -> key.toString();
    };
  }
}
