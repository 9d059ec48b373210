package io.acko.domain.policy.resources;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.manifest.ServiceManifests;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.NetworkSettings;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RemovedRacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Plans the writes of the headless, per-pod and seed Services. */
final class ServiceSteps {
  private ServiceSteps() {}

  static List<WriteStep> of(ReconcileContext context) {
    Computation.HeadlessService headless =
        new Computation.HeadlessService(context.resource().withoutObservedState());
    List<WriteStep> steps = new ArrayList<>(context.apply(context.cache().get(headless)));
    steps.addAll(podServices(context));
    steps.addAll(seedService(context));
    return steps;
  }

  /**
   * Returns whether the seed Service must include unready pods. Normally it uses only ready pods,
   * because a client needs just one to discover the cluster. After all pods have restarted,
   * however, the servers can serve for a long time before any pod is ready. The result is false if
   * a pod has a readiness gate, because such a pod must get no traffic until it is ready.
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
      return applyClientService(
          context,
          ServiceManifests.seed(context.resource(), desired.get(), hasOnlyJoiningPods(context)));
    }
    String reason = "spec.seedsFinderServices.loadBalancer was removed";
    return context.delete(context.names().seedService(), reason);
  }

  /**
   * Manages one Service for each desired or existing pod.
   *
   * <p>The Service is created before its pod, so that its address is known when the server starts.
   * It is deleted after the pod is scaled down.
   */
  private static List<WriteStep> podServices(ReconcileContext context) {
    Optional<NetworkSettings.PodService> desired = context.spec().networking().podService();
    SortedMap<String, Integer> ports = desired.isPresent() ? ports(context) : new TreeMap<>();
    List<WriteStep> steps = new ArrayList<>();
    desired.ifPresent(
        how ->
            ports.forEach(
                (pod, port) ->
                    steps.addAll(
                        applyClientService(
                            context,
                            ServiceManifests.forPod(context.resource(), how, pod, port)))));
    context
        .observed()
        .objects(ObjectKind.SERVICE)
        .filter(
            object ->
                podOf(object)
                    .filter(pod -> !ports.containsKey(pod) && !startsWithEarlierSpec(context, pod))
                    .isPresent())
        .forEach(
            object ->
                steps.addAll(
                    context.delete(
                        object.ref(),
                        desired.isPresent()
                            ? "its pod was scaled down"
                            : "spec.podService was removed")));
    return steps;
  }

  /**
   * Returns whether the pod is starting from an earlier spec that had per-pod Services. Its Service
   * is kept, because the pod may wait for it and {@link PodDependenciesPolicy} would recreate it.
   */
  private static boolean startsWithEarlierSpec(ReconcileContext context, String pod) {
    return context.observed().pod(pod).filter(PodDependenciesPolicy::isStarting).isPresent()
        && context
            .topology()
            .forPod(pod)
            .flatMap(context::withSpecOf)
            .flatMap(deployed -> deployed.spec().networking().podService())
            .isPresent();
  }

  /**
   * Returns the pod that a Service belongs to. It uses the label and not the name, because one
   * cluster's name may be a prefix of another's.
   */
  private static Optional<String> podOf(ObservedObject service) {
    return service.label(ObjectNames.POD_SERVICE_LABEL);
  }

  /** Returns the client port of each pod. */
  private static SortedMap<String, Integer> ports(ReconcileContext context) {
    ClusterSpec spec = context.spec();
    TreeMap<Integer, Integer> byRack = new TreeMap<>();
    List<Rack> racks = RemovedRacks.withDesired(context.observed());
    racks.forEach(rack -> byRack.put(rack.id(), ServerConfig.of(spec, rack).servicePort()));
    TreeMap<String, Integer> ports = new TreeMap<>();
    for (ObservedPod pod : context.observed().pods()) {
      ports.put(pod.name(), byRack.getOrDefault(pod.rack(), pod.network().servicePort()));
    }
    for (RackStatefulSet set : context.topology().statefulSets()) {
      Optional<Integer> port = Optional.ofNullable(byRack.get(set.id()));
      set.retainedPods().forEach(pod -> port.ifPresent(known -> ports.put(pod, known)));
    }
    List<Integer> replicas = ScaleUpCalculator.replicas(context.observed());
    for (int i = 0; i < spec.racks().size(); i++) {
      int rack = spec.racks().get(i).id();
      for (int ordinal = 0; ordinal < replicas.get(i); ordinal++) {
        ports.put(context.names().pod(rack, ordinal), byRack.getOrDefault(rack, 0));
      }
    }
    return ports;
  }

  /**
   * Applies a per-pod Service or the seed Service.
   *
   * <p>Allocated node ports are kept, because the operator does not own that field.
   */
  private static List<WriteStep> applyClientService(ReconcileContext context, Manifest desired) {
    return context.owned(desired.ref()).filter(ServiceSteps::isHeadless).isPresent()
        ? context.delete(desired.ref(), "it is headless and clusterIP is immutable")
        : context.apply(desired);
  }

  /** A headless Service cannot be given a cluster IP later, so it must be recreated. */
  private static boolean isHeadless(ObservedObject service) {
    return service.body().map("spec").has("clusterIP", "None");
  }
}
