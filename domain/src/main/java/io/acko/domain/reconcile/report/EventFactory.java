package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.CircuitBreakerEvent;
import io.acko.domain.breaker.CloseCause;
import io.acko.domain.breaker.OpenCause;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ClusterEvent.Severity;
import io.acko.domain.plan.Step;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Which happenings become events, with the peer's reasons where it has one. */
public final class EventFactory {
  private EventFactory() {}

  /** The notice of a breaker's transition. */
  public static ClusterEvent of(CircuitBreakerEvent event, ClusterResource resource, String input) {
    return switch (event) {
      case CircuitBreakerEvent.Opened opened -> opened(opened, resource.key());
      case CircuitBreakerEvent.Failed(var failure, int failures, var next) ->
          new ClusterEvent(
              Severity.WARNING,
              "ReconcileError",
              failure.reason().text()
                  + " (failure "
                  + failures
                  + "): "
                  + failure.message()
                  + ". Next attempt at "
                  + next.truncatedTo(ChronoUnit.SECONDS),
              "failed/" + failure.reason() + "/" + input + "/" + episode(next));
      case CircuitBreakerEvent.HalfOpened(OpenCause cause, int openings) ->
          new ClusterEvent(
              Severity.NORMAL,
              "CircuitBreakerHalfOpen",
              "one trial after " + cause.text(),
              "trial/" + openings);
      case CircuitBreakerEvent.Reset(var cause, int openings) ->
          new ClusterEvent(
              Severity.NORMAL,
              "CircuitBreakerReset",
              cause.text() + ": " + again(cause),
              "closed/" + openings);
      case CircuitBreakerEvent.Recovered(int failures) ->
          new ClusterEvent(
              Severity.NORMAL,
              "ReconcileRecovered",
              "succeeded after " + failures + " failures",
              "recovered/" + failures + "/" + input);
    };
  }

  /**
   * Events live for an hour: what fails again after that is news, although its words are the same,
   * while a crash right after telling leaves one event and not two.
   */
  private static long episode(Instant at) {
    return at.getEpochSecond() / Duration.ofHours(1).toSeconds();
  }

  private static String again(CloseCause cause) {
    return switch (cause) {
      case INPUT_CHANGED -> "the input changed, so it is tried again";
      case FORCED -> "it is tried again, because a trial was forced";
      case TRIAL_SUCCEEDED -> "the trial succeeded; automatic retries go on";
    };
  }

  private static ClusterEvent opened(CircuitBreakerEvent.Opened opened, ClusterKey key) {
    String message =
        RemediationHints.breakerOpen(opened.message(), opened.reason(), opened.nextTrial(), key);
    String reason =
        switch (opened.cause()) {
          case PERMANENT_ERROR -> OpenCause.PERMANENT_ERROR.text();
          case CONSECUTIVE_FAILURES -> "CircuitBreakerActive";
        };
    return new ClusterEvent(Severity.WARNING, reason, message, "opened/" + opened.openings());
  }

  /** The notice of a step that was done; most need none. */
  public static Optional<ClusterEvent> of(
      Step step, ResourceVersion version, ObservedCluster observed) {
    return switch (step) {
      case Step.Apply apply -> applied(apply, version, observed);
      case Step.RestartPod(String pod, var _, String why, var _) ->
          Optional.of(
              new ClusterEvent(
                  Severity.NORMAL,
                  "PodColdRestarted",
                  pod + ": " + why,
                  "restart/" + version.text()));
      case Step.Scale(ObjectRef set, int from, int replicas, var _, String why) ->
          Optional.of(
              new ClusterEvent(
                  Severity.NORMAL,
                  "RackScaled",
                  set.name() + " from " + from + " to " + replicas + " replicas: " + why,
                  "applied/" + set + "/" + version.text()));
      case Step.Delete(ObjectRef gone, var seen, String why) ->
          gone.kind() == ObjectKind.POD
              ? Optional.of(
                  new ClusterEvent(
                      Severity.NORMAL,
                      "PodColdRestarted",
                      gone.name() + ": " + why,
                      "restart/" + seen.uid().text()))
              : Optional.empty();
      case Step.RecordConfigHash(String pod, var _, var _, var seen) ->
          Optional.of(
              new ClusterEvent(
                  Severity.NORMAL,
                  "DynamicConfigApplied",
                  pod + " has the changed settings without a restart",
                  "live/" + seen.uid().text() + "/" + seen.version().text()));
      case Step.SetReadinessGate vouch -> Optional.of(told(vouch));
      case Step.Annotate annotate -> woken(annotate);
      case Step.PatchMetadata _, Step.SendInfoCommands _ -> Optional.empty();
    };
  }

  /** A pod without which a cluster woke: that it has other settings is written on it. */
  private static Optional<ClusterEvent> woken(Step.Annotate step) {
    return step.annotation().equals(ObjectNames.CHANGED_IN)
        ? Optional.of(
            new ClusterEvent(
                Severity.WARNING,
                "ResumedWithMissingPod",
                step.target().name() + " does not serve, and the cluster no longer waits for it",
                "woken/" + step.precondition().uid().text()))
        : Optional.empty();
  }

  private static ClusterEvent told(Step.SetReadinessGate vouch) {
    String once = "gate/" + vouch.uid().text() + "/" + vouch.at();
    return vouch.holds()
        ? new ClusterEvent(
            Severity.NORMAL,
            "ReadinessGateSatisfied",
            vouch.pod() + " is one of the cluster and may be called ready",
            once)
        : new ClusterEvent(
            Severity.WARNING,
            "ReadinessGateBlocking",
            vouch.pod() + " is not called ready any more: " + vouch.message(),
            once);
  }

