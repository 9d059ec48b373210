package io.acko.domain.status;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.TemplateSnapshot;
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
    Optional<ClusterPhase> phase,
    String phaseReason,
    int size,
    String health,
    SortedMap<ConditionType, Condition> conditions,
    SortedMap<String, PodStatus> pods,
    long observedGeneration,
    String selector,
    Optional<JsonObject> aerospikeConfig,
    Optional<JsonObject> appliedSpec,
    String operatorVersion,
    Optional<Instant> lastReconcileTime,
    Optional<Integer> aerospikeClusterSize,
    Optional<MigrationStatus> migration,
    int failedReconcileCount,
    String lastReconcileError,
    CircuitBreaker breaker,
    List<String> pendingRestartPods,
    OperatorState ledger,
    Optional<TemplateSnapshot> templateSnapshot,
    Optional<String> seedsEndpoint,
    List<PodRestart> restarts) {

  /** Nothing was written yet. */
  public static final ClusterStatus NONE = builder().build();

  public ClusterStatus {
    conditions = ImmutableSortedMap.copyOf(conditions);
    pods = ImmutableSortedMap.copyOf(pods);
    pendingRestartPods = List.copyOf(pendingRestartPods);
    restarts = List.copyOf(restarts);
  }

  public Optional<Condition> condition(ConditionType type) {
    return Optional.ofNullable(conditions.get(type));
  }

  /** Returns the condition of the given type if its status is {@code True}. */
  public Optional<Condition> trueCondition(ConditionType type) {
    return condition(type).filter(condition -> condition.truth() == Condition.Status.TRUE);
  }

  /** Whether another operator wrote it: each status of this one tells of its breaker. */
  public boolean isForeign() {
    return condition(ConditionType.CIRCUIT_BREAKER_OPEN).isEmpty();
  }

  /** This status with another spec that was wholly reached. */
  public ClusterStatus applied(JsonObject spec) {
    return toBuilder().appliedSpec(Optional.of(spec)).build();
  }

  /** This status with another time of the last reconcile. */
  public ClusterStatus reconciledAt(Optional<Instant> time) {
    return toBuilder().lastReconcileTime(time).build();
  }

  /** The conditions in the order they are written. */
  public List<Condition> conditionList() {
    return List.copyOf(conditions.values());
  }

  /** Returns a builder that starts with an empty status. */
  public static Builder builder() {
    return new Builder();
  }

  /** Returns a builder that starts with this status. */
  public Builder toBuilder() {
    return builder()
        .phase(phase)
        .phaseReason(phaseReason)
        .size(size)
        .health(health)
        .conditions(conditions)
        .pods(pods)
        .observedGeneration(observedGeneration)
        .selector(selector)
        .aerospikeConfig(aerospikeConfig)
        .appliedSpec(appliedSpec)
        .operatorVersion(operatorVersion)
        .lastReconcileTime(lastReconcileTime)
        .aerospikeClusterSize(aerospikeClusterSize)
        .migration(migration)
        .failedReconcileCount(failedReconcileCount)
        .lastReconcileError(lastReconcileError)
        .breaker(breaker)
        .pendingRestartPods(pendingRestartPods)
        .ledger(ledger)
        .templateSnapshot(templateSnapshot)
        .seedsEndpoint(seedsEndpoint)
        .restarts(restarts);
  }

  /** Builds a {@link ClusterStatus}. Each setter is named after its record component. */
  public static final class Builder {
    private Optional<ClusterPhase> phase = Optional.empty();
    private String phaseReason = "";
    private int size;
    private String health = "";
    private SortedMap<ConditionType, Condition> conditions = Collections.emptySortedMap();
    private SortedMap<String, PodStatus> pods = Collections.emptySortedMap();
    private long observedGeneration;
    private String selector = "";
    private Optional<JsonObject> aerospikeConfig = Optional.empty();
    private Optional<JsonObject> appliedSpec = Optional.empty();
    private String operatorVersion = "";
    private Optional<Instant> lastReconcileTime = Optional.empty();
    private Optional<Integer> aerospikeClusterSize = Optional.empty();
    private Optional<MigrationStatus> migration = Optional.empty();
    private int failedReconcileCount;
    private String lastReconcileError = "";
    private CircuitBreaker breaker = CircuitBreaker.NEW;
    private List<String> pendingRestartPods = List.of();
    private OperatorState ledger = OperatorState.EMPTY;
    private Optional<TemplateSnapshot> templateSnapshot = Optional.empty();
    private Optional<String> seedsEndpoint = Optional.empty();
    private List<PodRestart> restarts = List.of();

    private Builder() {}

    public Builder phase(Optional<ClusterPhase> value) {
      phase = value;
      return this;
    }

    public Builder phaseReason(String value) {
      phaseReason = value;
      return this;
    }

    public Builder size(int value) {
      size = value;
      return this;
    }

    public Builder health(String value) {
      health = value;
      return this;
    }

    public Builder conditions(SortedMap<ConditionType, Condition> value) {
      conditions = value;
      return this;
    }

    public Builder pods(SortedMap<String, PodStatus> value) {
      pods = value;
      return this;
    }

    public Builder observedGeneration(long value) {
      observedGeneration = value;
      return this;
    }

    public Builder selector(String value) {
      selector = value;
      return this;
    }

    public Builder aerospikeConfig(Optional<JsonObject> value) {
      aerospikeConfig = value;
      return this;
    }

    public Builder appliedSpec(Optional<JsonObject> value) {
      appliedSpec = value;
      return this;
    }

    public Builder operatorVersion(String value) {
      operatorVersion = value;
      return this;
    }

    public Builder lastReconcileTime(Optional<Instant> value) {
      lastReconcileTime = value;
      return this;
    }

    public Builder aerospikeClusterSize(Optional<Integer> value) {
      aerospikeClusterSize = value;
      return this;
    }

    public Builder migration(Optional<MigrationStatus> value) {
      migration = value;
      return this;
    }

    public Builder failedReconcileCount(int value) {
      failedReconcileCount = value;
      return this;
    }

    public Builder lastReconcileError(String value) {
      lastReconcileError = value;
      return this;
    }

    public Builder breaker(CircuitBreaker value) {
      breaker = value;
      return this;
    }

    public Builder pendingRestartPods(List<String> value) {
      pendingRestartPods = value;
      return this;
    }

    public Builder ledger(OperatorState value) {
      ledger = value;
      return this;
    }

    public Builder templateSnapshot(Optional<TemplateSnapshot> value) {
      templateSnapshot = value;
      return this;
    }

    public Builder seedsEndpoint(Optional<String> value) {
      seedsEndpoint = value;
      return this;
    }

    public Builder restarts(List<PodRestart> value) {
      restarts = value;
      return this;
    }

    public ClusterStatus build() {
      return new ClusterStatus(
          phase,
          phaseReason,
          size,
          health,
          conditions,
          pods,
          observedGeneration,
          selector,
          aerospikeConfig,
          appliedSpec,
          operatorVersion,
          lastReconcileTime,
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
  }
}
