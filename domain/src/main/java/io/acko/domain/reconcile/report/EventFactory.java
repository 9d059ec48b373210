package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.BreakerCloseCause;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.breaker.CircuitBreakerEvent;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonValue;
import io.acko.domain.manifest.PdbManifest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ResizeNote;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ClusterEvent.Severity;
import io.acko.domain.plan.StatefulSetMutations;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.policy.preflight.Preflight;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.state.topology.HibernationProgress;
import io.acko.domain.state.topology.RemovedMembers;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.HibernationState;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates the Kubernetes Events of a cluster. Uses the Go operator's event reasons where they
 * exist.
 */
public final class EventFactory {

  private EventFactory() {}

  /**
   * Creates the event for a circuit breaker transition.
   *
   * @param input identifies the spec, template and operator version; used in deduplication keys
   * @param lastFailure what has kept this reconcile from applying the spec
   */
  public static ClusterEvent of(
      CircuitBreakerEvent event,
      ClusterResource resource,
      String input,
      Optional<Failure> lastFailure) {
    return switch (event) {
      case CircuitBreakerEvent.Opened opened -> opened(opened, resource.key(), input, lastFailure);
      case CircuitBreakerEvent.Failed(var failure, int failures, var next) ->
          ClusterEvent.warning(
              "ReconcileError",
              failure.reason().text()
                  + " (failure "
                  + failures
                  + "): "
                  + failure.message()
                  + ". Next attempt at "
                  + next.truncatedTo(ChronoUnit.SECONDS)
                  + failure.advice().referral(),
              "failed/" + failure.reason() + "/" + input + "/" + hour(next));
      case CircuitBreakerEvent.HalfOpened(BreakerOpenCause cause, int openings) ->
          ClusterEvent.normal(
              "CircuitBreakerHalfOpen",
              "Running one trial reconcile after "
                  + cause.text()
                  + "; further trials emit no event",
              "trial/" + openings);
      case CircuitBreakerEvent.Reset(var cause, int openings) ->
          ClusterEvent.normal(
              "CircuitBreakerReset", cause.text() + ": " + describe(cause), "closed/" + openings);
      case CircuitBreakerEvent.Recovered(int failures) ->
          ClusterEvent.normal(
              "ReconcileRecovered",
              "Reconcile succeeded after " + failures + " failures",
              "recovered/" + failures + "/" + input);
    };
  }

  /**
   * Returns the hour for the deduplication key. Events expire after an hour, so a failure that
   * recurs later needs a new event.
   */
  private static long hour(Instant at) {
    return at.getEpochSecond() / Duration.ofHours(1).toSeconds();
  }

  private static String describe(BreakerCloseCause cause) {
    return switch (cause) {
      case INPUT_CHANGED -> "the spec, its template or the operator version changed; retrying";
      case FORCED -> "a reconcile was forced by annotation; retrying";
      case TRIAL_SUCCEEDED -> "the trial reconcile succeeded; automatic retries resume";
    };
  }

  private static ClusterEvent opened(
      CircuitBreakerEvent.Opened opened, ClusterKey key, String input, Optional<Failure> failure) {
    Advice advice =
        failure
            .filter(one -> one.reason() == opened.reason())
            .map(Failure::advice)
            .orElse(opened.reason().clusterAdvice());
    String message =
        RemediationHints.breakerOpen(opened.message(), opened.reason(), opened.nextTrial(), key)
            + advice.referral();
    String reason =
        switch (opened.cause()) {
          case PERMANENT_ERROR -> BreakerOpenCause.PERMANENT_ERROR.text();
          case CONSECUTIVE_FAILURES -> "CircuitBreakerActive";
        };
    // A pod takes some time to fail again, so a retry may close and reopen the breaker. For a pod
    // failure, the deduplication key therefore uses the reason, so that each retry does not create
    // a new event.
    String state =
        opened.reason().concernsPod()
            ? opened.reason() + "/" + input
            : String.valueOf(opened.openCount());
    return ClusterEvent.warning(reason, message, "opened/" + state);
  }

