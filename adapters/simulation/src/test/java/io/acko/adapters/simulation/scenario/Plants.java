package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi.Verb;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.adapters.simulation.scenario.Scenario.Disturbance;
import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
import io.acko.domain.Statuses;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.Closed;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Faults in how an operator writes, waits and tells, to be planted into the one on a stage. */
final class Plants {
  private Plants() {}

  private static Disturbance planted(Function<SimulationEnvironment, InjectedBug> fault) {
    return stage -> stage.operator().sabotage(fault.apply(stage));
  }

  /** A pod is taken by its name, whichever it is by then. */
  static Disturbance preconditionSkipped() {
    return planted(
        stage ->
            new InjectedBug() {
              @Override
              public Optional<PortResponse> madeUp(PortRequest call) {
                return call instanceof PortRequest.Write(var owner, Step.RestartPod one)
                    ? Optional.of(
                        evicted(stage, ObjectKey.of(owner.key().namespace(), one.target())))
                    : Optional.empty();
              }
            });
  }

  private static PortResponse evicted(SimulationEnvironment stage, ObjectKey pod) {
    WriteResponse answer =
        stage
            .kubernetes()
            .front()
            .write(
                Verb.DELETE,
                pod,
                WriteCondition.ANY,
                () ->
                    new EvictionApi(stage.kubernetes().store())
                        .evict(StoreWriter.OPERATOR, pod, WriteCondition.ANY));
    return new PortResponse.Ran(
        answer instanceof WriteResponse.Accepted(StoredObject object, var _)
            ? new StepOutcome.Done(object.resourceVersion())
            : new StepOutcome.Conflict(answer.toString()));
  }

  static Disturbance conflictCounted() {
    return planted(_ -> Planted.countingConflicts());
  }

  static Disturbance unknownTakenForReady() {
    return planted(_ -> Planted.believing());
  }

  static Disturbance blindToChangedInput() {
    return planted(_ -> Planted.blindToChanges());
  }

  /** A wait may be as much longer as it likes. */
  static Disturbance jitterWithoutBound() {
    return planted(
        stage ->
            Planted.publishing(
                status ->
                    status.breaker().state() instanceof Closed closed && closed.failures() > 0
                        ? waitingLonger(status, closed, stage.world().now())
                        : status));
  }

  private static ClusterStatus waitingLonger(ClusterStatus status, Closed closed, Instant now) {
    CircuitBreaker breaker = status.breaker();
    Optional<Instant> later =
        closed.nextAttempt().map(next -> next.plus(Duration.between(now, next).dividedBy(2)));
    Closed waiting = new Closed(closed.failures(), later, closed.told(), closed.message());
    return Statuses.showing(
        status, status.phase(), new CircuitBreaker(waiting, breaker.input(), breaker.openings()));
  }

  /** What a plan writes is called done, the status is written, and then the rest. */
  static Disturbance statusBeforeEffect() {
    return planted(
        stage ->
            new InjectedBug() {
              private final List<PortRequest> due = new ArrayList<>();

              @Override
              public Optional<PortResponse> madeUp(PortRequest call) {
                if (!(call instanceof PortRequest.Write) || due.contains(call)) {
                  return Optional.empty();
                }
                due.add(call);
                String version = Long.toString(stage.kubernetes().store().version());
                return Optional.of(
                    new PortResponse.Ran(new StepOutcome.Done(new ResourceVersion(version))));
              }

              @Override
              public List<PortRequest> besides(PortRequest call) {
                if (!(call instanceof PortRequest.Publish)) {
                  return List.of();
                }
                List<PortRequest> now = List.copyOf(due);
                due.clear();
                return now;
              }
            });
  }

  /**
   * Nothing to migrate is enough, however many servers there are in the cluster; whoever asks for
   * no size hears of no cluster key either, and takes other pods for another cluster.
   */
  static Disturbance countersWithoutSize() {
    return planted(
        _ ->
            new InjectedBug() {
              private String pods = "";

              @Override
              public PortResponse heard(PortRequest call, PortResponse answer) {
                if (answer
                    instanceof PortResponse.Sighted(ReadResult.Found(ObservedCluster view))) {
                  pods =
                      Integer.toHexString(
                          view.pods().stream().map(ObservedPod::uid).toList().hashCode());
                }
                return answer instanceof PortResponse.Probed(var nodes)
                    ? new PortResponse.Probed(Misdeeds.joined(nodes, pods))
                    : answer;
              }
            });
  }

  /** Before a pod goes, its claims do. */
  static Disturbance claimDeletedFirst() {
    return planted(
        stage ->
            new InjectedBug() {
              @Override
              public PortRequest asked(PortRequest call) {
                if (call instanceof PortRequest.Write(var owner, Step.RestartPod one)) {
                  dropClaims(stage, ObjectKey.of(owner.key().namespace(), one.target()));
                }
                return call;
              }
            });
  }

  private static void dropClaims(SimulationEnvironment stage, ObjectKey pod) {
    stage.kubernetes().store().get(pod).stream()
        .flatMap(found -> found.claims().stream())
        .flatMap(name -> stage.kubernetes().store().get(pod.beside(Kinds.CLAIM, name)).stream())
        .toList()
        .forEach(claim -> drop(stage, claim));
  }

  private static void drop(SimulationEnvironment stage, StoredObject claim) {
    WriteCondition same =
        new WriteCondition(Optional.of(claim.uid()), Optional.of(claim.resourceVersion()));
    stage
        .kubernetes()
        .front()
        .write(
            Verb.DELETE,
            claim.key(),
            same,
            () -> stage.kubernetes().store().delete(StoreWriter.OPERATOR, claim.key(), same));
  }

  /** A process that lost its lease goes on. */
  static Disturbance fenceIgnored() {
    return planted(
        _ ->
            new InjectedBug() {
              @Override
              public boolean mindsTheLease() {
                return false;
              }
            });
  }

  /** Every look at a cluster is told. */
  static Disturbance eventInEveryPass() {
    return planted(
        _ ->
            new InjectedBug() {
              private Optional<ClusterResource> seen = Optional.empty();
              private int looks;

              @Override
              public PortResponse heard(PortRequest call, PortResponse answer) {
                if (answer
                    instanceof PortResponse.Sighted(ReadResult.Found(ObservedCluster view))) {
                  seen = Optional.of(view.resource());
                }
                return answer;
              }

              @Override
              public List<PortRequest> besides(PortRequest call) {
                return call instanceof PortRequest.Observe
                    ? seen.stream().map(this::look).map(PortRequest.class::cast).toList()
                    : List.of();
              }

              private PortRequest look(ClusterResource resource) {
                return new PortRequest.Tell(
                    resource,
                    new ClusterEvent(
                        ClusterEvent.Severity.NORMAL, "Looked", "looked at it", "look " + looks++));
              }
            });
  }
}
