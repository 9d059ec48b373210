package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.disruption.DisruptionProgress;
import io.acko.domain.disruption.EvictionChecks;
import io.acko.domain.disruption.RestartDowntime;
import io.acko.domain.disruption.SafetyCheck;
import io.acko.domain.disruption.SafetyContext;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BootstrapState;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.state.topology.PodFailures;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.DisruptionType;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the conditions of a cluster.
 *
 * <p>{@code Ready}, {@code Reconciling} and {@code Stalled} follow the kstatus conventions.
 * Conditions that only report a problem are absent while there is none.
 */
final class ConditionCalculator {
  private static final int MESSAGE_BYTES = 8192;

  private static final String HIBERNATED = "Hibernated";
  private static final String ACL_UNSUPPORTED =
      "spec.aerospikeAccessControl has no effect, because Community Edition has no users or roles."
          + " Remove it, and restrict access with spec.networkPolicyConfig.";

  /** Limits the size of the status. */
  private static final int MAX_WARNINGS = 10;

  private final StatusInput input;
  private final ClusterHealth health;
  private final PhaseCalculator phase;
  private final SortedMap<ConditionType, Condition> conditions = new TreeMap<>();

  private ConditionCalculator(StatusInput input, ClusterHealth health, PhaseCalculator phase) {
    this.input = input;
    this.health = health;
    this.phase = phase;
  }

  static SortedMap<ConditionType, Condition> of(
      StatusInput input,
      ClusterHealth health,
      MissingMembers missing,
      PhaseCalculator phase,
      Optional<JsonObject> appliedSpec) {
    ConditionCalculator calculator = new ConditionCalculator(input, health, phase);
    calculator.readiness();
    calculator.progress();
    calculator.bootstrap();
    calculator.specWarnings();
    calculator.dynamicConfig();
    calculator.migrations();
    calculator.pendingRevision();
    calculator.rollingRestart();
    calculator.podFailures();
    calculator.members(missing);
    calculator.dataAtRisk();
    calculator.capacity();
    calculator.disruptions(appliedSpec);
    calculator.accessControl();
    calculator.network();
    calculator.monitoring();
    calculator.protection();
    calculator.pause();
    calculator.breaker();
    return calculator.conditions;
  }

  private void readiness() {
    boolean hibernated = phase.phase() == ClusterPhase.HIBERNATED;
    String count =
        hibernated ? phase.reason() : health.ready() + "/" + health.desired() + " pods ready";
    boolean available = health.ready() > 0;
    put(
        ConditionType.AVAILABLE,
        Status.of(available),
        available ? "ClusterAvailable" : hibernated ? HIBERNATED : "NoPodReady",
        count);
    if (phase.phase() == ClusterPhase.COMPLETED && health.rejectsWrites()) {
      put(
          ConditionType.READY,
          Status.FALSE,
          ConditionType.STOP_WRITES.text(),
          count + "; " + phase.reason());
      return;
    }
    // A hibernated cluster is Ready too, because it matches its spec and tools wait for Ready.
    boolean ready =
        phase.phase() == ClusterPhase.COMPLETED
            || (hibernated && input.unfinishedBootstrap().isEmpty());
    put(
        ConditionType.READY,
        Status.of(ready),
        hibernated ? HIBERNATED : ready ? "AllPodsReady" : phase.phase().text(),
        ready || hibernated ? count : count + "; " + phase.reason());
  }

  private void progress() {
    boolean busy =
        switch (phase.phase()) {
          case COMPLETED, PAUSED, ERROR, BACKOFF_ACTIVE, HIBERNATED -> false;
          case IN_PROGRESS,
              SCALING_UP,
              SCALING_DOWN,
              WAITING_FOR_MIGRATION,
              ROLLING_RESTART,
              CONFIG_DEGRADED,
              DELETING ->
              true;
        };
    put(ConditionType.RECONCILING, Status.of(busy), phase.phase().text(), phase.reason());
    boolean applied = health.configPending().isEmpty() && health.ready() > 0;
    put(
        ConditionType.CONFIG_APPLIED,
        Status.of(applied),
        applied ? "ConfigApplied" : "ConfigPending",
        applied
            ? "All pods run the desired configuration"
            : "Pods without the desired configuration: "
                + (health.configPending().isEmpty()
                    ? "no pod is ready"
                    : String.join(", ", health.configPending())));
  }

