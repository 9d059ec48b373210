package io.acko.domain.policy.preflight;

import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.manifest.SuccessorPod;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.observation.SuccessorFacts;
import io.acko.domain.observation.SuccessorQuery;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Before the operator stops a running server, checks that Kubernetes would admit and schedule the
 * pod's successor. The successor is the pod that the StatefulSet creates in its place.
 *
 * <p>A quota, an admission policy or a Kubernetes node can have changed since the pod was created.
 * The pod then keeps running, but Kubernetes would not start it again. A dry run of the real pod
 * checks admission, and {@link PodPlacement} checks scheduling.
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
   * empty if the decision restarts no running pod, or if its observation already has the answer.
   * The query runs twice for each restart: before it is recorded, and just before the pod is
   * deleted.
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
        .filter(next -> applies(observed, next.type()))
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
    return PodPlacement.addTo(
        query,
        observed,
        pods,
        pods.stream().map(pod -> template(statefulSet(observed, pod))).toList());
  }

  /**
   * Returns why a restart must wait because a successor might not start. The result is empty while
   * the observation lacks the answer to {@link #query}. That is safe, because the reconcile fetches
   * the answer and plans again before it restarts a pod.
   */
  public static Optional<WaitReason> obstacle(
      ObservedCluster observed, DisruptionRequest request, String description) {
    Optional<SuccessorFacts> facts = observed.kubernetes().successors();
    if (facts.isEmpty() || !applies(observed, request.type())) {
      return Optional.empty();
    }
    return request.pods().stream()
        .flatMap(
            pod -> obstacle(observed, facts.get(), pod, description + " is waiting: ").stream())
        .findFirst()
        .map(problem -> new WaitReason(problem, Optional.of(RECHECK)));
  }

  /**
   * Returns whether the answer to {@link #query} shows that the pod needs another Kubernetes node.
   * Such a pod must restart alone. The check looks at each pod separately, so it could count the
   * same free resources for two pods.
   */
  public static boolean mustMove(ObservedCluster observed, String pod) {
    return observed
        .kubernetes()
        .successors()
        .filter(
            facts ->
                placement(observed.withUnwatched(facts.placement()), pod)
                    .map(PodPlacement::canStay)
                    .is(false))
        .isPresent();
  }

  /**
   * Only restarts are checked. A repair replaces a pod that is already broken, and other
   * disruptions create no successor.
   */
  private static boolean applies(ObservedCluster observed, DisruptionType type) {
    return type instanceof DisruptionType.Restart && observed.resource().lifecycle().hasPreflight();
  }

  private static Optional<Problem> obstacle(
      ObservedCluster cluster, SuccessorFacts facts, String pod, String prefix) {
    ObservedCluster observed = cluster.withUnwatched(facts.placement());
    PodAdmission admission =
        facts.admissions().getOrDefault(pod, new PodAdmission.Unknown("it was not checked yet"));
    Reading<PodPlacement> placement = placement(observed, pod);
    return switch (admission) {
      case PodAdmission.Unknown(String why) -> Optional.of(unknown(prefix, pod, why));
      case PodAdmission.Refused(Failure failure) when !isOnlyCountedTwice(placement, failure) ->
          Optional.of(refused(prefix, pod, failure));
      case PodAdmission.Refused _, PodAdmission.Admitted _ ->
          switch (placement) {
            case Reading.Unknown<PodPlacement>(String why) ->
                Optional.of(unknown(prefix, pod, why));
            case Reading.Known<PodPlacement>(PodPlacement known) ->
                known.obstacle().map(why -> unschedulable(prefix, pod, why));
          };
    };
  }

  /**
   * Returns whether a quota's rejection of the dry run can be ignored. In the dry run, a quota
   * counts both the running pod and its successor, although they never exist together. The
   * rejection is ignored unless {@link QuotaCheck} refuses the successor even without the running
   * pod.
   */
  private static boolean isOnlyCountedTwice(Reading<PodPlacement> placement, Failure failure) {
    return failure.reason() == FailureReason.QUOTA_EXCEEDED
        && !placement.map(one -> QuotaCheck.admitsSuccessor(one, failure.message())).is(false);
  }

  private static Problem refused(String prefix, String pod, Failure failure) {
    return new Problem(
            Reason.SUCCESSOR_CANNOT_START,
            pod,
            prefix
                + "the API server would refuse to create "
                + pod
                + " again: "
                + failure.message())
        .withAction(failure.reason().advice() + LastResort.SKIP_PREFLIGHT.text());
  }

  private static Problem unschedulable(String prefix, String pod, String why) {
    return new Problem(
            Reason.SUCCESSOR_CANNOT_START,
            pod,
            prefix + pod + " could not be scheduled again: " + why)
        .withAction("provide such a Kubernetes node" + LastResort.SKIP_PREFLIGHT.text());
  }

  private static Problem unknown(String prefix, String pod, String why) {
    return new Problem(
        Reason.SUCCESSOR_UNKNOWN,
        pod,
        prefix + "it is unknown whether " + pod + " could start again: " + why);
  }

  /**
   * Returns why a pod cannot leave its blocked Kubernetes node; empty if it can.
   *
   * <p>If the pod's server is down anyway, or the user has switched the check off, only access to
   * the volumes is checked. That part is never skipped, because no autoscaler can add a Kubernetes
   * node that reaches a local volume.
   */
  public static Optional<String> moveObstacle(ObservedCluster observed, ObservedPod pod) {
    boolean checksAll =
        observed.resource().lifecycle().hasPreflight() && !pod.server().isKnownToBeDown();
    return switch (placement(observed, pod.name())) {
      case Reading.Unknown<PodPlacement>(String why) ->
          Optional.of("it is unknown where the pod could run: " + why);
      case Reading.Known<PodPlacement>(PodPlacement known) ->
          known
              .pinningVolume()
              .map(
                  pvc ->
                      pvc
                          + LastResort.offer(
                              "if another Aerospike node has a replica of each of its records, delete the PVC and then the pod",
                              LastResort.LOSES_ONLY_COPIES))
              .or(() -> checksAll ? known.obstacle() : Optional.empty());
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
    return SchedulingConstraints.read(set.object().body().map("spec").map("template").map("spec"));
  }

  private static RackStatefulSet statefulSet(ObservedCluster observed, String pod) {
    return RackTopology.of(observed).forPod(pod).orElseThrow();
  }
}
