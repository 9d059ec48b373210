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
import io.acko.adapters.simulation.scenario.Scenario.SetupHook;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.Statuses;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/** Injected bugs in the operator's writes, backoff and events. */
final class WritePathBugs {
  private WritePathBugs() {}

  private static SetupHook injected(Function<SimulationEnvironment, InjectedBug> fault) {
    return env -> env.operator().injectedBug(fault.apply(env));
  }

  /** Evicts a pod without preconditions. */
  static SetupHook preconditionSkipped() {
    return injected(
        env ->
            new InjectedBug() {
              @Override
              public Optional<IoResponse> fakeResponse(IoRequest call) {
                return call instanceof IoRequest.Write(var owner, WriteStep.RestartPod one)
                    ? Optional.of(evicted(env, ObjectKey.of(owner.key().namespace(), one.target())))
                    : Optional.empty();
              }
            });
  }

  private static IoResponse evicted(SimulationEnvironment env, ObjectKey pod) {
    WriteResponse response =
        env.kubernetes()
            .api()
            .write(
                Verb.DELETE,
                pod,
                WriteCondition.ANY,
                () ->
                    new EvictionApi(env.kubernetes().store())
                        .evict(StoreWriter.OPERATOR, pod, WriteCondition.ANY));
    return new IoResponse.Executed(
        response instanceof WriteResponse.Accepted(StoredObject object, var _)
            ? new StepOutcome.Done(object.resourceVersion())
            : new StepOutcome.Conflict(response.toString()));
  }

  static SetupHook conflictCounted() {
    return injected(_ -> InjectedBugs.countingConflicts());
  }

  static SetupHook unknownTreatedAsReady() {
    return injected(_ -> InjectedBugs.ignoringUnknownNodes());
  }

  static SetupHook changedInputIgnored() {
    return injected(_ -> InjectedBugs.ignoringChanges());
  }

  /** Extends the backoff beyond the jitter limit. */
  static SetupHook jitterWithoutBound() {
    return injected(
        env ->
            InjectedBugs.alteringStatus(
                status ->
                    status.breaker().state() instanceof BreakerClosedState closed
                            && closed.failures() > 0
                        ? waitingLonger(status, closed, env.engine().now())
                        : status));
  }

  private static ClusterStatus waitingLonger(
      ClusterStatus status, BreakerClosedState closed, Instant now) {
    CircuitBreaker breaker = status.breaker();
    Optional<Instant> later =
        closed.nextAttempt().map(next -> next.plus(Duration.between(now, next).dividedBy(2)));
    BreakerClosedState waiting =
        new BreakerClosedState(
            closed.failures(), later, closed.reportedReasons(), closed.message());
    return Statuses.showing(
        status, status.phase(), new CircuitBreaker(waiting, breaker.input(), breaker.openCount()));
  }

  /** Writes the status before the objects. */
  static SetupHook statusBeforeEffect() {
    return injected(
        env ->
            new InjectedBug() {
              private final List<IoRequest> due = new ArrayList<>();

              @Override
              public Optional<IoResponse> fakeResponse(IoRequest call) {
                if (!(call instanceof IoRequest.Write) || due.contains(call)) {
                  return Optional.empty();
                }
                due.add(call);
                String version = Long.toString(env.kubernetes().store().version());
                return Optional.of(
                    new IoResponse.Executed(new StepOutcome.Done(new ResourceVersion(version))));
              }

              @Override
              public List<IoRequest> extraRequests(IoRequest call) {
                if (!(call instanceof IoRequest.UpdateStatus)) {
                  return List.of();
                }
                List<IoRequest> now = List.copyOf(due);
                due.clear();
                return now;
              }
            });
  }

  /**
   * Checks migrations but ignores the cluster size and key. The pods have the probe of ACKO,
   * because one that waits for the first migration hides this bug.
   */
  static SetupHook countersWithoutSize() {
    return injected(
        env -> {
          env.kubernetes().setJoinCheck(_ -> true);
          return new InjectedBug() {
            private String pods = "";

            @Override
            public IoResponse onResponse(IoRequest call, IoResponse response) {
              if (response instanceof IoResponse.Observed(ReadResult.Found(ObservedCluster view))) {
                pods =
                    Integer.toHexString(
                        view.pods().stream().map(ObservedPod::uid).toList().hashCode());
              }
              return response instanceof IoResponse.NodesRead(var nodes)
                  ? new IoResponse.NodesRead(SafetyBugs.joined(nodes, pods))
                  : response;
            }
          };
        });
  }

