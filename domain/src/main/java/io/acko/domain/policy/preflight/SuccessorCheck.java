package io.acko.domain.policy.preflight;

import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.OrderedPodCreation;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.manifest.SuccessorPod;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.KubernetesNodeAddresses;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.SuccessorFacts;
import io.acko.domain.observation.SuccessorQuery;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.AccessAddressResolver;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Before the operator stops a running server, or replaces a broken pod that may recover, checks
 * that the pod's successor could start. The successor is the pod that the StatefulSet creates in
 * its place.
 *
 * <p>A quota, an admission policy or a Kubernetes node can have changed since the pod was created.
 * The pod then keeps running, but Kubernetes would not start it again. The check follows the steps
 * of a new pod:
 *
 * <ol>
 *   <li>The StatefulSet creates the pod. With {@code OrderedReady}, the earlier pods must be Ready.
 *   <li>The API server admits the pod, which a dry run of the real pod shows.
 *   <li>The scheduler finds a Kubernetes node ({@link PodPlacement}), even if it schedules the
 *       cluster's Pending pods first ({@link CompetingPods}).
 *   <li>The kubelet finds the pod's Secrets and ConfigMaps ({@link RestartPreflight}).
 *   <li>The operator gives the pod its access addresses ({@link AccessAddressResolver}).
 * </ol>
 *
 * <p>The result can be wrong. An admission policy may treat the operator and the StatefulSet
 * controller differently, and an autoscaler adds a Kubernetes node only once a pod is Pending. For
 * that reason {@code spec.lifecycle.preflight: false} switches the check off.
 */
public final class SuccessorCheck {

  /** No watch event reports a change of a quota, a policy or a Kubernetes node. */
  private static final Duration RECHECK = Duration.ofSeconds(30);

  private SuccessorCheck() {}

  /**
   * Returns the query that checks whether the pods to restart could start again. The result is
   * empty if the decision replaces no pod that needs the check, or if its observation already has
   * the answer. The query runs twice for each restart: before it is recorded, and just before the
   * pod is deleted.
   */
  public static Optional<SuccessorQuery> query(ReconcileDecision decision) {
    ObservedCluster observed = decision.observed();
    if (observed.kubernetes().successors().isPresent()) {
      return Optional.empty();
    }
    boolean removesPod = decision.plan().steps().stream().anyMatch(WriteStep::removesPod);
    Optional<Disruption> stored = observed.storedState().journal().recorded();
    return decision
        .stateAlways()
        .journal()
        .recorded()
        .filter(next -> applies(observed, next.type(), next.pods().keySet()))
        .filter(next -> removesPod || stored.filter(next::isSameAs).isEmpty())
        .map(next -> query(observed, List.copyOf(next.pods().keySet())));
  }

  private static SuccessorQuery query(ObservedCluster observed, List<String> pods) {
    SortedMap<String, JsonObject> successors = new TreeMap<>();
    String namespace = observed.resource().key().namespace();
    for (String pod : pods) {
      successors.put(pod, SuccessorPod.of(statefulSet(observed, pod), pod, namespace));
    }
    return new SuccessorQuery(
        successors, withPlacementOf(pods, UnwatchedResourceQuery.NOTHING, observed));
  }

  /** Adds what {@link #moveObstacle} needs for the pods that are on blocked Kubernetes nodes. */
  public static UnwatchedResourceQuery addTo(
      UnwatchedResourceQuery query, ObservedCluster observed) {
    ClusterResource resource = observed.resource();
    if (resource.deleting() || resource.spec().paused()) {
      return query;
    }
    List<String> blocked =
        observed.pods().stream()
            .filter(pod -> pod.isOnAnyNodeOf(resource.spec().blockedNodes()))
            .map(ObservedPod::name)
            .filter(pod -> RackTopology.of(observed).forPod(pod).isPresent())
            .toList();
    return blocked.isEmpty() ? query : withPlacementOf(blocked, query, observed);
  }

