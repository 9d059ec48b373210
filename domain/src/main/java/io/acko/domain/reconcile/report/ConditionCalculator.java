package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.Closed;
import io.acko.domain.breaker.HalfOpen;
import io.acko.domain.breaker.Open;
import io.acko.domain.breaker.OpenCause;
import io.acko.domain.disruption.ReplicaTolerance;
import io.acko.domain.failure.Finding;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.ClusterPhase;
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
 * The conditions of a cluster; {@code Ready}, {@code Reconciling} and {@code Stalled} are
 * kstatus's.
 */
final class ConditionCalculator {
  private static final int MESSAGE_BYTES = 8192;
  private static final String HIBERNATED = "Hibernated";
  private static final String ACL_UNSUPPORTED =
      "spec.aerospikeAccessControl has no effect, because Community Edition has no users or roles."
          + " Remove it, and restrict access with spec.networkPolicyConfig.";

  /** How many warnings are told; all of them would fill a status. */
  private static final int TOLD = 10;

  private final StatusInput result;
  private final ClusterHealth health;
  private final PhaseCalculator phase;
  private final SortedMap<ConditionType, Condition> conditions = new TreeMap<>();

  private ConditionCalculator(StatusInput result, ClusterHealth health, PhaseCalculator phase) {
    this.result = result;
    this.health = health;
    this.phase = phase;
  }

  static SortedMap<ConditionType, Condition> of(
      StatusInput result, ClusterHealth health, PhaseCalculator phase) {
    ConditionCalculator policy = new ConditionCalculator(result, health, phase);
    policy.readiness();
    policy.progress();
    policy.spec();
    policy.settings();
    policy.servers();
    policy.pods();
    policy.rollingRestart();
    policy.records();
    policy.disruptions();
    policy.accessControl();
    policy.network();
    policy.monitoring();
    policy.pause();
    policy.breaker();
    return policy.conditions;
  }