  /** Creates the event for a completed step. Most steps have none. */
  public static Optional<ClusterEvent> of(
      WriteStep step, ResourceVersion version, ObservedCluster observed) {
    return switch (step) {
      case WriteStep.Apply apply -> applied(apply, version, observed);
      case WriteStep.RestartPod(String pod, var seen, String why, var method)
          when method == WriteStep.RemovalMethod.FORCE ->
          Optional.of(
              ClusterEvent.warning(
                  "LostPodReplaced",
                  pod + " was force-deleted and is created again: " + why,
                  "lost/" + seen.uid().text()));
      case WriteStep.RestartPod(String pod, var _, String why, var _) ->
          Optional.of(
              ClusterEvent.normal(
                  "PodColdRestarted", pod + ": " + why, "restart/" + version.text()));
      case WriteStep.Scale(ObjectRef set, int from, int replicas, var _, String why) ->
          Optional.of(
              ClusterEvent.normal(
                  "RackScaled",
                  set.name()
                      + " from "
                      + from
                      + " to "
                      + replicas
                      + " replicas: "
                      + why
                      + restoration(set, observed),
                  "applied/" + set + "/" + version.text()));
      case WriteStep.Delete(ObjectRef target, var seen, String why) ->
          step.removesPod()
              ? Optional.of(
                  ClusterEvent.normal(
                      "PodColdRestarted",
                      target.name() + ": " + why,
                      "restart/" + seen.uid().text()))
              : Optional.empty();
      case WriteStep.RecordSettings record when !record.avoidsRestart() -> Optional.empty();
      case WriteStep.RecordSettings(String pod, _, _, _, var seen) ->
          Optional.of(
              ClusterEvent.normal(
                  "DynamicConfigApplied",
                  pod + " applied the configuration change without a restart",
                  "live/" + seen.uid().text() + "/" + seen.version().text()));
      case WriteStep.SetReadinessGate gate -> Optional.of(readinessGate(gate));
      case WriteStep.MergeMetadata merge -> resized(merge, observed);
      case WriteStep.Annotate _,
          WriteStep.PatchMetadata _,
          WriteStep.ResizePod _,
          WriteStep.SendInfoCommands _ ->
          Optional.empty();
    };
  }

  /** Reports each pod without which the cluster has resumed from hibernation. */
  public static List<ClusterEvent> resumedWithoutPods(
      ObservedCluster observed, ClusterStatus after) {
    Optional<HibernationState> hibernation = observed.storedState().hibernation();
    if (hibernation.isEmpty() || after.operatorState().hibernation().isPresent()) {
      return List.of();
    }
    return HibernationProgress.awaited(observed, hibernation.get()).stream()
        .map(
            pod ->
                ClusterEvent.warning(
                    "ResumedWithMissingPod",
                    pod + " is not ready; the cluster resumes without it",
                    "woken/" + pod + "/" + hibernation.get().startTime()))
        .toList();
  }

  /**
   * Creates a warning if the step writes a change to a StatefulSet although the preflight was
   * skipped. The preflight tests a change in a separate pod before the rollout.
   */
  public static Optional<ClusterEvent> preflightSkipped(
      WriteStep step, ObservedCluster observed, ComputationCache cache) {
    if (!(step instanceof WriteStep.Apply) || step.target().kind() != ObjectKind.STATEFUL_SET) {
      return Optional.empty();
    }
    return Preflight.skipReason(observed, cache)
        .map(
            why ->
                ClusterEvent.warning(
                    "PreflightSkipped",
                    "The change is applied without a preflight; the rolling restart stops if its first pod does not become ready. "
                        + why,
                    "preflight/" + observed.resource().generation()));
  }

  /** The operator removes the note of a resize once the kubelet has confirmed that resize. */
  private static Optional<ClusterEvent> resized(
      WriteStep.MergeMetadata step, ObservedCluster observed) {
    WritePrecondition seen = step.precondition();
    return observed
        .pod(step.target().name())
        .filter(pod -> pod.size().note().isPresent())
        .filter(
            _ -> step.metadata().map("annotations").entries().containsKey(ResizeNote.ANNOTATION))
        .map(
            pod ->
                ClusterEvent.normal(
                    "PodResized",
                    pod.name() + " has the CPU and memory of the spec, without a restart",
                    "resized/" + seen.uid().text() + "/" + seen.version().text()));
  }

  private static ClusterEvent readinessGate(WriteStep.SetReadinessGate gate) {
    String dedupKey = "gate/" + gate.uid().text() + "/" + gate.at();
    return gate.satisfied()
        ? ClusterEvent.normal(
            "ReadinessGateSatisfied",
            gate.pod() + " has joined the cluster; its readiness gate is satisfied",
            dedupKey)
        : ClusterEvent.warning(
            "ReadinessGateBlocking",
            gate.pod() + " no longer satisfies its readiness gate: " + gate.message(),
            dedupKey);
  }

  /** Creates the events for the transition from the resource's current status to the new one. */
  public static List<ClusterEvent> of(ClusterResource resource, ClusterStatus after) {
    List<ClusterEvent> events = new ArrayList<>(OperationEvents.of(resource, after));
    TemplateEvents.of(resource, after).forEach(events::add);
    ClusterStatus before = resource.status();
    events.addAll(RolloutEvents.of(before, after));
    events.addAll(new ProblemEvents(before, after).events());
    becameTrue(before, after, ConditionType.RECONCILIATION_PAUSED)
        .ifPresent(
            paused ->
                events.add(
                    transition(Severity.NORMAL, "ReconciliationPaused", paused.message(), before)));
    // The statuses are swapped here, to find a pause that has ended.
    becameTrue(after, before, ConditionType.RECONCILIATION_PAUSED)
        .ifPresent(
            paused ->
                events.add(
                    ClusterEvent.normal(
                        "ReconciliationResumed",
                        "Reconciliation resumed",
                        "resumed/" + paused.lastTransitionTime())));

    becameTrue(before, after, ConditionType.BOOTSTRAPPED)
        .ifPresent(
            ended ->
                events.add(ClusterEvent.normal("Bootstrapped", ended.message(), "bootstrapped")));
    // Ignored access control does not harm the cluster. It still gets a Warning, because users may
    // believe that their data is protected.
    after
        .problem(Category.ACCESS_CONTROL)
        .filter(_ -> before.problem(Category.ACCESS_CONTROL).isEmpty())
        .map(
            ignored ->
                transition(
                    Severity.WARNING,
                    ignored.reason().text(),
                    Problem.describe(List.of(ignored)),
                    before))
        .ifPresent(events::add);
    return events;
  }