  /** Deletes a pod's PVCs before restarting it. */
  static SetupHook pvcDeletedFirst() {
    return injected(
        env ->
            new InjectedBug() {
              @Override
              public IoRequest onRequest(IoRequest call) {
                if (call instanceof IoRequest.Write(var owner, WriteStep.RestartPod one)) {
                  dropClaims(env, ObjectKey.of(owner.key().namespace(), one.target()));
                }
                return call;
              }
            });
  }

  private static void dropClaims(SimulationEnvironment env, ObjectKey pod) {
    env.kubernetes().store().get(pod).stream()
        .flatMap(found -> found.pvcNames().stream())
        .flatMap(name -> env.kubernetes().store().get(pod.sibling(Kinds.PVC, name)).stream())
        .toList()
        .forEach(claim -> drop(env, claim));
  }

  private static void drop(SimulationEnvironment env, StoredObject claim) {
    WriteCondition same =
        new WriteCondition(Optional.of(claim.uid()), Optional.of(claim.resourceVersion()));
    env.kubernetes()
        .api()
        .write(
            Verb.DELETE,
            claim.key(),
            same,
            () -> env.kubernetes().store().delete(StoreWriter.OPERATOR, claim.key(), same));
  }

  /** Keeps writing after losing the lease. */
  static SetupHook fenceIgnored() {
    return injected(
        _ ->
            new InjectedBug() {
              @Override
              public boolean respectsLease() {
                return false;
              }
            });
  }

  /** Emits an event in every reconcile. */
  static SetupHook eventInEveryReconcile() {
    return injected(
        _ ->
            new InjectedBug() {
              private Optional<ClusterResource> seen = Optional.empty();
              private int looks;

              @Override
              public IoResponse onResponse(IoRequest call, IoResponse response) {
                if (response
                    instanceof IoResponse.Observed(ReadResult.Found(ObservedCluster view))) {
                  seen = Optional.of(view.resource());
                }
                return response;
              }

              @Override
              public List<IoRequest> extraRequests(IoRequest call) {
                return call instanceof IoRequest.Observe
                    ? seen.stream().map(this::look).map(IoRequest.class::cast).toList()
                    : List.of();
              }

              private IoRequest look(ClusterResource resource) {
                return new IoRequest.RecordEvent(
                    resource,
                    new ClusterEvent(
                        ClusterEvent.Severity.NORMAL, "Looked", "looked at it", "look " + looks++));
              }
            });
  }

  /** The operator takes the size that a PVC requests for the size of its volume. */
  static SetupHook requestReadAsCapacity() {
    return injected(
        _ ->
            new InjectedBug() {
              @Override
              public IoResponse onResponse(IoRequest call, IoResponse response) {
                if (!(response
                    instanceof IoResponse.Observed(ReadResult.Found(ObservedCluster cluster)))) {
                  return response;
                }
                TreeMap<ObjectRef, ObservedObject> objects = new TreeMap<>(cluster.objects());
                ClusterPvcs.of(cluster)
                    .all()
                    .forEach(pvc -> objects.put(pvc.object().ref(), grown(pvc)));
                return new IoResponse.Observed(
                    new ReadResult.Found<>(
                        ObservedCluster.of(
                                cluster.resource(),
                                objects,
                                cluster.pods(),
                                cluster.kubernetes().seenUpTo())
                            .withPreflightPods(cluster.preflight().pods())));
              }
            });
  }

  private static ObservedObject grown(Pvc pvc) {
    ObservedObject object = pvc.object();
    JsonObject status =
        object.body().map("status").with("capacity", JsonObject.of("storage", pvc.requested()));
    return new ObservedObject(
        object.ref(),
        object.uid(),
        object.version(),
        object.owner(),
        object.terminating(),
        object.body().with("status", status));
  }
}
