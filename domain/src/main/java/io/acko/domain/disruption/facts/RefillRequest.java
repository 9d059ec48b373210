package io.acko.domain.disruption.facts;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.OnDemandOperation;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.status.OperationState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines for which pods and namespaces the user has requested a refill.
 *
 * <p>In a refill, a pod restarts with empty storage, and the other Aerospike nodes copy the records
 * back to it. The user requests it for all planned restarts or in a single operation. The safety
 * checks decide separately whether it is safe.
 */
public final class RefillRequest {
  private RefillRequest() {}

  /** Returns whether the spec or an operation asks to refill the pod. */
  public static boolean isRequestedFor(
      ClusterSpec spec, Optional<OperationState> operation, ObservedPod pod) {
    return spec.lifecycle().refillsOnRestart()
        || (spec.requestsRefill() && isPending(operation, pod));
  }

  /**
   * Returns whether the user has requested, in an operation, the refill of a pod whose server
   * fails. The operator never refills such a pod without that request. An outdated pod keeps its
   * storage, because the new spec may already fix the failure.
   */
  public static boolean repairs(SafetyContext context, String name) {
    Optional<ObservedPod> found = context.pod(name);
    if (found.isEmpty() || context.spec().operation().filter(OnDemandOperation::refill).isEmpty()) {
      return false;
    }
    ObservedPod pod = found.get();
    return context.isRestartRequested(pod)
        && context.revisions().isCurrent(name)
        && hasFailedServer(pod)
        && !namespaces(context.observed().resource(), pod).isEmpty();
  }

  private static boolean hasFailedServer(ObservedPod pod) {
    return !pod.server().isServing()
        && pod.containers()
            .problem()
            .filter(problem -> problem.container().equals(ObjectNames.SERVER_CONTAINER))
            .filter(problem -> PodProblem.mayDependOnData(problem.cause()))
            .isPresent();
  }

  /** Returns whether the operation has yet to restart the pod. */
  public static boolean isPending(Optional<OperationState> operation, ObservedPod pod) {
    return operation.filter(run -> run.isPending(pod.name(), pod.uid())).isPresent();
  }

  /** Returns the namespaces that the user wants emptied when the targets restart. */
  public static List<String> namespaces(SafetyContext context) {
    if (context.effect().returns() != Effect.Returns.AS_SPECIFIED) {
      return List.of();
    }
    return context.targets().stream().flatMap(pod -> namespaces(context, pod)).toList();
  }

  /** Returns the namespaces that the user wants emptied when this pod restarts. */
  public static Stream<String> namespaces(SafetyContext context, String pod) {
    return context.pod(pod).stream()
        .filter(found -> isRequestedFor(context.spec(), context.operatorState().operation(), found))
        .flatMap(found -> namespaces(context.observed().resource(), found).stream())
        .filter(
            name -> !NamespacePresence.podsWithNamespace(context, List.of(pod), name).isEmpty());
  }

  /**
   * Returns the namespaces that a refill of this pod empties. The pod of a removed rack is refilled
   * like any other, because its records reach the other pods before the rack is gone.
   */
  public static List<String> namespaces(ClusterResource resource, ObservedPod pod) {
    return NamespaceStorage.refilled(resource.spec(), resource.rack(pod.rack()), resource.names());
  }
}