  /** Present only while the spec has {@code bootstrap}. */
  private void bootstrap() {
    BootstrapState.of(input.inEffect())
        .ifPresent(
            state -> {
              Status ended = Status.of(state.hasEnded());
              put(ConditionType.BOOTSTRAPPED, ended, state.reason(), state.message());
              if (state.stage() == BootstrapState.Stage.FAILED) {
                put(ConditionType.STALLED, Status.TRUE, state.reason(), state.message());
              }
            });
  }

  /** Repeats the admission warnings, because the webhook may be disabled. */
  private void specWarnings() {
    List<ValidationFinding> all = input.warnings();
    if (all.isEmpty()) {
      return;
    }
    String shown =
        all.stream()
            .limit(MAX_WARNINGS)
            .map(ValidationFinding::text)
            .collect(Collectors.joining("; "));
    int more = all.size() - MAX_WARNINGS;
    put(
        ConditionType.SPEC_WARNINGS,
        Status.TRUE,
        "ValidationWarning",
        more > 0 ? shown + "; and " + more + " more" : shown);
  }

  private void dynamicConfig() {
    DynamicConfigFailure.of(input)
        .ifPresent(
            failure ->
                put(
                    ConditionType.DYNAMIC_CONFIG_DEGRADED,
                    Status.TRUE,
                    failure.reason(),
                    failure.message()));
  }

  private void migrations() {
    Optional<Long> left = health.migrations();
    Status complete = left.map(count -> Status.of(count == 0)).orElse(Status.UNKNOWN);
    put(
        ConditionType.MIGRATION_COMPLETE,
        complete,
        switch (complete) {
          case TRUE -> "MigrationComplete";
          case FALSE -> "MigrationInProgress";
          case UNKNOWN -> "MigrationStateUnknown";
        },
        switch (complete) {
          case TRUE -> "No partitions are migrating";
          case FALSE -> "Partitions are migrating";
          case UNKNOWN -> "Not all Aerospike nodes have responded";
        });
  }

  private void pendingRevision() {
    if (!health.revisionPending().isEmpty()) {
      put(
          ConditionType.REVISION_PENDING,
          Status.TRUE,
          "OperatorUpgraded",
          "Pods created by an older operator version or under other admission policies: "
              + String.join(", ", health.revisionPending())
              + ". They get the new pod template at their next restart; no action is needed.");
    }
  }

  /**
   * Lasts from the first pod restart until the cluster is stable after the last one. The phase can
   * change several times in between, so the start and end events are derived from this condition.
   */
  private void rollingRestart() {
    input
        .observed()
        .resource()
        .status()
        .trueCondition(ConditionType.RESTARTING)
        .map(Condition::message)
        .or(this::startedRestart)
        .map(message -> RefillEvents.withProgress(message, input.operatorState()))
        .filter(_ -> !isRestartFinished())
        .ifPresent(
            message ->
                put(
                    ConditionType.RESTARTING,
                    Status.TRUE,
                    ClusterPhase.ROLLING_RESTART.text(),
                    message));
  }

  /** A recorded restart can still be cancelled, so it counts only once a pod has been removed. */
  private Optional<String> startedRestart() {
    return Stream.of(input.operatorState(), input.observed().resource().status().operatorState())
        .flatMap(state -> state.journal().current().stream())
        .filter(
            current ->
                input.removedPod() || DisruptionProgress.hasStarted(current, input.observed()))
        .findFirst()
        .flatMap(
            current ->
                current.type() instanceof DisruptionType.Restart(var reason, var _)
                    ? Optional.of("Rolling restart started: " + reason.text() + downtime())
                    : Optional.empty());
  }

