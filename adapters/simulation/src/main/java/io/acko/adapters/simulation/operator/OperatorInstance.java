package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.World;
import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.queue.ReconcileLoop;
import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
import io.acko.application.reconcile.ReconcileRun;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.reconcile.Reconciler;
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
  private final World world;
  private final RandomStream random;
  private final KubernetesPorts process;
  private final ReconcileCluster reconcile;
  private final ReconcileLoop loop;
  private final Map<ClusterKey, PortRequest> decided = new TreeMap<>();
  private Instant pausedUntil = Instant.MIN;
  private boolean alive = true;
  private boolean replaced;
  private long wakes;

  OperatorInstance(SimulatedOperator operator, Reconciler reconciliation, OperatorWiring wiring) {
    this.operator = operator;
    this.world = operator.world();
    this.random = world.seed().stream("latency" + operator.kubernetes().front().calls());
    this.process = operator.connect(this::changed);
    this.reconcile =
        wiring.wire(
            reconciliation,
            new OperatorPorts(
                process,
                operator.probe(),
                operator.fabric().nodes(),
                operator.leadership(),
                operator.clock()));
    this.loop = new ReconcileLoop(reconcile, this, operator.clock(), this);
  }

  List<PortRequest> decided() {
    return List.copyOf(decided.values());
  }

  void end() {
    alive = false;
    process.close();
  }

  private void changed(ClusterKey key) {
    if (alive) {
      loop.changed(key);
    }
  }

  /** Runs the reconcile one request at a time. */
  @Override
  public void start(ClusterKey key, Runnable pass) {
    operator.watches().forEach(watch -> watch.passBegan(key));
    proceed(key, reconcile.begin(key, loop.memoryOf(key)));
  }

  @Override
  public void wakeAt(Instant at, Runnable wake) {
    long mine = ++wakes;
    Instant now = operator.clock().now();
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
  public void passed(ReconcileReport report) {
    if (!report.remark().isEmpty()) {
      world.note("operator", "remark", report.remark());
    }
  }

  @Override
  public void forgotten(ClusterKey key) {
    world.note("operator", "forgot", key.toString());
  }

  private void proceed(ClusterKey key, ReconcileRun pass) {
    PortRequest call = pass.next();
    if (call instanceof PortRequest.Finish finish) {
      finished(key, new ReconcileRunResult(finish, pass.memory()));
      return;
    }
    decided.put(key, call);
    later(() -> send(key, pass, operator.sabotage().asked(call)));
  }

  private void send(ClusterKey key, ReconcileRun pass, PortRequest call) {
    decided.remove(key);
    CrashPlan.Moment moment =
        isWrite(call) ? operator.crashAtNextWrite() : CrashPlan.Moment.NOT_NOW;
    if (moment == CrashPlan.Moment.BEFORE) {
      operator.crash();
      return;
    }
    Optional<PortResponse> madeUp = operator.sabotage().madeUp(call);
    PortResponse response =
        madeUp.map(told -> noted(key, call, told)).orElseGet(() -> perform(key, call));
    if (moment == CrashPlan.Moment.AFTER) {
      operator.crash();
      return;
    }
    operator.sabotage().besides(call).forEach(other -> perform(key, other));
    Runnable deliver = () -> deliver(key, pass, call, operator.sabotage().heard(call, response));
    Duration wait = queued(call);
    if (wait.isZero()) {
      later(deliver);
    } else {
      after(wait, deliver);
    }
  }

  private PortResponse perform(ClusterKey key, PortRequest call) {
    return noted(key, call, reconcile.perform(key, call));
  }

  private PortResponse noted(ClusterKey key, PortRequest call, PortResponse response) {
    world.note("operator", call.getClass().getSimpleName(), subject(key, call));
    operator.watches().forEach(watch -> watch.answered(key, call, response));
    return response;
  }

  private Duration queued(PortRequest call) {
    return call instanceof PortRequest.Probe(var nodes, var within)
        ? operator.fabric().takes(nodes, within)
        : Duration.ZERO;
  }

  private void deliver(ClusterKey key, ReconcileRun pass, PortRequest call, PortResponse response) {
    try {
      pass.feed(response, operator.clock().now());
    } catch (RuntimeException error) {
      world.note("operator", "exception", call + " returned " + response + ": " + error);
      finished(key, pass.abort(String.valueOf(error), operator.clock().now()));
      return;
    }
    proceed(key, pass);
  }

  private void finished(ClusterKey key, ReconcileRunResult end) {
    operator.watches().forEach(watch -> watch.passEnded(key, end));
    loop.ended(key, end);
  }

  private void later(Runnable action) {
    after(random.between(FASTEST, SLOWEST).plus(operator.slowness()), action);
  }

  private void after(Duration wait, Runnable action) {
    world.after(wait, () -> whenResumed(action));
  }

  private void whenResumed(Runnable action) {
    if (alive && world.now().isBefore(pausedUntil)) {
      world.at(pausedUntil, () -> whenResumed(action));
    } else if (alive) {
      action.run();
    }
  }

  void pauseFor(Duration length) {
    world.note("operator", "paused", length.toString());
    pausedUntil = world.now().plus(length);
  }

  /** Marks this process as replaced by a new leader. */
  void leave() {
    end();
    replaced = true;
  }

  /** Sends the writes that were pending when this former leader was paused. */
  void writeLate() {
    if (replaced) {
      decided.forEach(
          (key, call) -> {
            if (isWrite(call)) {
              world.note("operator", "late", subject(key, call));
              operator.watches().forEach(watch -> watch.lateWriteBegan(key));
              var _ = reconcile.perform(key, call);
              operator.watches().forEach(watch -> watch.lateWriteEnded(key));
            }
          });
      decided.clear();
    }
  }

  private static boolean isWrite(PortRequest call) {
    return switch (call) {
      case PortRequest.Write _, PortRequest.Instruct _, PortRequest.Publish _, PortRequest.Tell _ ->
          true;
      case PortRequest.Observe _, PortRequest.Probe _, PortRequest.Consult _ -> false;
      case PortRequest.Rehearse _, PortRequest.Recheck _, PortRequest.Finish _ -> false;
    };
  }

  private static String subject(ClusterKey key, PortRequest call) {
    return switch (call) {
      case PortRequest.Write(var _, var step) -> step.target().toString();
      case PortRequest.Instruct(var step, var _) -> step.orders().toString();
      case PortRequest.Tell(var _, var event) -> event.reason();
      case PortRequest.Publish(var _, var _, var status) ->
          status.phase().map(phase -> phase.text()).orElse("")
              + ' '
              + status.health()
              + " failures="
              + status.failedReconcileCount();

      case PortRequest.Rehearse(var _, var steps) -> steps.size() + " objects";
      case PortRequest.Observe _, PortRequest.Probe _, PortRequest.Consult _ -> key.toString();
      case PortRequest.Recheck _, PortRequest.Finish _ -> key.toString();
    };
  }
}