  /** Returns the condition if it is true in {@code to} but not in {@code from}. */
  private static Optional<Condition> becameTrue(
      ClusterStatus from, ClusterStatus to, ConditionType type) {
    return to.trueCondition(type).filter(_ -> from.trueCondition(type).isEmpty());
  }

  /** Creates an event that is deduplicated until the next status write. */
  static ClusterEvent transition(
      Severity severity, String reason, String message, ClusterStatus before) {
    return new ClusterEvent(severity, reason, message, reason + "/" + lastStatusWrite(before));
  }

  /**
   * Returns the time of the previous status write, for deduplication keys. If a status write fails,
   * the next reconcile gets the same key and emits no duplicate. The transition time of a new
   * condition is not suitable for the key, because it differs in each attempt.
   */
  static String lastStatusWrite(ClusterStatus before) {
    return before.lastReconcileTime().map(Instant::toString).orElse("never");
  }

  /** Explains a change of the replica count that undoes a scale-down from outside. */
  private static String restoration(ObjectRef set, ObservedCluster observed) {
    return RemovedMembers.of(observed).stream()
            .filter(one -> observed.names().statefulSet(one.rack()).equals(set))
            .anyMatch(one -> !one.scaledDownFromOutside(observed).isEmpty())
        ? "; something other than the operator had scaled it down"
        : "";
  }

  /** Describes the effect of a PDB update on node drains. */
  private static String evictions(WriteStep.Apply apply) {
    if (apply.target().kind() != ObjectKind.POD_DISRUPTION_BUDGET) {
      return "";
    }
    return PdbManifest.blocksEvictions(apply.manifest())
        ? " blocks evictions until they are safe"
        : " allows evictions";
  }

  /**
   * Returns whether a ConfigMap is written because {@code aerospikeConfig} has changed. Most writes
   * only update what the operator maintains itself, such as the seeds and the list of members.
   */
  private static boolean changesServerConfig(WriteStep.Apply apply, ObservedCluster observed) {
    Optional<String> before =
        observed
            .object(apply.target())
            .flatMap(stored -> ConfigHash.sealedIn(stored.body().map("data")));
    return before.isPresent()
        && !before.equals(ConfigHash.sealedIn(apply.manifest().body().map("data")));
  }

  private static Optional<ClusterEvent> applied(
      WriteStep.Apply apply, ResourceVersion version, ObservedCluster observed) {
    ObjectRef ref = apply.target();
    boolean created = apply.expected().isEmpty();
    if (created && ref.kind() != ObjectKind.STATEFUL_SET) {
      return Optional.empty();
    }
    if (ref.kind() == ObjectKind.CONFIG_MAP && !changesServerConfig(apply, observed)) {
      return Optional.empty();
    }
    String verb = created ? "Created" : "Updated";
    Optional<Integer> before =
        observed
            .object(ref)
            .flatMap(object -> object.body().at("spec", "replicas"))
            .flatMap(JsonValue::asInteger);
    Optional<Integer> after =
        apply.manifest().body().at("spec", "replicas").flatMap(JsonValue::asInteger);
    String replicas = after.map(count -> " with " + count + " replicas").orElse("");
    boolean scaled = before.isPresent() && !before.equals(after);
    // An object that another controller keeps reverting produces only one event.
    String dedupKey =
        created || scaled
            ? version.text()
            : observed.resource().generation() + "/" + apply.manifest().digest();
    List<String> changed =
        observed
            .object(ref)
            .map(stored -> StatefulSetMutations.changedFields(apply.manifest(), stored))
            .orElse(List.of());
    if (!scaled && !changed.isEmpty()) {
      return Optional.of(
          ClusterEvent.normal(
              "StatefulSetModified",
              ref.name()
                  + " differs from the desired state in "
                  + String.join(", ", changed.stream().limit(5).toList())
                  + ". The operator reverts manual changes and keeps those of mutating admission",
              "modified/" + ref + "/" + dedupKey));
    }
    return Optional.of(
        ClusterEvent.normal(
            scaled
                ? "RackScaled"
                : (ref.kind() == ObjectKind.POD_DISRUPTION_BUDGET ? "PDB" : ref.kind().kind())
                    + verb,
            scaled
                ? ref.name()
                    + " from "
                    + before.get()
                    + " to "
                    + after.orElse(0)
                    + " replicas"
                    + restoration(ref, observed)
                : ref.name() + replicas + evictions(apply),
            "applied/" + ref + "/" + dedupKey));
  }
}