  private String downtime() {
    return RestartDowntime.describe(input.observed().resource(), input.operatorState().disruption())
        .map(text -> ". " + text)
        .orElse("");
  }

  /** Does not wait for ignored pods, which may never start. */
  private boolean isRestartFinished() {
    DisruptionState state = input.operatorState().disruption();
    Set<String> ignored = input.safety().ignored();
    return state.journal().current().isEmpty()
        && state.lostNodes().isEmpty()
        && ignored.containsAll(health.outdated())
        && health.unobservedStatefulSet().isEmpty()
        && health.ready() + ignored.size() >= health.desired()
        && !PhaseCalculator.isOperating(input.operatorState());
  }

  private void podFailures() {
    List<Failure> failures = PodFailures.of(input.observed(), input.now());
    if (!failures.isEmpty()) {
      FailureReason reason = failures.getFirst().reason();
      String all = failures.stream().map(Failure::message).collect(Collectors.joining(" | "));
      put(
          ConditionType.POD_FAILED,
          Status.TRUE,
          reason.text(),
          all + ". " + RemediationHints.forReason(reason));
    }
  }

  private void members(MissingMembers missing) {
    missing
        .reason()
        .ifPresent(
            why ->
                put(ConditionType.MEMBER_MISSING, Status.TRUE, why, missing.messageWithAdvice()));
  }

  private void dataAtRisk() {
    DataRisk.of(input)
        .ifPresent(
            risk -> put(ConditionType.DATA_AT_RISK, risk.status(), risk.reason(), risk.message()));
  }

  private void capacity() {
    for (CapacityCondition one : CapacityCondition.values()) {
      one.reason(health.namespaces())
          .ifPresent(
              reason -> put(one.type(), Status.TRUE, reason, one.message(health.namespaces())));
    }
  }

  private void disruptions(Optional<JsonObject> appliedSpec) {
    Optional<BlockedDisruption> blocked = BlockedDisruption.of(input);
    blocked
        .or(() -> refusedDrains(appliedSpec))
        .ifPresent(
            one -> put(ConditionType.DISRUPTION_BLOCKED, Status.TRUE, one.reason(), one.message()));
    if (waitingSince()
        .filter(time -> !input.now().isBefore(time.plus(BlockedDisruption.OVERDUE_AFTER)))
        .isPresent()) {
      put(
          ConditionType.DISRUPTION_OVERDUE,
          Status.TRUE,
          "DeadlineExceeded",
          "Waiting for more than "
              + BlockedDisruption.OVERDUE_AFTER.toMinutes()
              + " minutes: "
              + blocked.map(BlockedDisruption::message).orElse(phase.reason()));
    }
  }

  /** The operator cannot see a drain that waits, so it reports the refusal all the time. */
  private Optional<BlockedDisruption> refusedDrains(Optional<JsonObject> appliedSpec) {
    ObservedCluster observed = input.inEffect();
    // The command in the message must be valid under the status that contains it.
    ClusterStatus next =
        observed.resource().status().toBuilder()
            .appliedSpec(appliedSpec)
            .conditions(conditions)
            .build();
    return new EvictionChecks(
            SafetyContext.of(
                observed.withResource(observed.resource().withStatus(next)),
                input.operatorState(),
                input.now()))
        .refusal()
        .map(message -> new BlockedDisruption(EvictionChecks.REASON, message));
  }

  /** Returns when the oldest wait or disruption started. */
  private Optional<Instant> waitingSince() {
    return Stream.concat(
            Optional.ofNullable(conditions.get(ConditionType.DISRUPTION_BLOCKED))
                .filter(BlockedDisruption::canBecomeOverdue)
                .map(Condition::lastTransitionTime)
                .stream(),
            BlockedDisruption.since(input.operatorState()))
        .min(Instant::compareTo);
  }

  /** Present only while the spec has {@code aerospikeAccessControl}. */
  private void accessControl() {
    if (input.observed().resource().spec().hasAccessControl()) {
      put(ConditionType.ACL_SYNCED, Status.FALSE, "EditionUnsupported", ACL_UNSUPPORTED);
    }
  }

