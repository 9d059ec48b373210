package io.acko.application.plan;

import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.MovedData;
import io.acko.domain.capacity.NodeCapacity;
import io.acko.domain.capacity.Usage;
import io.acko.domain.disruption.checks.CanaryRollout;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.LaterDisruption;
import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.EffectClassifier;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SurplusNamespaces;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.state.dynamicconfig.DynamicSetting;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RestartReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Simulates a spec change step by step for {@code acko plan}, in the order in which the operator
 * would carry it out. Each step, such as a pod's restart, starts from the storage and memory usage
 * that is predicted after the earlier steps. The operator's own safety checks decide whether the
 * step would wait.
 */
final class RolloutWalk {
  private final SafetyContext context;
  private final List<PodImpact> pods;
  private final List<Assessment> steps = new ArrayList<>();
  private final List<Problem> waits = new ArrayList<>();
  private final List<ChangeRisk> risks = new ArrayList<>();
  private final List<PlannedHold> holds = new ArrayList<>();
  private Optional<ClusterCapacity> capacity;
  private MovedData moved = MovedData.NONE;

  /**
   * Creates the simulation. If the capacity is unknown, the checks that depend on it are skipped.
   */
  RolloutWalk(SafetyContext context, List<PodImpact> pods, Optional<ClusterCapacity> capacity) {
    this.context = context;
    this.pods = pods;
    this.capacity = capacity;
  }

  void run(List<ConfigChangeImpact> configuration) {
    capacity.ifPresent(cluster -> steps.addAll(new CapacityFacts(context, cluster).ofLimits()));
    changeRunningNodes(configuration);
    restarts().stream().filter(this::isOutdated).forEach(this::restart);
    List<String> hibernated =
        pods(PodImpact.Action.HIBERNATE).stream()
            .filter(context.topology().pods()::contains)
            .toList();
    if (!hibernated.isEmpty()) {
      disrupt("Hibernation", DisruptionRequest.hibernate(hibernated));
    }
    removals().forEach(this::remove);
    // On-demand restarts come last, when all changes of the spec have been applied.
    restarts().stream().filter(pod -> !isOutdated(pod)).forEach(this::restart);
    capacity.ifPresent(this::checkRoomForEmptyStarts);
  }

  List<Assessment> steps() {
    return List.copyOf(steps);
  }

  MovedData moved() {
    return moved;
  }

  List<Problem> waits() {
    return List.copyOf(waits);
  }

  List<PlannedHold> holds() {
    return List.copyOf(holds);
  }

  List<ChangeRisk> risks() {
    return List.copyOf(risks);
  }

  private void changeRunningNodes(List<ConfigChangeImpact> configuration) {
    List<String> running = pods(PodImpact.Action.RECONFIGURE);
    capacity =
        capacity.map(
            one -> one.with(one.layout().with(running, node -> node.resizedTo(context.spec()))));
    advance(this::setFactors);
    advance(this::scaleUp);
    for (ConfigChangeImpact impact : configuration) {
      capacity =
          capacity.map(
              cluster ->
                  cluster.with(
                      cluster.layout().with(impact.pods(), node -> reconfigured(node, impact))));
    }
  }

  /** Simulates setting the replication factors of the spec on the running Aerospike nodes. */
  private ClusterCapacity setFactors(ClusterCapacity cluster) {
    Assessment step = new CapacityFacts(context, cluster).ofReplicas();
    Map<String, Integer> factors = step.after().replicas();
    if (factors.entrySet().containsAll(cluster.layout().replicas().entrySet())) {
      return cluster;
    }
    steps.add(step);
    return cluster.with(cluster.layout().withReplicas(factors));
  }

  /** Adds the missing pods, as far as the limit on the cluster size allows. */
  private ClusterCapacity scaleUp(ClusterCapacity cluster) {
    List<String> added =
        pods(PodImpact.Action.CREATE).stream()
            .filter(pod -> cluster.layout().node(pod).isEmpty())
            .limit(Math.max(0, ClusterSpec.MAX_SIZE - cluster.layout().nodes().size()))
            .toList();
    if (added.isEmpty()) {
      return cluster;
    }
    Assessment step =
        cluster
            .with(cluster.layout().withMore(added).with(added, this::created))
            .starting(added, node -> node.restarted(List.of()));
    // Aerospike remembers the cutoff time of its last record eviction. A server that starts repeats
    // that eviction, also on records that were written later. The operator therefore resets the
    // cutoff before a scale-up, and this loop assumes that the reset succeeds. If the reset is not
    // possible, the first reconcile already reports a wait.
    for (Usage breach : step.breaches()) {
      if (breach.limit() == Limit.EVICTION_CUTOFF
          && !context.dataLossOverride().coversEvictions(breach.namespace())) {
        step = step.withoutCutoff(breach.namespace());
      }
    }
    steps.add(step);
    return step.completed();
  }

  private NodeCapacity created(NodeCapacity node) {
    ObjectNames names = context.observed().names();
    Rack rack =
        context.spec().racks().stream()
            .filter(one -> node.pod().startsWith(names.statefulSet(one.id()).name() + "-"))
            .findFirst()
            .orElseThrow();
    return node.asSpecified(context.spec(), rack, names);
  }

