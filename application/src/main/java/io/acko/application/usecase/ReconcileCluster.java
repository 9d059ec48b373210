package io.acko.application.usecase;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
import io.acko.application.reconcile.ReconcileMemory;
import io.acko.application.reconcile.ReconcileRun;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.application.reconcile.ReconcileTimeouts;
import io.acko.application.reconcile.RuntimeConfigReader;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.InfoCommandOutcome;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.reconcile.Reconciler;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The use case: takes one cluster one pass further, through the ports. */
public final class ReconcileCluster {
  private static final StepOutcome DEPOSED =
      new StepOutcome.Conflict("this process does not lead any more");

  private final Reconciler reconciliation;
  private final ClusterObserver observer;
  private final LiveVersionReader latest;
  private final AerospikeInfoReader probe;
  private final AerospikeCommander control;
  private final ResourceWriter writer;
  private final StatusWriter statusWriter;
  private final EventRecorder notices;
  private final LeaderStatus leadership;
  private final TimeSource time;

  public ReconcileCluster(
      Reconciler reconciliation,
      ClusterObserver observer,
      LiveVersionReader latest,
      AerospikeInfoReader probe,
      AerospikeCommander control,
      ResourceWriter writer,
      StatusWriter statusWriter,
      EventRecorder notices,
      LeaderStatus leadership,
      TimeSource time) {
    this.reconciliation = reconciliation;
    this.observer = observer;
    this.latest = latest;
    this.probe = probe;
    this.control = control;
    this.writer = writer;
    this.statusWriter = statusWriter;
    this.notices = notices;
    this.leadership = leadership;
    this.time = time;
  }

  /** Begins a pass; a driver that wants the world to move between calls runs it by itself. */
  public ReconcileRun begin(ClusterKey key, ReconcileMemory memory) {
    return new ReconcileRun(key, reconciliation, memory, time.now());
  }

  /**
   * Runs a whole pass.
   *
   * <p>A mistake of the operator's own must not end the cluster's passes for ever: it is told in
   * the report and the cluster is looked at again later.
   */
  public ReconcileRunResult run(ClusterKey key, ReconcileMemory memory) {
    ReconcileRun pass = begin(key, memory);
    try {
      return drive(key, pass);
    } catch (RuntimeException | StackOverflowError | LinkageError mistake) {
      return pass.abort(String.valueOf(mistake), time.now());
    }
  }

  private ReconcileRunResult drive(ClusterKey key, ReconcileRun pass) {
    while (true) {
      PortRequest call = pass.next();
      if (call instanceof PortRequest.Finish finish) {
        return new ReconcileRunResult(finish, pass.memory());
      }
      pass.feed(perform(key, call), time.now());
    }
  }

  /** Performs one call through the ports. */
  public PortResponse perform(ClusterKey key, PortRequest call) {
    return switch (call) {
      case PortRequest.Observe _ -> new PortResponse.Sighted(observer.observe(key));
      case PortRequest.Probe(var nodes, var within) ->
          new PortResponse.Probed(probe.ask(nodes, within));
      case PortRequest.Consult(var inquiry, var within) ->
          new PortResponse.Consulted(RuntimeConfigReader.read(control, inquiry, within));

      case PortRequest.Rehearse(var owner, var steps) ->
          new PortResponse.Rehearsed(refusals(owner, steps));
      case PortRequest.Recheck(var seen) -> new PortResponse.Rechecked(latest.of(key, seen));
      case PortRequest.Write(var owner, var step) -> fenced(() -> writer.write(owner, step));
      case PortRequest.Instruct(var step, var within) -> fenced(() -> instruct(step, within));
      case PortRequest.Publish(var resource, var version, var status) ->
          fenced(() -> statusWriter.publish(resource, version, status));
      case PortRequest.Tell(var about, var notice) -> {
        if (leadership.holds()) {
          notices.tell(about, notice);
        }
        yield new PortResponse.Told();
      }
      case PortRequest.Finish _ -> throw new IllegalStateException("a finished pass asks nothing");
    };
  }

  private List<PortResponse.Refusal> refusals(ClusterResource owner, List<Step.Apply> steps) {
    List<PortResponse.Refusal> refusals = new ArrayList<>();
    Instant end = time.now().plus(ReconcileTimeouts.DRY_RUN);
    for (Step.Apply step : steps) {
      if (time.now().isAfter(end)) {
        return refusals;
      }
      writer
          .rehearse(owner, step)
          .ifPresent(failure -> refusals.add(new PortResponse.Refusal(step.target(), failure)));
    }
    return refusals;
  }

  /** A process that may have lost its lease writes nothing, whatever it was about to do. */
  private PortResponse fenced(Supplier<StepOutcome> write) {
    return new PortResponse.Ran(leadership.holds() ? write.get() : DEPOSED);
  }

  /** Gives the orders one after the other, as long as all servers answer and the lease holds. */
  private StepOutcome instruct(Step.SendInfoCommands step, Duration within) {
    for (AdminCommand order : step.orders()) {
      if (!leadership.holds()) {
        return DEPOSED;
      }
      for (var response : control.order(step.nodes(), order, within).entrySet()) {
        Optional<String> problem = problem(order, response.getKey(), response.getValue());
        if (problem.isPresent()) {
          return new StepOutcome.Deferred(problem.get(), ReconcileTimeouts.COMMAND_RETRY);
        }
      }
    }
    return new StepOutcome.Unchanged();
  }

  /** Only a rejected set-config is a problem. Clearing an unknown seed is rejected harmlessly. */
  private static Optional<String> problem(
      AdminCommand order, String pod, InfoCommandOutcome outcome) {
    return switch (outcome) {
      case InfoCommandOutcome.Done _ -> Optional.empty();
      case InfoCommandOutcome.Refused(var _, String text) ->
          order instanceof AdminCommand.SetConfig(var change)
              ? Optional.of(pod + " refused " + change.text() + ": " + text)
              : Optional.empty();
      case InfoCommandOutcome.Unknown(String why) ->
          Optional.of(pod + " was told " + order.command().text() + " and did not answer: " + why);
    };
  }
}
