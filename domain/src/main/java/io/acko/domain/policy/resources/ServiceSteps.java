package io.acko.domain.policy.resources;

import io.acko.domain.manifest.ServiceManifests;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.NetworkSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans the writes of the headless, per-pod and seed Services. */
final class ServiceSteps {
  private ServiceSteps() {}

  static List<WriteStep> of(ReconcileContext context) {
    Computation.HeadlessService headless =
        new Computation.HeadlessService(context.resource().withoutObservedState());
    List<WriteStep> steps = new ArrayList<>(context.apply(context.cache().get(headless)));
    steps.addAll(PodServices.of(context));
    steps.addAll(seedService(context));
    return steps;
  }

  /**
   * One ready pod is enough as a seed, and it is neither starting nor alone. After all pods have
   * restarted, however, the nodes can serve clients for a long time before any pod is ready. Pods
   * with a readiness gate are meant to receive no traffic until then.
   */
  private static boolean hasOnlyJoiningPods(ReconcileContext context) {
    List<ObservedPod> pods = context.observed().pods();
    return pods.stream().noneMatch(pod -> pod.ready() || pod.readiness().hasGate())
        && pods.stream().anyMatch(ObservedPod::isJoining);
  }

  private static List<WriteStep> seedService(ReconcileContext context) {
    Optional<NetworkSettings.SeedLoadBalancer> desired =
        context.spec().networking().seedLoadBalancer();
    if (desired.isPresent()) {
      return ClientServices.apply(
          context,
          ServiceManifests.seed(context.resource(), desired.get(), hasOnlyJoiningPods(context)));
    }
    String reason = "spec.seedsFinderServices.loadBalancer was removed";
    return context.delete(context.names().seedService(), reason);
  }
}
