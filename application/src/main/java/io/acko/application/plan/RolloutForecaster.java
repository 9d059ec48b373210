package io.acko.application.plan;

import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.MovedData;
import io.acko.domain.capacity.TighterLimits;
import io.acko.domain.capacity.Usage;
import io.acko.domain.disruption.checks.LaterDisruption;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.Category;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Builds the {@link RolloutForecast} for {@code acko plan}. The first reconciles with the proposed
 * spec show whether the operator would accept it. {@link RolloutWalk} then predicts the later
 * steps, such as each pod's restart.
 */
public final class RolloutForecaster {
  private final List<ReconcileDecision> decisions;
  private final SafetyContext context;
  private final List<PodImpact> pods;
  private final List<ConfigChangeImpact> configuration;

  /**
   * Creates the forecaster. {@code decisions} lists the first reconciles with the proposed spec,
   * and must not be empty.
   */
  public RolloutForecaster(
      List<ReconcileDecision> decisions,
      List<PodImpact> pods,
      List<ConfigChangeImpact> configuration) {
    ReconcileDecision next = decisions.getFirst();
    this.decisions = decisions;
    ObservedCluster requested =
        next.observed().withResource(next.observed().resource().asRequested());
    this.context = SafetyContext.of(requested, next.stateAlways(), next.at());
    this.pods = pods;
    this.configuration = configuration;
  }

  /**
   * Returns the forecast for a new cluster or a rejected spec. In both cases, no records are
   * affected.
   */
  public static RolloutForecast withoutSteps(ReconcileDecision next) {
    return new RolloutForecast(
        new Reading.Known<>(List.of()),
        waits(next).toList(),
        List.of(),
        List.of(),
        Optional.of(MovedData.NONE));
  }

  /**
   * Returns the forecast for a change from the stored spec.
   *
   * @param simulated whether the observed cluster is a simulation. It lacks the user's records, so
   *     its usage is treated as unknown
   */
  public RolloutForecast from(ClusterSpec stored, boolean simulated) {
    Reading<ClusterCapacity> usage =
        simulated
            ? new Reading.Unknown<>("the simulated cluster has none of your records")
            : measure();
    RolloutWalk walk = new RolloutWalk(context, pods, usage.known());
    if (!resumesFirst()) {
      walk.run(configuration);
    }
    List<Problem> waits = new ArrayList<>();
    decisions.stream()
        .flatMap(RolloutForecaster::waits)
        .filter(wait -> !isJudgedLater(wait))
        .forEach(waits::add);
    waits.addAll(failingPods());
    waits.addAll(walk.waits());
    List<ChangeRisk> risks = new ArrayList<>(walk.risks());
    boolean isSpecHeld =
        waits.stream().anyMatch(wait -> wait.reason() == Reason.SPEC_WOULD_LOSE_DATA);
    walk.steps().forEach(step -> risks.addAll(risks(step, isSpecHeld)));
    if (usage.known().isEmpty()) {
      risks.addAll(possibleEvictions(stored));
    }
    return new RolloutForecast(
        dependsOnUsage() ? usage.map(_ -> walk.steps()) : new Reading.Known<>(List.of()),
        firstOfEach(waits, Problem::reason),
        firstOfEach(risks, risk -> List.of(risk.type(), risk.where())),
        walk.holds(),
        dependsOnUsage() ? usage.known().map(_ -> walk.moved()) : Optional.of(MovedData.NONE));
  }

  /**
   * Returns the current usage. The usage is unknown if a serving Aerospike node does not respond to
   * this process. The operator may still reach that node, and would then decide with different
   * numbers.
   */
  private Reading<ClusterCapacity> measure() {
    if (resumesFirst()) {
      return new Reading.Unknown<>(
          "the cluster has not resumed; the operator checks edits afterwards");
    }
    List<String> silent =
        context.members().stream()
            .filter(pod -> context.isServing(pod) && context.node(pod).known().isEmpty())
            .toList();
    return silent.isEmpty()
        ? ClusterCapacity.of(context.observed(), context.members(), context.now())
        : new Reading.Unknown<>(String.join(", ", silent) + " did not respond to this machine");
  }

  /** Returns whether the cluster must resume from hibernation before the change is applied. */
  private boolean resumesFirst() {
    return context.observed().resource().hasStoppedForHibernation();
  }

  private boolean dependsOnUsage() {
    return pods.stream().anyMatch(pod -> pod.stops() || pod.action() == PodImpact.Action.CREATE)
        || configuration.stream()
            .flatMap(impact -> impact.change().stream())
            .flatMap(all -> all.changes().stream())
            .anyMatch(change -> change.path().startsWith("namespace "));
  }