  private void readiness() {
    boolean asleep = phase.phase() == ClusterPhase.HIBERNATED;
    String count = asleep ? phase.reason() : health.ready() + "/" + health.wanted() + " pods ready";
    boolean available = health.ready() > 0;
    put(
        ConditionType.AVAILABLE,
        Status.of(available),
        available ? "ClusterAvailable" : asleep ? HIBERNATED : "NoPodReady",
        count);
    // Tools wait for Ready: the cluster is as it is wanted.
    boolean ready = phase.phase() == ClusterPhase.COMPLETED || asleep;
    put(
        ConditionType.READY,
        Status.of(ready),
        asleep ? HIBERNATED : ready ? "AllPodsReady" : phase.phase().text(),
        ready ? count : count + "; " + phase.reason());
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
            ? "every pod runs the wanted configuration"
            : "pods without the wanted configuration: "
                + (health.configPending().isEmpty()
                    ? "none is ready"
                    : String.join(", ", health.configPending())));
  }

  /** Repeats the admission warnings, because the webhook may be disabled. */
  private void spec() {
    List<Finding> all = result.warnings();
    if (all.isEmpty()) {
      return;
    }
    String shown = all.stream().limit(TOLD).map(Finding::text).collect(Collectors.joining("; "));
    int more = all.size() - TOLD;
    put(
        ConditionType.SPEC_WARNINGS,
        Status.TRUE,
        "ValidationWarning",
        more > 0 ? shown + "; and " + more + " more" : shown);
  }

  private void settings() {
    DynamicConfigFailure.of(result)
        .ifPresent(
            failure ->
                put(
                    ConditionType.CONFIG_DEGRADED,
                    Status.TRUE,
                    failure.reason(),
                    failure.message()));
  }

  private void servers() {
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
          case TRUE -> "no partition waits for migration";
          case FALSE -> "partitions are migrating";
          case UNKNOWN -> "not every server has answered";
        });
  }

  private void pods() {
    if (!health.pending().isEmpty()) {
      put(
          ConditionType.REVISION_PENDING,
          Status.TRUE,
          "OperatorUpgraded",
          "Pods created by an older operator version: "
              + String.join(", ", health.pending())
              + ". They get the new pod template at their next restart; no action is needed.");
    }
  }

  /**
   * Lasts from the first recorded restart until the cluster is stable after the last one. The phase
   * can change several times in between, so the start and end events are derived from this
   * condition.
   */
  private void rollingRestart() {
    DisruptionState state = result.ledger().disruption();
    Optional<String> started =
        state
            .current()
            .flatMap(
                current ->
                    current.type() instanceof DisruptionType.Restart(var reason)
                        ? Optional.of("Rolling restart started: " + reason.text())
                        : Optional.empty());
    boolean finished =
        state.current().isEmpty()
            && state.lostNodes().isEmpty()
            && health.outdated().isEmpty()
            && health.unjudged().isEmpty()
            && health.ready() >= health.wanted()
            && !PhaseCalculator.isOperating(result.ledger());
    if (!finished) {
      result
          .observed()
          .resource()
          .status()
          .trueCondition(ConditionType.RESTARTING)
          .map(Condition::message)
          .or(() -> started)
          .ifPresent(
              message ->
                  put(
                      ConditionType.RESTARTING,
                      Status.TRUE,
                      ClusterPhase.ROLLING_RESTART.text(),
                      message));
    }
  }

  /** Warns the user, because a direct pod deletion bypasses both the PDB and the safety checks. */
  private void records() {
    Set<String> lost = result.ledger().disruption().lostNodes().keySet();
    if (lost.isEmpty()) {
      return;
    }
    boolean tooMany =
        ReplicaTolerance.fewest(result.observed())
            .filter(replicas -> replicas <= lost.size())
            .isPresent();
    put(
        ConditionType.DATA_AT_RISK,
        Status.TRUE,
        tooMany ? "RecordsMayBeLost" : "NodesLost",
        "Aerospike nodes that left since the cluster was last stable: "
            + String.join(", ", lost)
            + (tooMany
                ? ". Their number has reached the replication factor, so records may be lost."
                : ". Do not delete a pod until the cluster is stable, because it may hold the last replica of a record."));
  }

  private void disruptions() {
    Optional<BlockedDisruption> blocked = BlockedDisruption.of(result);
    blocked.ifPresent(
        one -> put(ConditionType.DISRUPTION_HELD, Status.TRUE, one.reason(), one.message()));
    if (waitingSince()
        .filter(time -> !result.now().isBefore(time.plus(BlockedDisruption.LIMIT)))
        .isPresent()) {
      put(
          ConditionType.DISRUPTION_OVERDUE,
          Status.TRUE,
          "DeadlineExceeded",
          "Waiting for more than "
              + BlockedDisruption.LIMIT.toMinutes()
              + " minutes: "
              + blocked.map(BlockedDisruption::message).orElse(phase.reason()));
    }
  }

  /** Since when something waits to begin or to end. */
  private Optional<Instant> waitingSince() {
    return Stream.concat(
            Optional.ofNullable(conditions.get(ConditionType.DISRUPTION_HELD))
                .filter(BlockedDisruption::counts)
                .map(Condition::since)
                .stream(),
            BlockedDisruption.since(result.ledger()))
        .min(Instant::compareTo);
  }

  /** Present only while the spec has {@code aerospikeAccessControl}. */
  private void accessControl() {
    if (result.observed().resource().spec().hasAccessControl()) {
      put(ConditionType.ACL_SYNCED, Status.FALSE, "EditionUnsupported", ACL_UNSUPPORTED);
    }
  }

  /** Each gone with the wish for it. */
  private void network() {
    NetworkConditions.of(result.observed())
        .forEach((type, told) -> put(type, told.truth(), told.reason(), told.message()));
  }

  /** As it was where nobody looked; gone with the wish for it. */
  private void monitoring() {
    ObservedCluster observed = result.observed();
    if (!MonitoringCondition.isWanted(observed.resource())
        && !MonitoringCondition.isLeaving(observed)) {
      return;
    }
    MonitoringCondition.of(observed)
        .ifPresentOrElse(
            told -> put(ConditionType.MONITORING_ACTIVE, told.truth(), told.reason(), told.text()),
            () ->
                observed
                    .resource()
                    .status()
                    .condition(ConditionType.MONITORING_ACTIVE)
                    .ifPresent(before -> conditions.put(before.type(), before)));
  }

  private void pause() {
    boolean paused = result.course() instanceof ReconcileMode.Paused;
    put(
        ConditionType.RECONCILIATION_PAUSED,
        Status.of(paused),
        paused ? "ReconciliationPaused" : "NotPaused",
        paused
            ? "Reconciliation is paused. Remove spec.paused to resume."
            : "Reconciliation is not paused");
  }

  private void breaker() {
    Optional<Open> open =
        switch (result.breaker().state()) {
          case Open state -> Optional.of(state);
          case HalfOpen(Open opened) -> Optional.of(opened);
          case Closed _ -> Optional.empty();
        };
    ClusterKey key = result.observed().resource().key();
    String reason = open.map(state -> state.cause().text()).orElse("Closed");
    String message =
        open.map(state -> RemediationHints.breakerOpen(state, key))
            .orElse("passes are tried as needed");
    put(ConditionType.CIRCUIT_BREAKER_OPEN, Status.of(open.isPresent()), reason, message);
    if (open.isPresent()) {
      put(ConditionType.STALLED, Status.TRUE, reason, message);
    }
    if (open.filter(state -> state.cause() == OpenCause.PERMANENT_ERROR).isPresent()) {
      put(ConditionType.RECONCILE_HEALTHY, Status.FALSE, reason, message);
    } else {
      put(ConditionType.RECONCILE_HEALTHY, Status.TRUE, "ReconcileSucceeded", "No permanent error");
    }
  }

  private void put(ConditionType type, Status truth, String reason, String message) {
    ClusterResource resource = result.observed().resource();
    Instant since =
        resource
            .status()
            .condition(type)
            .filter(before -> before.truth() == truth)
            .filter(
                before ->
                    BlockedDisruption.isPlanned(before.reason())
                        == BlockedDisruption.isPlanned(reason))
            .map(Condition::since)
            .orElse(result.now().truncatedTo(ChronoUnit.SECONDS));
    conditions.put(
        type,
        new Condition(
            type,
            truth,
            reason,
            TextTruncation.cut(message, MESSAGE_BYTES),
            resource.generation(),
            since));
  }
}
