package io.acko.domain.policy.preflight;

import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Quantity;
import io.acko.domain.manifest.AgentImage;
import io.acko.domain.manifest.DefaultSecurityContext;
import io.acko.domain.manifest.PreflightPodManifest;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.DesiredRevision;
import io.acko.domain.state.topology.PodFailures;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides whether a change goes ahead for the sake of a broken pod, although its {@link Preflight}
 * has no room or no result.
 *
 * <p>A broken pod alone is no reason. It may recover by itself, while its successor might not start
 * with the untested change. The change goes ahead only if the missing test cannot matter:
 *
 * <ul>
 *   <li>The test would run nothing new, as for a higher memory limit or another node selector.
 *       {@link SchedulingCheck} judges such a change.
 *   <li>The StatefulSet's pod template cannot start a pod either, as with a misspelled image.
 * </ul>
 *
 * @param test the full-size preflight pod of the rack
 */
record UntestedRepair(ObservedCluster observed, Rack rack, Manifest test) {

  /** Returns why the change need not wait for the preflight; empty if it must wait. */
  Optional<String> reason() {
    if (KeptTemplate.wouldLoseWorkingTemplate(observed, rack)) {
      return Optional.empty();
    }
    List<ObservedPod> broken =
        observed.pods().stream()
            .filter(pod -> !pod.isServerReady() && !pod.terminating())
            .filter(pod -> pod.problem().isPresent() || pod.isRestartingAgain())
            .toList();
    return broken.stream()
        .filter(this::cannotStartWithItsTemplate)
        .findFirst()
        .map(pod -> pod.name() + " cannot start with the earlier spec")
        .or(
            () ->
                broken.stream()
                    .findFirst()
                    .filter(_ -> testsNothingNew())
                    .map(
                        pod ->
                            pod.name()
                                + " is broken, the change keeps the images and the configuration"));
  }

  private boolean cannotStartWithItsTemplate(ObservedPod pod) {
    Optional<RackStatefulSet> set = RackTopology.of(observed).forPod(pod.name());
    if (set.isEmpty() || DesiredRevision.of(set.get().object()).restartReason(pod).isPresent()) {
      return false;
    }
    // A new rack that cannot start is no reason to give an untested change to the racks that work.
    return (!hasServed(observed, pod)
            && Preflight.untestedRacks(observed).stream().noneMatch(this::hasWorkingTemplate))
        || lacksImageThatIsReplaced(pod);
  }

  private boolean hasWorkingTemplate(Rack changed) {
    DesiredRevision template =
        DesiredRevision.of(RackTopology.of(observed).forRack(changed.id()).orElseThrow().object());
    return observed.pods().stream()
        .anyMatch(pod -> template.restartReason(pod).isEmpty() && hasServed(observed, pod));
  }

  /**
   * Returns whether a server is known to have served with the pod's revision. That includes a
   * rollout that an outage has interrupted.
   */
  static boolean hasServed(ObservedCluster observed, ObservedPod pod) {
    return PodFailures.hasRun(observed, pod)
        || observed.storedState().disruption().lastStable().stream()
            .flatMap(
                stable ->
                    observed.pods().stream().filter(one -> stable.pods().containsValue(one.uid())))
            .map(ObservedPod::revision)
            .anyMatch(
                member ->
                    member.configHash().equals(pod.revision().configHash())
                        && member.podSpecHash().equals(pod.revision().podSpecHash()));
  }

  private boolean lacksImageThatIsReplaced(ObservedPod pod) {
    return pod.containers()
        .problem()
        .filter(problem -> problem.reason() == FailureReason.IMAGE_PULL_FAILED)
        .map(PodProblem::container)
        .filter(
            name ->
                accepted()
                    .filter(before -> !image(before, name).equals(image(test, name)))
                    .isPresent())
        .isPresent();
  }

  private boolean testsNothingNew() {
    return accepted()
        .filter(before -> program(before).equals(program(test)))
        .filter(before -> keepsMemory(before, test))
        // Only the scheduler can judge a pod affinity.
        .filter(
            before ->
                constraints(before).podAffinity().containsAll(constraints(test).podAffinity()))
        .isPresent();
  }

  /** Returns the preflight pod of the spec that the rack's StatefulSet has. */
  private Optional<Manifest> accepted() {
    ClusterResource resource = observed.resource();
    return resource
        .status()
        .lastValidSpec()
        .map(resource::withSpec)
        .flatMap(
            earlier ->
                earlier
                    .spec()
                    .rack(rack.id())
                    .map(
                        one ->
                            PreflightPodManifest.of(
                                    earlier,
                                    one,
                                    DefaultSecurityContext.of(observed, rack),
                                    Map.of(),
                                    AgentImage.forNewTemplate(observed))
                                .fullSize()));
  }

  /** Returns what a preflight pod runs, without its resources and its placement. */
  private static List<Object> program(Manifest pod) {
    JsonObject rest = pod.body().map("spec");
    for (String field :
        List.of("initContainers", "containers", "nodeSelector", "affinity", "tolerations")) {
      rest = rest.without(field);
    }
    return List.of(
        rest,
        containers(pod).map(one -> one.without("resources")).toList(),
        pod.body().map("metadata").map("annotations").texts().entrySet().stream()
            .filter(entry -> entry.getKey().startsWith(ObjectNames.PREFLIGHT_FILE))
            .toList());
  }

  /** Returns whether no container gets a new or lower memory limit, at which it could be killed. */
  private static boolean keepsMemory(Manifest before, Manifest after) {
    List<Optional<String>> earlier = memoryLimits(before);
    List<Optional<String>> later = memoryLimits(after);
    return IntStream.range(0, later.size())
        .allMatch(
            i ->
                later.get(i).isEmpty()
                    || earlier
                        .get(i)
                        .filter(old -> !Quantity.isLarger(old, later.get(i).orElseThrow()))
                        .isPresent());
  }

  private static List<Optional<String>> memoryLimits(Manifest pod) {
    return containers(pod).map(one -> one.text("resources", "limits", "memory")).toList();
  }

  private static SchedulingConstraints constraints(Manifest pod) {
    return SchedulingConstraints.read(pod.body().map("spec"));
  }

  private static Optional<String> image(Manifest pod, String container) {
    return containers(pod)
        .filter(one -> one.has("name", container))
        .findFirst()
        .flatMap(one -> one.text("image"));
  }

  private static Stream<JsonObject> containers(Manifest pod) {
    return Stream.of("initContainers", "containers").flatMap(pod.body().map("spec")::objects);
  }
}