  private static UnwatchedResourceQuery withPlacementOf(
      List<String> pods, UnwatchedResourceQuery query, ObservedCluster observed) {
    List<String> all =
        Stream.concat(pods.stream(), CompetingPods.pending(observed).stream()).toList();
    return PodPlacement.addTo(
        query,
        observed,
        all,
        all.stream().map(pod -> template(statefulSet(observed, pod))).toList());
  }

  /**
   * Returns why a restart must wait because a successor might not start. The result is empty while
   * the observation lacks the answer to {@link #query}. That is safe, because the reconcile fetches
   * the answer and plans again before it restarts a pod.
   */
  public static Optional<WaitReason> obstacle(
      ObservedCluster observed, DisruptionRequest request, String description, Instant now) {
    Optional<SuccessorFacts> facts = observed.kubernetes().successors();
    if (facts.isEmpty() || !applies(observed, request.type(), request.pods())) {
      return Optional.empty();
    }
    return request.pods().stream()
        .flatMap(pod -> obstacle(observed, facts.get(), pod, now).stream())
        .findFirst()
        .map(problem -> waitFor(problem, description));
  }

  static WaitReason waitFor(Problem obstacle, String description) {
    return WaitReason.of(description, obstacle, RECHECK);
  }

  /** Returns whether the answer to {@link #query} shows that a restart must wait. */
  public static boolean holdsUpRestart(ObservedCluster observed, Instant now) {
    return observed
        .kubernetes()
        .successors()
        .filter(
            facts ->
                facts.admissions().keySet().stream()
                    .anyMatch(pod -> obstacle(observed, facts, pod, now).isPresent()))
        .isPresent();
  }

  /**
   * Returns whether the answer to {@link #query} shows that the pod may need another Kubernetes
   * node. Such a pod must restart alone. The check looks at each pod separately, so it could count
   * the same free resources for two pods.
   */
  public static boolean mustMove(ObservedCluster observed, String pod) {
    return observed
        .kubernetes()
        .successors()
        .filter(
            facts ->
                placement(observed.withUnwatched(facts.placement()), pod)
                    .map(successor -> CompetingPods.of(successor).successor().canStay())
                    .is(false))
        .isPresent();
  }

  /** Returns whether the disruption is a restart, and the user has not switched the check off. */
  static boolean checksRestart(ObservedCluster observed, DisruptionType type) {
    return type instanceof DisruptionType.Restart && observed.resource().lifecycle().hasPreflight();
  }

  private static boolean applies(
      ObservedCluster observed, DisruptionType type, Collection<String> pods) {
    return checksRestart(observed, type)
        || (type instanceof DisruptionType.Repair
            && !type.replacesLostPod()
            && observed.resource().lifecycle().hasPreflight()
            && pods.stream()
                .flatMap(pod -> observed.pod(pod).stream())
                .anyMatch(pod -> mayRecover(observed, pod)));
  }

  /**
   * Returns whether a broken pod may serve again without a repair. It has a Kubernetes node, and
   * its revision has worked before. Any other broken pod has nothing to lose.
   */
  private static boolean mayRecover(ObservedCluster observed, ObservedPod pod) {
    return pod.nodeName().isPresent()
        && (pod.server() == ServerContainerState.ENDED
            || pod.server() == ServerContainerState.RUNNING)
        && UntestedRepair.hasServed(observed, pod);
  }

  private static Optional<Problem> obstacle(
      ObservedCluster observed, SuccessorFacts facts, String pod, Instant now) {
    Reading<PodPlacement> placement = placement(observed.withUnwatched(facts.placement()), pod);
    // A repair waits only if the successor itself is refused or has no Kubernetes node. The other
    // obstacles depend on other pods, which may be waiting for this repair.
    boolean isRepair = observed.pod(pod).filter(one -> mayRecover(observed, one)).isPresent();
    return creationObstacle(observed, pod)
        .filter(_ -> !isRepair)
        .or(() -> admissionObstacle(observed, facts, placement, pod))
        .or(
            () ->
                switch (placement) {
                  case Reading.Unknown<PodPlacement>(String why) -> Optional.of(unknown(pod, why));
                  case Reading.Known<PodPlacement>(PodPlacement known) when isRepair ->
                      schedulingObstacle(known);
                  case Reading.Known<PodPlacement>(PodPlacement known) ->
                      schedulingObstacle(known)
                          .or(() -> competitionObstacle(known))
                          .or(() -> addressObstacle(observed, known, now));
                });
  }