  /** Each condition is present only while the spec uses the feature. */
  private void network() {
    NetworkConditions.of(input.inEffect())
        .forEach((type, state) -> put(type, state.status(), state.reason(), state.message()));
  }

  /**
   * Present only while monitoring is used. Keeps its previous value if the objects were not read.
   */
  private void monitoring() {
    ObservedCluster observed = input.observed();
    Optional<WaitReason> unwritten = input.retries().monitoringProblem();
    if (unwritten.isPresent()) {
      WaitReason problem = unwritten.get();
      put(ConditionType.MONITORING_ACTIVE, Status.FALSE, problem.reason(), problem.message());
      return;
    }
    Optional<Condition> degraded =
        observed
            .resource()
            .status()
            .condition(ConditionType.MONITORING_ACTIVE)
            .filter(before -> before.status() == Status.FALSE);
    if (degraded.isPresent() && !(input.mode() instanceof ReconcileMode.Active)) {
      // The write was not retried, so the problem is not known to have ended.
      conditions.put(ConditionType.MONITORING_ACTIVE, degraded.get());
      return;
    }
    if (!MonitoringCondition.isRequested(observed.resource())
        && !MonitoringCondition.hasObsoleteResources(observed)) {
      return;
    }
    MonitoringCondition.of(observed)
        .ifPresentOrElse(
            state ->
                put(
                    ConditionType.MONITORING_ACTIVE,
                    state.status(),
                    state.reason(),
                    state.message()),
            () ->
                observed
                    .resource()
                    .status()
                    .condition(ConditionType.MONITORING_ACTIVE)
                    .ifPresent(before -> conditions.put(before.type(), before)));
  }

  private void protection() {
    input
        .protectionFailure()
        .ifPresent(
            message -> put(ConditionType.PROTECTION_DEGRADED, Status.TRUE, "WriteFailed", message));
  }

  private void pause() {
    boolean paused = input.mode() instanceof ReconcileMode.Paused;
    put(
        ConditionType.RECONCILIATION_PAUSED,
        Status.of(paused),
        paused ? "ReconciliationPaused" : "NotPaused",
        paused
            ? "Reconciliation is paused. Remove spec.paused to resume."
            : "Reconciliation is not paused");
  }

  private void breaker() {
    Optional<BreakerOpenState> open =
        switch (input.breaker().state()) {
          case BreakerOpenState state -> Optional.of(state);
          case BreakerHalfOpenState(BreakerOpenState opened) -> Optional.of(opened);
          case BreakerClosedState _ -> Optional.empty();
        };
    ClusterKey key = input.observed().resource().key();
    String reason = open.map(state -> state.cause().text()).orElse("Closed");
    String message =
        open.map(state -> RemediationHints.breakerOpen(state, key))
            .orElse("Reconciles run normally");
    put(ConditionType.CIRCUIT_BREAKER_OPEN, Status.of(open.isPresent()), reason, message);
    if (open.isPresent()) {
      put(ConditionType.STALLED, Status.TRUE, reason, message);
    }
    if (open.filter(state -> state.cause() == BreakerOpenCause.PERMANENT_ERROR).isPresent()) {
      put(ConditionType.RECONCILE_HEALTHY, Status.FALSE, reason, message);
    } else {
      put(ConditionType.RECONCILE_HEALTHY, Status.TRUE, "ReconcileSucceeded", "No permanent error");
    }
  }

  private void put(ConditionType type, Status status, String reason, String message) {
    ClusterResource resource = input.observed().resource();
    Instant since =
        resource
            .status()
            .condition(type)
            .filter(before -> before.status() == status)
            .filter(
                before ->
                    SafetyCheck.isExpectedWait(before.reason())
                        == SafetyCheck.isExpectedWait(reason))
            .map(Condition::lastTransitionTime)
            .orElse(input.now().truncatedTo(ChronoUnit.SECONDS));
    conditions.put(
        type,
        new Condition(
            type,
            status,
            reason,
            TextTruncation.truncate(message, MESSAGE_BYTES),
            resource.generation(),
            since));
  }
}
