package io.acko.domain.policy.resources;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.stream.Stream;

/**
 * Recreates the missing objects that a starting pod needs: the ConfigMap of its rack, the headless
 * Service and its own Service.
 *
 * <p>They are built from the spec that the pod's StatefulSet was built from. An existing object is
 * never changed, so this policy applies no change of the spec.
 */
public final class PodDependenciesPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    RackTopology topology = context.topology();
    return PolicyResult.of(
        context.observed().pods().stream()
            .filter(PodDependenciesPolicy::isStarting)
            .flatMap(
                pod ->
                    topology.forPod(pod.name()).stream()
                        .flatMap(set -> recreate(context, set, pod)))
            .distinct()
            .toList());
  }

  static boolean isStarting(ObservedPod pod) {
    return !pod.terminating() && !pod.isServerReady();
  }

  private static Stream<WriteStep> recreate(
      ReconcileContext context, RackStatefulSet set, ObservedPod pod) {
    List<ObjectRef> missing =
        Stream.of(
                context.names().configMap(set.id()),
                context.names().headlessService(),
                ObjectNames.podService(pod.name()))
            .filter(ref -> context.observed().object(ref).isEmpty())
            .toList();
    return context.withSpecOf(set).stream()
        .flatMap(deployed -> candidates(deployed, missing))
        .filter(step -> missing.contains(step.target()));
  }

  /** The ConfigMaps are expensive to build, and rarely missing. */
  private static Stream<WriteStep> candidates(ReconcileContext deployed, List<ObjectRef> missing) {
    boolean lacksConfigMap = missing.stream().anyMatch(ref -> ref.kind() == ObjectKind.CONFIG_MAP);
    return Stream.concat(
        lacksConfigMap ? ConfigMapSteps.of(deployed).stream() : Stream.empty(),
        ServiceSteps.of(deployed).stream());
  }
}