  private static Optional<Problem> creationObstacle(ObservedCluster observed, String pod) {
    return OrderedPodCreation.awaitedPod(observed, statefulSet(observed, pod), pod)
        .map(
            earlier ->
                cannotStart(
                    pod,
                    "with OrderedReady, %s is created again only when %s is Ready"
                        .formatted(pod, earlier.name()),
                    PendingPods.remedy(earlier)));
  }

  private static Optional<Problem> admissionObstacle(
      ObservedCluster observed, SuccessorFacts facts, Reading<PodPlacement> placement, String pod) {
    PodAdmission admission =
        facts.admissions().getOrDefault(pod, new PodAdmission.Unknown("it was not checked yet"));
    return switch (admission) {
      case PodAdmission.Admitted _ -> Optional.empty();
      case PodAdmission.Unknown(String why) -> Optional.of(unknown(pod, why));
      case PodAdmission.Refused(Failure failure) ->
          isOnlyCountedTwice(observed, placement, failure)
              ? Optional.empty()
              : Optional.of(
                  cannotStart(
                      pod,
                      "the API server would refuse to create %s again: %s"
                          .formatted(pod, failure.message()),
                      failure.reason().advice()));
    };
  }

  /**
   * Returns whether a quota's rejection of the dry run can be ignored. In the dry run, a quota
   * counts both the running pod and its successor, although they never exist together. The
   * rejection is ignored, with two exceptions: {@link QuotaCheck} refuses the successor even
   * without the running pod, or a missing pod could take the quota that the running pod frees.
   */
  private static boolean isOnlyCountedTwice(
      ObservedCluster observed, Reading<PodPlacement> placement, Failure failure) {
    return failure.reason() == FailureReason.QUOTA_EXCEEDED
        && !placement.map(one -> QuotaCheck.admitsSuccessor(one, failure.message())).is(false)
        && RackTopology.of(observed).pods().stream()
            .noneMatch(other -> CompetingPods.isAboutToBeCreated(observed, other));
  }

  private static Optional<Problem> schedulingObstacle(PodPlacement successor) {
    String pod = successor.pod();
    return successor
        .obstacle()
        .map(
            why ->
                cannotStart(
                    pod,
                    pod + " could not be scheduled again: " + why,
                    "provide such a Kubernetes node"));
  }

  private static Optional<Problem> competitionObstacle(PodPlacement successor) {
    String pod = successor.pod();
    CompetingPods competing = CompetingPods.of(successor);
    if (!competing.leaveNoNode()) {
      return Optional.empty();
    }
    String names = String.join(", ", competing.pods());
    int count = competing.pods().size();
    return Optional.of(
        cannotStart(
            pod,
            "%s might not be scheduled again, because a Pending pod (%s) could take its Kubernetes node"
                .formatted(pod, names),
            "add %d Kubernetes %s for %s".formatted(count, count == 1 ? "node" : "nodes", names)));
  }

