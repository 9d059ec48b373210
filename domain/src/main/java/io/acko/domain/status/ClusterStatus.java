package io.acko.domain.status;

import io.acko.domain.api.Provisional;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.TemplateSnapshot;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The status of an {@code AerospikeCluster}.
 *
 * @param phase empty before the first reconcile
 * @param size the number of ready pods
 * @param health the numbers of ready and desired pods, such as {@code 2/3}
 * @param aerospikeClusterSize empty while the Aerospike nodes disagree or do not respond
 * @param appliedSpec the last spec that was fully applied
 * @param acceptedSpec the last valid spec; empty while it equals {@code appliedSpec}
 * @param failedReconcileCount the number of consecutive failures
 * @param lastReconcileError at most 256 bytes; empty after a success
 * @param members the Aerospike nodes that have joined the cluster, by pod name
 * @param pendingRestartPods pods that need a restart to match the spec
 * @param operatorState the state that must survive an operator restart
 * @param templateSnapshot the snapshot of the template that the cluster uses
 * @param seedsEndpoint the seed address for clients outside the Kubernetes cluster
 * @param admittedClients whom the network policy admits, and how to admit others
 * @param restarts the most recent restarts, newest first
 * @param namespaces the usage of each Aerospike namespace
 * @param progress present while pods are restarted, added or removed, or partitions migrate
 * @param lastBackup the newest completed backup; empty if the cluster has none
 * @param faultTolerance empty unless the cluster is complete and stable
 * @param copies the complete copies of each namespace; empty before the cluster was first stable,
 *     and during hibernation
 * @param problems most severe first
 */