  private NodeCapacity reconfigured(NodeCapacity node, ConfigChangeImpact impact) {
    // A pod that restarts anyway gets only the settings that its restart depends on.
    boolean whole = impact.avoidsRestart() && !restarts().contains(node.pod());
    List<DynamicSetting> settings =
        impact
            .running()
            .flatMap(update -> DynamicConfigPlan.settings(context.observed(), update, whole))
            .orElse(List.of());
    NodeCapacity changed = node;
    for (DynamicSetting setting : settings) {
      changed = changed.with(setting);
    }
    return changed;
  }

  /**
   * Simulates the restart of one pod. Batches need no simulation, because the operator restarts
   * fewer pods at once, down to a single pod, if the other nodes lack the room for a whole batch.
   */
  private void restart(String pod) {
    boolean followsUpdatedPod =
        !restarts().getFirst().equals(pod) || !pods(PodImpact.Action.CREATE).isEmpty();
    if (followsUpdatedPod && CanaryRollout.willPause(context, pod)) {
      waits.add(
          new Problem(
              Reason.AWAITING_CANARY_APPROVAL,
              pod,
              "Restart of "
                  + pod
                  + ": spec.lifecycle.canary pauses the rollout after its first pod; acko status then shows the command that approves it"));
    }
    capacity.ifPresent(cluster -> moved = moved.plus(MovedData.ofRestart(cluster, pod)));
    disrupt(
        "Restart of " + pod,
        context.isServing(pod)
            ? DisruptionRequest.restart(List.of(pod), RestartReason.CONFIG_CHANGED)
            : DisruptionRequest.repair(pod, RestartReason.CONFIG_CHANGED));
  }

  private void remove(String pod) {
    RackStatefulSet set = statefulSet(pod);
    Optional<ClusterCapacity> before = capacity;
    disrupt(
        "Removal of " + pod,
        DisruptionRequest.scaleDown(set.name(), set.pods().indexOf(pod) + 1, pod));
    before.ifPresent(one -> moved = moved.plus(MovedData.between(one, capacity.orElseThrow())));
    advance(this::scaleUp);
  }

  /** Takes a step that gives the cluster other nodes or replication factors. */
  private void advance(UnaryOperator<ClusterCapacity> step) {
    capacity.ifPresent(
        before -> {
          ClusterCapacity after = step.apply(before);
          moved = moved.plus(MovedData.between(before, after));
          capacity = Optional.of(after);
        });
  }

  /**
   * Simulates one step that stops pods. Records its waits, risks and migration holds, and updates
   * the predicted capacity for the next step.
   */
  private void disrupt(String description, DisruptionRequest request) {
    SafetyContext judged = context.with(EffectClassifier.classify(request, context));
    LaterDisruption disruption = new LaterDisruption(judged, capacity);
    for (FailedSafetyCheck blocker : disruption.blockers()) {
      waits.add(
          new Problem(
              blocker.check().reason(),
              String.join(", ", request.pods()),
              blocker.obstacle().after(description + ": ")));
    }
    for (Assessment step : disruption.acceptedStopWrites()) {
      step.breaches(Limit.Outcome.STOPS_WRITES)
          .forEach(
              (name, breach) ->
                  risks.add(
                      new ChangeRisk(
                          ChangeRisk.Type.DOWNTIME,
                          "namespace " + name,
                          "rejects writes %s: it would %s. The restart adds room, so the operator does not wait"
                              .formatted(step.situation(), breach.describe()))));
    }
    disruption.acceptedReturnOfDeletes().stream()
        .map(DeletedRecordRisks::withoutRoom)
        .forEach(risks::add);
    if (capacity.isEmpty()) {
      return;
    }
    List<Assessment> effects = new CapacityFacts(judged, capacity.get()).ofEffect();
    if (disruption.needsRoom()) {
      steps.addAll(effects);
      if (judged.effect().returns() == Effect.Returns.AS_SPECIFIED) {
        PlannedHold.of(judged, capacity.get()).ifPresent(holds::add);
      }
    }
    capacity = Optional.of(effects.getLast().completed());
  }

  /** Adds a risk for each namespace whose pods can start empty now, but not after the change. */
  private void checkRoomForEmptyStarts(ClusterCapacity afterChange) {
    SurplusNamespaces.withoutRoom(context, afterChange).stream()
        .filter(SurplusRecords.allowed(context.observed())::contains)
        .map(DeletedRecordRisks::losingRoom)
        .forEach(risks::add);
  }

  /** Returns the pods to restart, rack by rack. Within a rack, the highest ordinal comes first. */
  private List<String> restarts() {
    return context.topology().statefulSets().stream()
        .flatMap(set -> set.pods().reversed().stream())
        .filter(pods(PodImpact.Action.RESTART)::contains)
        .toList();
  }

  /**
   * Returns the pods to remove, in order. The next pod is always the last pod of the rack that
   * exceeds its desired size the most.
   */
  private List<String> removals() {
    return context.topology().pods().stream()
        .filter(pods(PodImpact.Action.REMOVE)::contains)
        .sorted(
            Comparator.comparingInt(
                pod -> statefulSet(pod).target() - statefulSet(pod).pods().indexOf(pod)))
        .toList();
  }

  private boolean isOutdated(String pod) {
    return !context.revisions().isCurrent(pod)
        || !statefulSet(pod).hasTemplateOf(context.observed().resource());
  }

  private RackStatefulSet statefulSet(String pod) {
    return context.topology().forPod(pod).orElseThrow();
  }

  private List<String> pods(PodImpact.Action action) {
    return pods.stream().filter(pod -> pod.action() == action).map(PodImpact::pod).toList();
  }
}
