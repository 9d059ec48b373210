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

/** Use case: reconciles one cluster by performing the requests of a {@link ReconcileRun}. */
public final class ReconcileCluster {
  private static final StepOutcome NOT_LEADER =
      new StepOutcome.Conflict("this replica is no longer the leader");

  private final Reconciler reconciler;
  private final ClusterObserver observer;
  private final LiveVersionReader versionReader;
  private final AerospikeInfoReader infoReader;
  private final AerospikeCommander commander;
  private final ResourceWriter writer;
  private final StatusWriter statusWriter;
  private final EventRecorder recorder;
  private final LeaderStatus leader;
  private final TimeSource time;

  public ReconcileCluster(
      Reconciler reconciler,
      ClusterObserver observer,
      LiveVersionReader versionReader,
      AerospikeInfoReader infoReader,
      AerospikeCommander commander,
      ResourceWriter writer,
      StatusWriter statusWriter,
      EventRecorder recorder,
      LeaderStatus leader,
      TimeSource time) {
    this.reconciler = reconciler;
    this.observer = observer;
    this.versionReader = versionReader;
    this.infoReader = infoReader;
    this.commander = commander;
    this.writer = writer;
    this.statusWriter = statusWriter;
    this.recorder = recorder;
    this.leader = leader;
    this.time = time;
  }

  /** Starts a reconcile that the caller drives request by request, as the simulator does. */
  public ReconcileRun begin(ClusterKey key, ReconcileMemory memory) {
    return new ReconcileRun(key, reconciler, memory, time.now());
  }

  /**
   * Runs a complete reconcile. An unexpected exception is reported and the cluster is requeued, so
   * a bug cannot stop its reconciliation permanently.
   */
  public ReconcileRunResult run(ClusterKey key, ReconcileMemory memory) {
    ReconcileRun run = begin(key, memory);
    try {
      return drive(key, run);
    } catch (RuntimeException | StackOverflowError | LinkageError error) {
      return run.abort(String.valueOf(error), time.now());
    }
  }

  private ReconcileRunResult drive(ClusterKey key, ReconcileRun run) {
    while (true) {
      PortRequest request = run.next();
      if (request instanceof PortRequest.Finish finish) {
        return new ReconcileRunResult(finish, run.memory());
      }
      run.feed(perform(key, request), time.now());
    }
  }

  /** Performs one request through the ports. */
  public PortResponse perform(ClusterKey key, PortRequest request) {
    return switch (request) {
      case PortRequest.Observe _ -> new PortResponse.Observed(observer.observe(key));
      case PortRequest.ReadNodes(var nodes, var timeout) ->
          new PortResponse.NodesRead(infoReader.read(nodes, timeout));
      case PortRequest.ReadConfig(var query, var timeout) ->
          new PortResponse.ConfigRead(RuntimeConfigReader.read(commander, query, timeout));

      case PortRequest.DryRunApply(var owner, var steps) ->
          new PortResponse.DryRunCompleted(rejections(owner, steps));
      case PortRequest.VerifyVersions(var seen) ->
          new PortResponse.VersionsRead(versionReader.read(key, seen));
      case PortRequest.Write(var owner, var step) -> fenced(() -> writer.write(owner, step));
      case PortRequest.SendCommands(var step, var timeout) ->
          fenced(() -> sendCommands(step, timeout));
      case PortRequest.UpdateStatus(var resource, var version, var status) ->
          fenced(() -> statusWriter.update(resource, version, status));
      case PortRequest.RecordEvent(var about, var event) -> {
        if (leader.isLeader()) {
          recorder.record(about, event);
        }
        yield new PortResponse.EventRecorded();
      }
      case PortRequest.Finish _ -> throw new IllegalStateException("Finish is not a port call");
    };
  }

  private List<PortResponse.Rejection> rejections(ClusterResource owner, List<Step.Apply> steps) {
    List<PortResponse.Rejection> rejections = new ArrayList<>();
    Instant end = time.now().plus(ReconcileTimeouts.DRY_RUN);
    for (Step.Apply step : steps) {
      if (time.now().isAfter(end)) {
        return rejections;
      }
      writer
          .dryRun(owner, step)
          .ifPresent(failure -> rejections.add(new PortResponse.Rejection(step.target(), failure)));
    }
    return rejections;
  }

  /** Skips the write if this replica may have lost the Lease. */
  private PortResponse fenced(Supplier<StepOutcome> write) {
    return new PortResponse.Executed(leader.isLeader() ? write.get() : NOT_LEADER);
  }

  /** Sends the commands in order. Stops if a node fails or the Lease is lost. */
  private StepOutcome sendCommands(Step.SendInfoCommands step, Duration timeout) {
    for (AdminCommand order : step.commands()) {
      if (!leader.isLeader()) {
        return NOT_LEADER;
      }
      for (var response : commander.execute(step.nodes(), order, timeout).entrySet()) {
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
      case InfoCommandOutcome.Rejected(var _, String text) ->
          order instanceof AdminCommand.SetConfig(var change)
              ? Optional.of(pod + " rejected " + change.text() + ": " + text)
              : Optional.empty();
      case InfoCommandOutcome.Unknown(String why) ->
          Optional.of(pod + " did not respond to " + order.command().text() + ": " + why);
    };
  }
}