@Provisional(only = "phase")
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
    Optional<JsonObject> acceptedSpec,
    String operatorVersion,
    Optional<Instant> lastReconcileTime,
    Optional<Integer> aerospikeClusterSize,
    Optional<MigrationStatus> migration,
    int failedReconcileCount,
    String lastReconcileError,
    CircuitBreaker breaker,
    SortedMap<String, Member> members,
    List<String> pendingRestartPods,
    PersistedOperatorState operatorState,
    Optional<TemplateSnapshot> templateSnapshot,
    Optional<String> seedsEndpoint,
    Optional<String> admittedClients,
    List<PodRestart> restarts,
    SortedMap<String, NamespaceStatus> namespaces,
    Optional<ChangeProgress> progress,
    Optional<LastBackup> lastBackup,
    Optional<FaultTolerance> faultTolerance,
    List<Problem> problems,
    Milestones milestones,
    SortedMap<String, Copies> copies) {

  /** The status before the first write. */
  public static final ClusterStatus NONE = builder().build();

  /** The size limit of {@code phaseReason}, which is a column of {@code kubectl get}. */
  public static final int PHASE_REASON_BYTES = 256;

  public ClusterStatus {
    conditions = ImmutableSortedMap.copyOf(conditions);
    members = ImmutableSortedMap.copyOf(members);
    pods = ImmutableSortedMap.copyOf(pods);
    pendingRestartPods = List.copyOf(pendingRestartPods);
    restarts = List.copyOf(restarts);
    namespaces = ImmutableSortedMap.copyOf(namespaces);
    problems = List.copyOf(problems);
    copies = ImmutableSortedMap.copyOf(copies);
  }

  /**
   * Returns {@code phaseReason}. If that is so long that it may have been truncated, returns the
   * message of the condition {@code Reconciling}, which starts with the whole text.
   */
  public String wholePhaseReason() {
    // A truncation can leave unused the bytes of one character, which has up to four.
    boolean isFull = phaseReason.getBytes(StandardCharsets.UTF_8).length > PHASE_REASON_BYTES - 4;
    return condition(ConditionType.RECONCILING)
        .filter(_ -> isFull)
        .map(Condition::message)
        .orElse(phaseReason);
  }

  /** Returns the most severe problem with this reason. */
  public Optional<Problem> problem(Reason reason) {
    return problems.stream().filter(problem -> problem.reason() == reason).findFirst();
  }

  /** Returns the most severe problem of this category. */
  public Optional<Problem> problem(Category category) {
    return problems.stream().filter(problem -> problem.is(category)).findFirst();
  }

  /** Returns the problems that the other status does not have. */
  public List<Problem> problemsNotIn(ClusterStatus other) {
    return problems.stream()
        .filter(problem -> other.problems.stream().noneMatch(problem::isSameAs))
        .toList();
  }

  public Optional<Condition> condition(ConditionType type) {
    return Optional.ofNullable(conditions.get(type));
  }

  /** Returns the condition of the given type if its status is {@code True}. */
  public Optional<Condition> trueCondition(ConditionType type) {
    return condition(type).filter(condition -> condition.status() == Condition.Status.TRUE);
  }

  /**
   * Returns whether the Go operator (ACKO) wrote this status. Such a status lacks the condition
   * {@code CircuitBreakerOpen}, which this operator always sets.
   */
  public boolean isWrittenByAcko() {
    return condition(ConditionType.CIRCUIT_BREAKER_OPEN).isEmpty();
  }

  /** Returns the last spec that the operator started to apply; empty if none is recorded. */
  public Optional<JsonObject> lastValidSpec() {
    return acceptedSpec.or(() -> appliedSpec);
  }

  /** Returns a copy with the given applied spec. */
  public ClusterStatus withAppliedSpec(JsonObject spec) {
    return toBuilder().appliedSpec(Optional.of(spec)).build();
  }

  /** Returns a copy with the given last reconcile time. */
  public ClusterStatus withLastReconcileTime(Optional<Instant> time) {
    return toBuilder().lastReconcileTime(time).build();
  }

  /** Returns the conditions in the order in which they are written. */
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
        .acceptedSpec(acceptedSpec)
        .operatorVersion(operatorVersion)
        .lastReconcileTime(lastReconcileTime)
        .aerospikeClusterSize(aerospikeClusterSize)
        .migration(migration)
        .failedReconcileCount(failedReconcileCount)
        .lastReconcileError(lastReconcileError)
        .breaker(breaker)
        .members(members)
        .pendingRestartPods(pendingRestartPods)
        .operatorState(operatorState)
        .templateSnapshot(templateSnapshot)
        .seedsEndpoint(seedsEndpoint)
        .admittedClients(admittedClients)
        .restarts(restarts)
        .namespaces(namespaces)
        .progress(progress)
        .lastBackup(lastBackup)
        .faultTolerance(faultTolerance)
        .problems(problems)
        .milestones(milestones)
        .copies(copies);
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
    private Optional<JsonObject> acceptedSpec = Optional.empty();
    private String operatorVersion = "";
    private Optional<Instant> lastReconcileTime = Optional.empty();
    private Optional<Integer> aerospikeClusterSize = Optional.empty();
    private Optional<MigrationStatus> migration = Optional.empty();
    private int failedReconcileCount;
    private String lastReconcileError = "";
    private CircuitBreaker breaker = CircuitBreaker.NEW;
    private SortedMap<String, Member> members = Collections.emptySortedMap();
    private List<String> pendingRestartPods = List.of();
    private PersistedOperatorState operatorState = PersistedOperatorState.EMPTY;
    private Optional<TemplateSnapshot> templateSnapshot = Optional.empty();
    private Optional<String> seedsEndpoint = Optional.empty();
    private Optional<String> admittedClients = Optional.empty();
    private List<PodRestart> restarts = List.of();
    private SortedMap<String, NamespaceStatus> namespaces = Collections.emptySortedMap();
    private Optional<ChangeProgress> progress = Optional.empty();
    private Optional<LastBackup> lastBackup = Optional.empty();
    private Optional<FaultTolerance> faultTolerance = Optional.empty();
    private List<Problem> problems = List.of();
    private Milestones milestones = Milestones.NONE;
    private SortedMap<String, Copies> copies = Collections.emptySortedMap();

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

    public Builder acceptedSpec(Optional<JsonObject> value) {
      acceptedSpec = value;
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

    public Builder members(SortedMap<String, Member> value) {
      members = value;
      return this;
    }

    public Builder pendingRestartPods(List<String> value) {
      pendingRestartPods = value;
      return this;
    }

    public Builder operatorState(PersistedOperatorState value) {
      operatorState = value;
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

    public Builder admittedClients(Optional<String> value) {
      admittedClients = value;
      return this;
    }

    public Builder restarts(List<PodRestart> value) {
      restarts = value;
      return this;
    }

    public Builder namespaces(SortedMap<String, NamespaceStatus> value) {
      namespaces = value;
      return this;
    }

    public Builder progress(Optional<ChangeProgress> value) {
      progress = value;
      return this;
    }

    public Builder lastBackup(Optional<LastBackup> value) {
      lastBackup = value;
      return this;
    }

    public Builder faultTolerance(Optional<FaultTolerance> value) {
      faultTolerance = value;
      return this;
    }

    public Builder problems(List<Problem> value) {
      problems = value;
      return this;
    }

    public Builder milestones(Milestones value) {
      milestones = value;
      return this;
    }

    public Builder copies(SortedMap<String, Copies> value) {
      copies = value;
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
          acceptedSpec,
          operatorVersion,
          lastReconcileTime,
          aerospikeClusterSize,
          migration,
          failedReconcileCount,
          lastReconcileError,
          breaker,
          members,
          pendingRestartPods,
          operatorState,
          templateSnapshot,
          seedsEndpoint,
          admittedClients,
          restarts,
          namespaces,
          progress,
          lastBackup,
          faultTolerance,
          problems,
          milestones,
          copies);
    }
  }
}
