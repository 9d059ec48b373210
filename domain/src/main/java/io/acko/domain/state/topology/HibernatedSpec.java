package io.acko.domain.state.topology;

import io.acko.domain.json.JsonDiff;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.BootstrapState;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.HibernationState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Problem;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Postpones edits of a hibernated cluster until it has resumed (ADR 0042).
 *
 * <p>Hibernation stops all pods and keeps their PVCs. The cluster resumes with the spec with which
 * it stopped, apart from the edits that {@link ResumeSpec} allows. The spec with which it stopped
 * is {@code status.appliedSpec}, because hibernation starts only after every rollout has finished.
 * The StatefulSets have a copy in an annotation, in case the status is lost.
 */
public final class HibernatedSpec {
  /** A placeholder for the UIDs of the stopped pods, which matches no new pod. */
  private static final Uid GONE = new Uid("gone");

  /**
   * The maximum length of the copy of the spec. The API server limits the annotations of an object
   * to 256 KiB.
   */
  private static final int MAX_LENGTH = 200_000;

  private HibernatedSpec() {}

  /**
   * Returns the observation with the spec that the operator applies now. While the cluster is
   * hibernated or resuming, that spec lacks the postponed edits. Policies see only the returned
   * observation.
   */
  public static ObservedCluster inEffect(ObservedCluster stored, Instant now) {
    ObservedCluster observed = withRestoredStatus(stored, now);
    ClusterResource resource = observed.resource();
    Optional<JsonObject> stopped = observed.status().appliedSpec();
    if (!resource.hasStoppedForHibernation() || stopped.isEmpty() || resource.deleting()) {
      return observed;
    }
    JsonObject requested = resource.spec().document();
    JsonObject spec = ResumeSpec.of(stopped.get(), requested);
    ObservedCluster asStopped = observed.withResource(resource.withSpec(spec));
    // An edit that has fixed a failing pod stays in effect after the pod has started. Otherwise the
    // next start would fail again.
    JsonObject accepted = observed.status().lastValidSpec().orElseThrow();
    boolean hasCure = !ResumeSpec.withCures(spec, accepted).equals(spec);
    return hasCure || hasFailingPod(asStopped, now)
        ? observed.withResource(resource.withSpec(ResumeSpec.withCures(spec, requested)))
        : asStopped;
  }

  private static boolean hasFailingPod(ObservedCluster observed, Instant now) {
    // A container may exit with an error when its pod stops for the hibernation.
    boolean containerFails =
        observed.pods().stream()
            .filter(pod -> !pod.terminating())
            .flatMap(pod -> pod.containers().problem().stream())
            .anyMatch(problem -> !problem.container().isEmpty());
    return containerFails
        || new PendingPods(observed).problems(now).stream().anyMatch(Problem::needsPerson);
  }

  /** Returns the text that names the edits that wait for the resume, or the empty string. */
  public static String describeWaitingEdits(ClusterResource inEffect) {
    List<String> fields =
        JsonDiff.between(inEffect.spec().document(), inEffect.asRequested().spec().document());
    return fields.isEmpty()
        ? ""
        : "edits that wait until the cluster has resumed: spec." + String.join(", spec.", fields);
  }

  /** Returns the spec that the pods run when hibernation starts. */
  public static JsonObject running(ClusterSpec spec) {
    JsonObject lifecycle = spec.document().map("lifecycle").without("hibernated");
    return lifecycle.isEmpty()
        ? spec.document().without("lifecycle")
        : spec.document().with("lifecycle", lifecycle);
  }

  /**
   * Returns the StatefulSet annotation with the copy of the spec. It is present from just before
   * the first pod stops until the last pod is back.
   */
  public static JsonObject annotations(ObservedCluster observed, PersistedOperatorState state) {
    Optional<String> copy =
        toCopy(observed, state).map(JsonPrinter::print).filter(text -> text.length() <= MAX_LENGTH);
    return JsonObject.build().putText(ObjectNames.HIBERNATED_SPEC, copy).build();
  }

  private static Optional<JsonObject> toCopy(
      ObservedCluster observed, PersistedOperatorState state) {
    boolean requested = observed.resource().lifecycle().isHibernated();
    if (state.hibernation().isPresent()) {
      boolean isBack =
          !requested
              && HibernationProgress.missing(observed, state.hibernation().get()).isEmpty()
              && observed.pods().stream().noneMatch(ObservedPod::terminating);
      return isBack ? Optional.empty() : observed.status().appliedSpec();
    }
    // The copy is written only if the status has an applied spec. Otherwise the next reconcile
    // would conclude that the status was lost.
    boolean isAboutToStop =
        requested
            && observed.status().appliedSpec().isPresent()
            && observed.pods().stream().allMatch(ObservedPod::ready)
            && !HibernationProgress.awaitsRollout(observed, state);
    return isAboutToStop ? Optional.of(running(observed.spec())) : Optional.empty();
  }

  /**
   * Restores a lost status from the copy of the spec on the StatefulSets. Without the hibernation
   * state, the cluster would resume with the requested spec and its nodes would not wait for each
   * other. The first node would accept writes for records that it lacks.
   */
  private static ObservedCluster withRestoredStatus(ObservedCluster observed, Instant now) {
    ClusterStatus status = observed.status();
    if (observed.resource().hasStoppedForHibernation()) {
      return observed;
    }
    RackTopology topology = RackTopology.of(observed);
    Optional<JsonObject> copy = copyIn(topology);
    // If there are pods and an applied spec, the status was not lost. The copy then belongs to a
    // hibernation that is about to start or has just ended.
    if (copy.isEmpty() || (status.appliedSpec().isPresent() && !topology.pods().isEmpty())) {
      return observed;
    }
    HibernationState hibernation =
        stateOf(observed.spec().version(copy.get()), observed.names(), now);
    ClusterStatus.Builder restored =
        status.toBuilder()
            .appliedSpec(copy)
            .acceptedSpec(Optional.empty())
            .operatorState(status.operatorState().withHibernation(Optional.of(hibernation)));
    // The initial data restore (spec.bootstrap) may be unfinished. Record that too, because a
    // status with an applied spec and no such record means that the cluster ran without bootstrap.
    if (BootstrapState.of(observed).filter(state -> !state.hasEnded()).isPresent()) {
      restored.milestones(status.milestones().withUnfinishedBootstrap());
    }
    return observed.withResource(observed.resource().withStatus(restored.build()));
  }

  private static Optional<JsonObject> copyIn(RackTopology topology) {
    return topology.statefulSets().stream()
        .map(set -> set.object().body().map("metadata").map("annotations"))
        .flatMap(annotations -> annotations.text(ObjectNames.HIBERNATED_SPEC).stream())
        .flatMap(text -> JsonParser.parse(text).stream())
        .map(JsonValue::asMap)
        .filter(spec -> !spec.isEmpty())
        .findFirst();
  }

  private static HibernationState stateOf(ClusterSpec stopped, ObjectNames names, Instant now) {
    TreeMap<String, Integer> replicas = new TreeMap<>();
    TreeMap<String, Uid> memberPods = new TreeMap<>();
    for (int i = 0; i < stopped.racks().size(); i++) {
      int rack = stopped.racks().get(i).id();
      int size = stopped.rackSizes().get(i);
      replicas.put(names.statefulSet(rack).name(), size);
      for (int ordinal = 0; ordinal < size; ordinal++) {
        memberPods.put(names.pod(rack, ordinal), GONE);
      }
    }
    return new HibernationState(replicas, memberPods, now.truncatedTo(ChronoUnit.MILLIS));
  }
}