  /** What a new status tells that the one before did not, and somebody should hear of. */
  public static List<ClusterEvent> of(ClusterResource resource, ClusterStatus after) {
    List<ClusterEvent> notices = new ArrayList<>(OperationEvents.of(resource, after));
    TemplateEvents.of(resource, after).forEach(notices::add);
    ClusterStatus before = resource.status();
    notices.addAll(RolloutEvents.of(before, after));
    becameTrue(before, after, ConditionType.RECONCILIATION_PAUSED)
        .ifPresent(
            paused ->
                notices.add(
                    transition(Severity.NORMAL, "ReconciliationPaused", paused.message(), before)));
    becameTrue(after, before, ConditionType.RECONCILIATION_PAUSED)
        .ifPresent(
            paused ->
                notices.add(
                    new ClusterEvent(
                        Severity.NORMAL,
                        "ReconciliationResumed",
                        "Reconciliation resumed",
                        "resumed/" + paused.since())));
    becameTrue(before, after, ConditionType.DISRUPTION_OVERDUE)
        .ifPresent(condition -> notices.add(overdue(condition, before)));
    becameTrue(before, after, ConditionType.DISRUPTION_HELD)
        .filter(condition -> condition.reason().equals("RestartFailed"))
        .ifPresent(condition -> notices.add(warning("RestartFailed", condition, before)));
    becameTrue(before, after, ConditionType.CONFIG_DEGRADED)
        .ifPresent(condition -> notices.add(warning("DynamicConfigDegraded", condition, before)));
    after
        .condition(ConditionType.ACL_SYNCED)
        .filter(
            condition ->
                !resource
                    .status()
                    .condition(condition.type())
                    .map(Condition::reason)
                    .equals(Optional.of(condition.reason())))
        .ifPresent(condition -> notices.add(warning(condition.reason(), condition, before)));
    after
        .ledger()
        .disruption()
        .scaleDownRollback()
        .filter(
            undone ->
                !resource
                    .status()
                    .ledger()
                    .disruption()
                    .scaleDownRollback()
                    .equals(Optional.of(undone)))
        .ifPresent(
            undone ->
                notices.add(
                    new ClusterEvent(
                        Severity.WARNING,
                        "ScaleDownRolledBack",
                        undone.statefulSet() + " gets its pod back: " + undone.missing(),
                        "undone/" + undone.generation() + "/" + undone.replicas())));
    return notices;
  }

  /** Returns the condition if it is true in {@code to} but not in {@code from}. */
  static Optional<Condition> becameTrue(ClusterStatus from, ClusterStatus to, ConditionType type) {
    return to.trueCondition(type).filter(_ -> from.trueCondition(type).isEmpty());
  }

  /** Told apart by when the wait began, which an old view and the true one agree on. */
  private static ClusterEvent overdue(Condition condition, ClusterStatus before) {
    return new ClusterEvent(
        Severity.WARNING,
        "DisruptionOverdue",
        condition.message(),
        "overdue/"
            + BlockedDisruption.since(before).map(Instant::toString).orElse(written(before)));
  }

  private static ClusterEvent warning(String reason, Condition condition, ClusterStatus before) {
    return transition(Severity.WARNING, reason, condition.message(), before);
  }

  /** Creates an event that is deduplicated until the next status write. */
  static ClusterEvent transition(
      Severity severity, String reason, String message, ClusterStatus before) {
    return new ClusterEvent(severity, reason, message, reason + "/" + written(before));
  }

  /**
   * When the status before was written, by which what a new one tells is told apart: it stays the
   * same until one is written that tells of it, whatever the user changes meanwhile, while a
   * condition's own time is that of each pass anew.
   */
  static String written(ClusterStatus before) {
    return before.lastReconcileTime().map(Instant::toString).orElse("never");
  }

  /** What a changed budget means to whoever drains a host. */
  private static String evictions(Step.Apply apply) {
    Optional<Integer> most =
        apply.manifest().body().at("spec", "maxUnavailable").flatMap(JsonValue::asInteger);
    if (apply.target().kind() != ObjectKind.POD_DISRUPTION_BUDGET) {
      return "";
    }
    return most.equals(Optional.of(0))
        ? " lets no pod be evicted until all servers are one cluster at rest"
        : " lets pods be evicted";
  }

  private static Optional<ClusterEvent> applied(
      Step.Apply apply, ResourceVersion version, ObservedCluster observed) {
    ObjectRef ref = apply.target();
    boolean created = apply.expected().isEmpty();
    if (created && ref.kind() != ObjectKind.STATEFUL_SET) {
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
    // Whoever changes an object back again and again is worth one event, not one a second.
    String once =
        created || scaled
            ? version.text()
            : observed.resource().generation() + "/" + apply.manifest().digest();
    return Optional.of(
        new ClusterEvent(
            Severity.NORMAL,
            scaled
                ? "RackScaled"
                : (ref.kind() == ObjectKind.POD_DISRUPTION_BUDGET ? "PDB" : ref.kind().kind())
                    + verb,
            scaled
                ? ref.name() + " from " + before.get() + " to " + after.orElse(0) + " replicas"
                : ref.name() + replicas + evictions(apply),
            "applied/" + ref + "/" + once));
  }
}
