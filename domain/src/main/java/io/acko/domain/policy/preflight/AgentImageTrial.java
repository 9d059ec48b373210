package io.acko.domain.policy.preflight;

import io.acko.domain.failure.Failure;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.manifest.AgentRuntime;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The test of the operator's image for an existing cluster; see {@link AgentImage}. Its pod is a
 * small preflight pod without the user's containers. The test holds up nothing, and a failure does
 * not count for the circuit breaker.
 *
 * @param sizes the test pod with rising resources, of which the first admitted one is created
 */
public record AgentImageTrial(ObservedCluster observed, String image, List<Manifest> sizes) {
  /** Describes a pod whose limit for ephemeral storage leaves no room for the agent. */
  public static final String NO_ROOM =
      "a LimitRange or a policy gives it less than %s of ephemeral-storage; set any limit for that in spec.podSpec.aerospikeContainer.resources"
          .formatted(AgentRuntime.LEAST_STORAGE_LIMIT);

  /** A pod that has failed is replaced at this age. The kubelet itself retries only a pull. */
  private static final Duration RETRY_AGE = Duration.ofMinutes(10);

  public AgentImageTrial {
    sizes = List.copyOf(sizes);
  }

  /** Returns the test that is due. */
  public static Optional<AgentImageTrial> of(ObservedCluster observed) {
    return dueImage(observed)
        .map(image -> new AgentImageTrial(observed, image, AgentImage.testPods(observed, image)));
  }

  static Optional<String> dueImage(ObservedCluster observed) {
    return AgentImage.untested(observed)
        .filter(_ -> !observed.spec().paused() && !observed.resource().deleting())
        .filter(_ -> isTimeForTest(observed));
  }

  /**
   * The test waits for a quiet cluster, because its pod could take the room of a database pod or of
   * a preflight. A cluster whose pods cannot pull their present image would never become quiet. One
   * without the agent only needs a machine for each pod, because its new pods lack protections.
   */
  private static boolean isTimeForTest(ObservedCluster observed) {
    ClusterResource resource = observed.resource();
    List<ObservedPod> pods = observed.pods();
    boolean isQuiet =
        resource.appliedSpec().equals(Optional.of(resource.spec()))
            && pods.size() >= Math.max(1, resource.spec().size())
            && pods.stream().allMatch(pod -> pod.ready() && !pod.terminating())
            && !RestartPreflight.isDue(observed);
    boolean hasAllPods =
        pods.size() >= Math.max(1, replicas(observed))
            && pods.stream().allMatch(pod -> pod.nodeName().isPresent() && !pod.terminating());
    return isQuiet
        || (hasAllPods && KeptTemplate.awaitsAgent(observed))
        || pods.stream().anyMatch(ObservedPod::lacksAgentImage);
  }

  private static int replicas(ObservedCluster observed) {
    return RackTopology.of(observed).statefulSets().stream()
        .mapToInt(RackStatefulSet::replicas)
        .sum();
  }

  /** Creates the test pod. */
  public static PolicyResult createPod(ReconcileContext context) {
    return PolicyResult.of(
        of(context.observed())
            .filter(trial -> trial.pod().isEmpty())
            .flatMap(AgentImageTrial::admitted)
            .stream()
            .<WriteStep>map(pod -> new WriteStep.Apply(pod, Optional.empty()))
            .toList());
  }

  /** Returns why the test cannot pass. */
  public Optional<String> obstacle() {
    if (pod().isPresent()) {
      return pod().get().containers().hasRoomForAgent()
          ? pod().get().problem()
          : Optional.of(NO_ROOM);
    }
    return rejection(sizes.getLast()).filter(_ -> admitted().isEmpty()).map(Failure::message);
  }

  List<String> podsToKeep(Instant now) {
    return pod().filter(pod -> !isDueForRetry(pod, now)).map(ObservedPod::name).stream().toList();
  }

  private static boolean isDueForRetry(ObservedPod pod, Instant now) {
    boolean isRetriedByKubernetes = pod.awaitsNode() || pod.lacksAgentImage();
    return !pod.ready()
        && !isRetriedByKubernetes
        && pod.creationTime().filter(time -> now.isAfter(time.plus(RETRY_AGE))).isPresent();
  }

  public Optional<ObservedPod> pod() {
    return sizes.stream()
        .flatMap(one -> observed.preflight().pod(one.ref().name()).stream())
        .findFirst();
  }

  private Optional<Manifest> admitted() {
    return sizes.stream().filter(one -> rejection(one).isEmpty()).findFirst();
  }

  private Optional<Failure> rejection(Manifest size) {
    return Optional.ofNullable(observed.preflight().rejections().get(size.ref().name()));
  }
}
