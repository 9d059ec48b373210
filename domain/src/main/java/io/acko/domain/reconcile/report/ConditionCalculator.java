package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.Closed;
import io.acko.domain.breaker.HalfOpen;
import io.acko.domain.breaker.Open;
import io.acko.domain.disruption.ReplicaTolerance;
import io.acko.domain.failure.Finding;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.state.dynamicconfig.ConfigDrift;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.DynamicConfigRollout;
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
          case COMPLETED, PAUSED, ERROR, HIBERNATED -> false;
          case IN_PROGRESS,
              SCALING_UP,
              SCALING_DOWN,
              WAITING_FOR_MIGRATION,
              ROLLING_RESTART,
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

  /** What the webhook and a preview tell too, for whoever uses neither. */
  private void spec() {
    List<Finding> all = result.warnings();
    String told = all.stream().limit(TOLD).map(Finding::text).collect(Collectors.joining("; "));
    int more = all.size() - TOLD;
    put(
        ConditionType.SPEC_WARNINGS,
        Status.of(!all.isEmpty()),
        all.isEmpty() ? "NoWarning" : "ValidationWarning",
        all.isEmpty()
            ? "no rule has anything to say of the spec"
            : more > 0 ? told + "; and " + more + " more" : told);
  }

  /** Whether running servers have what is recorded; exact for each server that does not. */
  private void settings() {
    Optional<DynamicConfigRollout> trial = result.ledger().dynamicConfig();
    boolean restoring =
        trial
            .filter(one -> one.stage() == DynamicConfigRollout.Stage.RESTORING && one.tries() > 1)
            .isPresent();
    boolean refused =
        trial.filter(one -> one.stage() == DynamicConfigRollout.Stage.RESTORED).isPresent();
    String drifts =
        trial.map(one -> ConfigDrift.of(result.observed(), one)).orElse(List.of()).stream()
            .map(ConfigDrift::text)
            .collect(Collectors.joining("; "));
    boolean degraded = refused || (restoring && !drifts.isEmpty());
    put(
        ConditionType.CONFIG_DEGRADED,
        Status.of(degraded),
        degraded ? (refused ? "DynamicConfigRejected" : "ConfigDrift") : "InSync",
        degraded
            ? (refused
                ? "running servers have what they had before, since "
                    + trial.map(ConditionCalculator::refusals).orElse("")
                : "could not be undone yet: " + drifts)
            : "no server is known to differ from what its pod is recorded to have");
  }

  private static String refusals(DynamicConfigRollout trial) {
    return trial.refused().isEmpty()
        ? "not all took the changed settings"
        : trial.refused().entrySet().stream()
            .map(one -> one.getKey() + " did not take " + one.getValue())
            .collect(Collectors.joining("; "));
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
    boolean pending = !health.pending().isEmpty();
    put(
        ConditionType.REVISION_PENDING,
        Status.of(pending),
        pending ? "OperatorUpgraded" : "UpToDate",
        pending
            ? "made as wanted by an earlier version, and made as today at their next restart: "
                + String.join(", ", health.pending())
            : "every pod is made as this version makes it");
  }

  /** What a deletion, which asks no budget and no operator, would cost now or has cost. */
  private void records() {
    Set<String> lost = result.ledger().disruption().lostNodes().keySet();
    boolean tooMany =
        ReplicaTolerance.fewest(result.observed())
            .filter(copies -> copies <= lost.size())
            .isPresent();
    String who = "left since all were last seen at rest: " + String.join(", ", lost);
    put(
        ConditionType.DATA_AT_RISK,
        Status.of(!lost.isEmpty()),
        lost.isEmpty() ? "NoNodeLost" : tooMany ? "RecordsMayBeLost" : "NodesLost",
        lost.isEmpty()
            ? "no node has left since all were last seen at rest"
            : tooMany
                ? who + "; as many as there are copies of some record, which may be lost"
                : who + "; until all are at rest again a pod that is deleted may hold a last copy");
  }

  private void disruptions() {
    Optional<BlockedDisruption> waiting = BlockedDisruption.of(result);
    put(
        ConditionType.DISRUPTION_HELD,
        Status.of(waiting.isPresent()),
        waiting.map(BlockedDisruption::reason).orElse("NotBlocked"),
        waiting.map(BlockedDisruption::message).orElse("no pod waits to be taken away"));
    boolean overdue =
        waitingSince()
            .filter(time -> !result.now().isBefore(time.plus(BlockedDisruption.LIMIT)))
            .isPresent();
    put(
        ConditionType.DISRUPTION_OVERDUE,
        Status.of(overdue),
        overdue ? "DeadlineExceeded" : "WithinDeadline",
        overdue
            ? "for more than "
                + BlockedDisruption.LIMIT.toMinutes()
                + " minutes: "
                + waiting.map(BlockedDisruption::message).orElse(phase.reason())
            : "nothing has taken too long");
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
    String message = paused ? "nothing is changed until spec.paused is removed" : "not paused";
    put(ConditionType.PAUSED, Status.of(paused), paused ? "UserRequested" : "NotPaused", message);
    put(
        ConditionType.RECONCILIATION_PAUSED,
        Status.of(paused),
        paused ? "ReconciliationPaused" : "NotPaused",
        message);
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
    put(
        ConditionType.STALLED,
        Status.of(open.isPresent()),
        open.isPresent() ? reason : "NotStalled",
        open.isPresent() ? message : "nothing keeps the operator from trying");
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
