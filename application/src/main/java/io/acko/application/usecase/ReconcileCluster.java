package io.acko.application.usecase;

import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.NodePoll;
import io.acko.application.reconcile.ReconcileMemory;
import io.acko.application.reconcile.ReconcileRun;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.application.reconcile.ReconcileTimeouts;
import io.acko.application.reconcile.RuntimeConfigReader;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.aerospike.info.AdminCommandOutcome;
import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.manifest.SuccessorPod;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.observation.SuccessorFacts;
import io.acko.domain.observation.SuccessorQuery;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Use case: reconciles one cluster, which brings it one step closer to its spec.
 *
 * <p>{@link ReconcileRun#run} has the sequence of a reconcile, and decides which request comes
 * next. This class sends each request to the port that can answer it. It sends no write unless this
 * replica of the operator is the leader.
 */
@Provisional(only = {"new", "run"})
public final class ReconcileCluster {

  private final ReconcilePlanner planner;
  private final ClusterObserver observer;
  private final UnwatchedResourceReader unwatchedReader;
  private final LiveVersionReader versionReader;
  private final AerospikeInfoReader infoReader;
  private final AerospikeCommander commander;
  private final ResourceWriter writer;
  private final StatusWriter statusWriter;
  private final EventRecorder recorder;
  private final LeaderStatus leader;
  private final TimeSource time;

  public ReconcileCluster(
      ReconcilePlanner planner,
      ClusterObserver observer,
      UnwatchedResourceReader unwatchedReader,
      LiveVersionReader versionReader,
      AerospikeInfoReader infoReader,
      AerospikeCommander commander,
      ResourceWriter writer,
      StatusWriter statusWriter,
      EventRecorder recorder,
      LeaderStatus leader,
      TimeSource time) {
    this.planner = planner;
    this.observer = observer;
    this.unwatchedReader = unwatchedReader;
    this.versionReader = versionReader;
    this.infoReader = infoReader;
    this.commander = commander;
    this.writer = writer;
    this.statusWriter = statusWriter;
    this.recorder = recorder;
    this.leader = leader;
    this.time = time;
  }

  /** Runs a complete reconcile. It throws no exception. */
  public ReconcileRunResult run(ClusterKey key, ReconcileMemory memory) {
    return new ReconcileRun(key, planner, memory, request -> perform(key, request), time).run();
  }

  /**
   * Queries the Aerospike nodes between two reconciles, and returns whether their answers show a
   * change.
   */
  public boolean detectsChange(NodePoll poll) {
    return poll.detectsChange(infoReader);
  }

  /** Performs one request through the ports. */
  public IoResponse perform(ClusterKey key, IoRequest request) {
    return switch (request) {
      case IoRequest.Observe _ -> new IoResponse.Observed(observer.observe(key));
      case IoRequest.ReadNodes(var nodes, var timeout) ->
          new IoResponse.NodesRead(infoReader.read(nodes, timeout));
      case IoRequest.ReadAgents(var agents, var timeout) ->
          new IoResponse.AgentsRead(infoReader.readAgents(agents, timeout));
      case IoRequest.ReadConfig(var query, var timeout) ->
          new IoResponse.ConfigRead(RuntimeConfigReader.read(commander, query, timeout));

      case IoRequest.DryRunApply(var owner, var steps) ->
          new IoResponse.DryRunCompleted(rejections(owner, steps));
      case IoRequest.CheckSuccessors(var query) ->
          new IoResponse.SuccessorsChecked(checkSuccessors(key, query));
      case IoRequest.ReadSchedulingRoom(var query) ->
          new IoResponse.SchedulingRoomRead(unwatchedReader.read(key, query));
      case IoRequest.VerifyVersions(var seen) ->
          new IoResponse.VersionsRead(versionReader.read(key, seen));
      case IoRequest.Write(var owner, var step) -> fenced(() -> writer.write(owner, step));
      case IoRequest.SendCommands(var step, var timeout) ->
          fenced(() -> sendCommands(step, timeout));
      case IoRequest.UpdateStatus(var resource, var version, var status) ->
          fenced(() -> statusWriter.update(resource, version, status));
      case IoRequest.RecordEvent(var about, var event) -> {
        if (leader.isLeader()) {
          recorder.record(about, event);
        }
        yield new IoResponse.EventRecorded();
      }
    };
  }

  /**
   * Sends each step as a dry run, and returns the failures. After {@link
   * ReconcileTimeouts#DRY_RUN}, the remaining steps are left unchecked.
   */
  private List<IoResponse.Rejection> rejections(
      ClusterResource owner, List<WriteStep.Apply> steps) {
    List<IoResponse.Rejection> rejections = new ArrayList<>();
    Instant end = time.now().plus(ReconcileTimeouts.DRY_RUN);
    for (WriteStep.Apply step : steps) {
      if (time.now().isAfter(end)) {
        return rejections;
      }
      writer
          .dryRun(owner, step)
          .or(() -> invalidPod(owner, step))
          .ifPresent(failure -> rejections.add(new IoResponse.Rejection(step.target(), failure)));
    }
    return rejections;
  }

  /**
   * Returns why the pods of a StatefulSet are invalid in themselves. Any other refusal of a pod may
   * end without a change of the spec, so it does not hold up the StatefulSet.
   */
  private Optional<Failure> invalidPod(ClusterResource owner, WriteStep.Apply step) {
    return step.target().kind() == ObjectKind.STATEFUL_SET
            && writer.dryRunPod(owner.key(), SuccessorPod.first(step.manifest().body()))
                instanceof PodAdmission.Refused(Failure failure)
            && failure.kind() == FailureKind.PERMANENT
        ? Optional.of(failure)
        : Optional.empty();
  }

  /**
   * Collects the facts that show whether pods could start again after the operator stops them. A
   * successor is the pod that the StatefulSet controller would create in place of a stopped pod.
   */
  private SuccessorFacts checkSuccessors(ClusterKey key, SuccessorQuery query) {
    SortedMap<String, PodAdmission> admissions = new TreeMap<>();
    query.successors().forEach((name, pod) -> admissions.put(name, writer.dryRunPod(key, pod)));
    return new SuccessorFacts(admissions, unwatchedReader.read(key, query.placement()));
  }

  /** Skips the write if this replica may have lost the Lease. */
  private IoResponse fenced(Supplier<StepOutcome> write) {
    return new IoResponse.Executed(
        leader.isLeader() ? write.get() : StepOutcome.Conflict.NOT_LEADER);
  }

  /** Sends the commands in order. Stops if a node fails or the Lease is lost. */
  private StepOutcome sendCommands(WriteStep.SendInfoCommands step, Duration timeout) {
    for (AdminCommand command : step.commands()) {
      if (!leader.isLeader()) {
        return StepOutcome.Conflict.NOT_LEADER;
      }
      for (var response : commander.execute(step.nodes(), command, timeout).entrySet()) {
        Optional<String> problem = problem(command, response.getKey(), response.getValue());
        if (problem.isPresent()) {
          return new StepOutcome.Deferred(
              problem.get(), ReconcileTimeouts.COMMAND_RETRY, response.getValue().rejectsValue());
        }
      }
    }
    return new StepOutcome.Unchanged();
  }

  /**
   * Describes why a command has failed on a pod; empty if there is no problem. A rejection counts
   * only for set-config and a truncation. The server also rejects a command to clear a seed address
   * that it does not know, but that rejection is harmless.
   */
  private static Optional<String> problem(
      AdminCommand sent, String pod, AdminCommandOutcome outcome) {
    return switch (outcome) {
      case AdminCommandOutcome.Done _ -> Optional.empty();
      case AdminCommandOutcome.Rejected(var _, String text) ->
          switch (sent) {
            case AdminCommand.SetConfig(var change) ->
                Optional.of(pod + " rejected " + change.text() + ": " + text);
            case AdminCommand.Truncate _, AdminCommand.DiscardNamespace _ ->
                Optional.of(pod + " rejected " + sent.command().text() + ": " + text);
            case AdminCommand.CorrectMinClusterSize _,
                AdminCommand.TipClear _,
                AdminCommand.AlumniReset _,
                AdminCommand.Recluster _,
                AdminCommand.EvictionReset _,
                AdminCommand.UndoTruncation _ ->
                Optional.empty();
          };
      case AdminCommandOutcome.Unknown(String why) ->
          Optional.of(pod + " did not respond to " + sent.command().text() + ": " + why);
    };
  }
}
