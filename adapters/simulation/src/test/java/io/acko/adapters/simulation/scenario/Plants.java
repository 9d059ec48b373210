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

/** Injected bugs in the operator's writes, backoff and events. */
final class Plants {
  private Plants() {}

  private static Disturbance planted(Function<SimulationEnvironment, InjectedBug> fault) {
    return env -> env.operator().sabotage(fault.apply(env));
  }

  /** Evicts a pod without preconditions. */
  static Disturbance preconditionSkipped() {
    return planted(
        env ->
            new InjectedBug() {
              @Override
              public Optional<PortResponse> madeUp(PortRequest call) {
                return call instanceof PortRequest.Write(var owner, Step.RestartPod one)
                    ? Optional.of(evicted(env, ObjectKey.of(owner.key().namespace(), one.target())))
                    : Optional.empty();
              }
            });
  }

  private static PortResponse evicted(SimulationEnvironment env, ObjectKey pod) {
    WriteResponse response =
        env.kubernetes()
            .front()
            .write(
                Verb.DELETE,
                pod,
                WriteCondition.ANY,
                () ->
                    new EvictionApi(env.kubernetes().store())
                        .evict(StoreWriter.OPERATOR, pod, WriteCondition.ANY));
    return new PortResponse.Ran(
        response instanceof WriteResponse.Accepted(StoredObject object, var _)
            ? new StepOutcome.Done(object.resourceVersion())
            : new StepOutcome.Conflict(response.toString()));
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

  /** Extends the backoff beyond the jitter limit. */
  static Disturbance jitterWithoutBound() {
    return planted(
        env ->
            Planted.publishing(
                status ->
                    status.breaker().state() instanceof Closed closed && closed.failures() > 0
                        ? waitingLonger(status, closed, env.world().now())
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

  /** Writes the status before the objects. */
  static Disturbance statusBeforeEffect() {
    return planted(
        env ->
            new InjectedBug() {
              private final List<PortRequest> due = new ArrayList<>();

              @Override
              public Optional<PortResponse> madeUp(PortRequest call) {
                if (!(call instanceof PortRequest.Write) || due.contains(call)) {
                  return Optional.empty();
                }
                due.add(call);
                String version = Long.toString(env.kubernetes().store().version());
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

  /** Checks migrations but ignores the cluster size and key. */
  static Disturbance countersWithoutSize() {
    return planted(
        _ ->
            new InjectedBug() {
              private String pods = "";

              @Override
              public PortResponse heard(PortRequest call, PortResponse response) {
                if (response
                    instanceof PortResponse.Sighted(ReadResult.Found(ObservedCluster view))) {
                  pods =
                      Integer.toHexString(
                          view.pods().stream().map(ObservedPod::uid).toList().hashCode());
                }
                return response instanceof PortResponse.Probed(var nodes)
                    ? new PortResponse.Probed(Misdeeds.joined(nodes, pods))
                    : response;
              }
            });
  }

  /** Deletes a pod's PVCs before restarting it. */
  static Disturbance claimDeletedFirst() {
    return planted(
        env ->
            new InjectedBug() {
              @Override
              public PortRequest asked(PortRequest call) {
                if (call instanceof PortRequest.Write(var owner, Step.RestartPod one)) {
                  dropClaims(env, ObjectKey.of(owner.key().namespace(), one.target()));
                }
                return call;
              }
            });
  }

  private static void dropClaims(SimulationEnvironment env, ObjectKey pod) {
    env.kubernetes().store().get(pod).stream()
        .flatMap(found -> found.claims().stream())
        .flatMap(name -> env.kubernetes().store().get(pod.beside(Kinds.CLAIM, name)).stream())
        .toList()
        .forEach(claim -> drop(env, claim));
  }

  private static void drop(SimulationEnvironment env, StoredObject claim) {
    WriteCondition same =
        new WriteCondition(Optional.of(claim.uid()), Optional.of(claim.resourceVersion()));
    env.kubernetes()
        .front()
        .write(
            Verb.DELETE,
            claim.key(),
            same,
            () -> env.kubernetes().store().delete(StoreWriter.OPERATOR, claim.key(), same));
  }

  /** Keeps writing after losing the lease. */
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

  /** Emits an event in every reconcile. */
  static Disturbance eventInEveryPass() {
    return planted(
        _ ->
            new InjectedBug() {
              private Optional<ClusterResource> seen = Optional.empty();
              private int looks;

              @Override
              public PortResponse heard(PortRequest call, PortResponse response) {
                if (response
                    instanceof PortResponse.Sighted(ReadResult.Found(ObservedCluster view))) {
                  seen = Optional.of(view.resource());
                }
                return response;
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
