package io.acko.domain.status;

import io.acko.domain.breaker.Breaker;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Table;
import io.acko.domain.ledger.Ledger;
import io.acko.domain.template.TemplateSnapshot;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The status of a cluster.
 *
 * @param phase absent before the first pass
 * @param size ready pods, the value of the scale subresource
 * @param aerospikeClusterSize absent while the servers do not agree or do not answer
 * @param appliedSpec the spec that was last wholly reached
 * @param failedReconcileCount failures in a row
 * @param lastReconcileError at most 256 characters; empty after a success
 * @param pendingRestartPods pods that the user wants otherwise, still to be made anew
 * @param ledger what the operator has to remember of the cluster's nodes
 * @param templateSnapshot the copy of the template that the cluster is built on
 * @param seedsEndpoint where clients from elsewhere find a first node
 * @param restarts the latest restarts, the newest first
 */
public record ClusterStatus(
    Optional<Phase> phase,
    String phaseReason,
    int size,
    String health,
    SortedMap<ConditionType, Condition> conditions,
    SortedMap<String, PodStatus> pods,
    long observedGeneration,
    String selector,
    Optional<MapValue> aerospikeConfig,
    Optional<MapValue> appliedSpec,
    String operatorVersion,
    Optional<Instant> lastReconcileTime,
    Optional<Integer> aerospikeClusterSize,
    Optional<MigrationStatus> migration,
    int failedReconcileCount,
    String lastReconcileError,
    Breaker breaker,
    List<String> pendingRestartPods,
    Ledger ledger,
    Optional<TemplateSnapshot> templateSnapshot,
    Optional<String> seedsEndpoint,
    List<PodRestart> restarts) {

  /** Nothing was written yet. */
  public static final ClusterStatus NONE =
      new ClusterStatus(
          Optional.empty(),
          "",
          0,
          "",
          Collections.emptySortedMap(),
          Collections.emptySortedMap(),
          0,
          "",
          Optional.empty(),
          Optional.empty(),
          "",
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          0,
          "",
          Breaker.NEW,
          List.of(),
          Ledger.EMPTY,
          Optional.empty(),
          Optional.empty(),
          List.of());

  public ClusterStatus {
    conditions = Table.copyOf(conditions);
    pods = Table.copyOf(pods);
    pendingRestartPods = List.copyOf(pendingRestartPods);
    restarts = List.copyOf(restarts);
  }

  public Optional<Condition> condition(ConditionType type) {
    return Optional.ofNullable(conditions.get(type));
  }

  /** Whether another operator wrote it: each status of this one tells of its breaker. */
  public boolean isForeign() {
    return condition(ConditionType.CIRCUIT_BREAKER_OPEN).isEmpty();
  }

  /** This status with another spec that was wholly reached. */
  public ClusterStatus applied(MapValue spec) {
    return with(phase, phaseReason, Optional.of(spec), lastReconcileTime);
  }

  /** This status of a cluster whose deletion waits for something. */
  public ClusterStatus leaving(String why) {
    return with(Optional.of(Phase.DELETING), why, appliedSpec, lastReconcileTime);
  }

  /** This status with another time of the last reconcile. */
  public ClusterStatus reconciledAt(Optional<Instant> time) {
    return with(phase, phaseReason, appliedSpec, time);
  }

  private ClusterStatus with(
      Optional<Phase> otherPhase, String why, Optional<MapValue> applied, Optional<Instant> time) {
    return new ClusterStatus(
        otherPhase,
        why,
        size,
        health,
        conditions,
        pods,
        observedGeneration,
        selector,
        aerospikeConfig,
        applied,
        operatorVersion,
        time,
        aerospikeClusterSize,
        migration,
        failedReconcileCount,
        lastReconcileError,
        breaker,
        pendingRestartPods,
        ledger,
        templateSnapshot,
        seedsEndpoint,
        restarts);
  }

  /** The conditions in the order they are written. */
  public List<Condition> conditionList() {
    return List.copyOf(conditions.values());
  }
}