  private static Stream<Problem> waits(ReconcileDecision decision) {
    return switch (decision.mode()) {
      case ReconcileMode.Active(List<WaitReason> waits) ->
          waits.stream()
              .map(WaitReason::problem)
              .filter(
                  wait ->
                      wait.needsPerson()
                          || wait.reason() == Reason.AWAITING_CANARY_APPROVAL
                          || wait.reason() == Reason.AWAITING_STABLE_CLUSTER);
      case ReconcileMode.Paused _ ->
          Stream.of(new Problem(Reason.PAUSED, "Nothing is applied until spec.paused is false"));
      case ReconcileMode.Deleting _ ->
          Stream.of(
              new Problem(
                  Reason.PAUSED, "Nothing is applied, because the cluster is being deleted"));
      case ReconcileMode.BreakerBlocked _ ->
          decision.observed().status().problems().stream()
              .filter(problem -> problem.is(Category.BREAKER_OPEN));
      case ReconcileMode.Invalid _ -> Stream.empty();
    };
  }

  /**
   * Returns whether to ignore a wait of the first reconciles, because {@link RolloutWalk} checks
   * the same step later. For example, the first reconcile may find no room for a pod's removal,
   * although earlier steps of the change will make room.
   */
  private boolean isJudgedLater(Problem wait) {
    return LaterDisruption.judges(wait.reason()) && wait.subjects().stream().anyMatch(this::stops);
  }

  /**
   * Returns the failing pods that would block the change. No healthy pod is stopped while another
   * pod fails. A failing pod that the change itself replaces is not included.
   */
  private List<Problem> failingPods() {
    if (pods.stream().noneMatch(pod -> pod.stops() && context.isServing(pod.pod()))) {
      return List.of();
    }
    return context.observed().status().problems().stream()
        .filter(problem -> problem.needsPerson() && problem.concernsPod())
        .filter(problem -> context.members().contains(problem.subject()))
        .filter(problem -> !context.isServing(problem.subject()) && !stops(problem.subject()))
        .toList();
  }

  private boolean stops(String name) {
    return pods.stream().anyMatch(pod -> pod.stops() && pod.pod().equals(name));
  }

  /**
   * Returns the record evictions and rejected writes that one step would cause. Rejected writes are
   * listed here only if the step changes the limits and the user has allowed data loss in that
   * Aerospike namespace.
   *
   * @param isSpecHeld whether the operator would not apply the spec until the user allows data loss
   */
  private List<ChangeRisk> risks(Assessment step, boolean isSpecHeld) {
    List<ChangeRisk> risks = new ArrayList<>();
    for (Usage breach : step.breaches()) {
      String where = "namespace " + breach.namespace();
      String figure = step.circumstances() + ": it would " + breach.describe();
      boolean isAllowedLimit =
          step.change() == Assessment.Change.LIMITS && context.dataLossOverride().covers(breach);
      if (breach.evicts() && !isCache(breach.namespace())) {
        risks.add(
            new ChangeRisk(
                evictionType(breach.namespace(), isSpecHeld), where, "evicts records " + figure));
      } else if (!breach.evicts() && isAllowedLimit) {
        risks.add(new ChangeRisk(ChangeRisk.Type.DOWNTIME, where, "rejects writes " + figure));
      }
    }
    return risks;
  }

  private List<ChangeRisk> possibleEvictions(ClusterSpec stored) {
    return TighterLimits.between(stored, context.spec(), context.observed().names()).stream()
        .filter(Usage::evicts)
        .map(Usage::namespace)
        .distinct()
        .filter(name -> !isCache(name))
        .map(
            name ->
                new ChangeRisk(
                    evictionType(name, /* isGuarded= */ dependsOnUsage()),
                    "namespace " + name,
                    "evicts sooner with the new size, threshold or replication factor, and its usage is unknown"))
        .toList();
  }

  /**
   * Classifies a record eviction. {@code isGuarded} means that the operator would not apply the
   * spec until the user allows the loss.
   */
  private ChangeRisk.Type evictionType(String namespace, boolean isGuarded) {
    return isGuarded && !context.dataLossOverride().coversEvictions(namespace)
        ? ChangeRisk.Type.NEEDS_CONSENT
        : ChangeRisk.Type.DATA_LOSS;
  }

  private boolean isCache(String namespace) {
    return context.dataLossOverride().caches().contains(namespace);
  }

  private static <T, K> List<T> firstOfEach(List<T> all, Function<T, K> key) {
    Map<K, T> first = new LinkedHashMap<>();
    all.forEach(one -> first.putIfAbsent(key.apply(one), one));
    return List.copyOf(first.values());
  }
}