  /**
   * The scheduler knows nothing about access addresses, and does not prefer the node that the pod
   * has left. The addresses must therefore be known for every Kubernetes node that suits the pod.
   */
  private static Optional<Problem> addressObstacle(
      ObservedCluster observed, PodPlacement successor, Instant now) {
    String name = successor.pod();
    ObservedPod pod = observed.pod(name).orElseThrow();
    AccessAddressResolver resolver = new AccessAddressResolver(observed);
    for (JsonObject node : successor.possibleNodes()) {
      Reading<KubernetesNodeAddresses> host = addressesOf(observed, PodPlacement.name(node));
      if (resolver.of(pod, host) instanceof Reading.Unknown<String>(String why)) {
        // A failed read of the Kubernetes node does not show that the node lacks an address.
        boolean isUnread = host.unknownReason().equals(Optional.of(why));
        return Optional.of(
            isUnread || hasNewService(observed, name, now)
                ? unknown(name, "it has no access address, because " + why)
                : cannotStart(
                    name,
                    name + " would not start again without its access address: " + why,
                    "provide that address, or set an access type in spec.aerospikeNetworkPolicy that does not need it"));
      }
    }
    return Optional.empty();
  }

  private static Reading<KubernetesNodeAddresses> addressesOf(
      ObservedCluster observed, String node) {
    return observed
        .unwatched()
        .nodeAddresses()
        .flatMap(
            all ->
                Reading.of(
                    all.stream().filter(one -> one.host().equals(node)).findFirst(),
                    "Kubernetes node " + node + " was not read yet"));
  }

  /** A load balancer needs some time to get its address, so a short wait raises no alarm. */
  private static boolean hasNewService(ObservedCluster observed, String pod, Instant now) {
    return observed
        .object(ObjectNames.podService(pod))
        .flatMap(ObservedObject::creationTime)
        .filter(created -> now.isBefore(created.plus(PendingPods.NORMAL_WAIT)))
        .isPresent();
  }

  static Problem cannotStart(String pod, String message, String action) {
    return new Problem(
        Reason.SUCCESSOR_CANNOT_START,
        pod,
        message,
        Advice.of(action).or(LastResort.SKIP_PREFLIGHT));
  }

  private static Problem unknown(String pod, String why) {
    return new Problem(
        Reason.SUCCESSOR_UNKNOWN,
        pod,
        "it is unknown whether " + pod + " could start again: " + why);
  }

  /**
   * Returns why a pod cannot leave its blocked Kubernetes node; empty if it can.
   *
   * <p>If the pod's server is down anyway, or the user has switched the check off, only access to
   * the volumes is checked. That part is never skipped, because no autoscaler can add a Kubernetes
   * node that reaches a local volume.
   */
  public static Optional<Obstacle> moveObstacle(ObservedCluster observed, ObservedPod pod) {
    boolean checksAll =
        observed.resource().lifecycle().hasPreflight() && !pod.server().isKnownToBeDown();
    return switch (placement(observed, pod.name())) {
      case Reading.Unknown<PodPlacement>(String why) ->
          Optional.of(Obstacle.of("it is unknown where the pod could run: " + why));
      case Reading.Known<PodPlacement>(PodPlacement known) ->
          known
              .pinningVolume()
              .map(
                  pvc ->
                      Obstacle.of(
                          pvc,
                          new LastResort(
                              "if another Aerospike node has a replica of each of its records, delete the PVC and then the pod",
                              LastResort.LOSES_ONLY_COPIES)))
              .or(() -> checksAll ? known.obstacle().map(Obstacle::of) : Optional.empty());
    };
  }

  private static Reading<PodPlacement> placement(ObservedCluster observed, String pod) {
    RackStatefulSet set = statefulSet(observed, pod);
    return observed
        .unwatched()
        .scheduling()
        .orElse(new Reading.Unknown<>("the Kubernetes nodes were not read"))
        .map(facts -> PodPlacement.ofSuccessor(observed, facts, set, pod));
  }

  static SchedulingConstraints template(RackStatefulSet set) {
    return SchedulingConstraints.read(podSpec(set));
  }

  static JsonObject podSpec(RackStatefulSet set) {
    return set.object().body().map("spec").map("template").map("spec");
  }

  private static RackStatefulSet statefulSet(ObservedCluster observed, String pod) {
    return RackTopology.of(observed).forPod(pod).orElseThrow();
  }
}
