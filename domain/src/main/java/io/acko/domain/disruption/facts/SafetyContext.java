package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.records.RecordLocations;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.LostLocalPvcs;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.topology.PodRevisionComparison;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input of every safety check: one observation of the cluster, the history from the status, and
 * the facts about each pod.
 *
 * <p>{@link #with} adds the {@link Effect} of the disruption to check. The pods that this
 * disruption would stop are called the targets.
 *
 * @param records where the records are, according to the observation and {@code operatorState}
 * @param ignored pods that are outside the cluster and are excluded from the checks
 * @param members the pods that must form one cluster
 * @param nodes the info responses of the members that responded
 */
public record SafetyContext(
    ObservedCluster observed,
    PersistedOperatorState operatorState,
    Instant now,
    RackTopology topology,
    PodRevisionComparison revisions,
    Map<String, PodFacts> pods,
    RecordLocations records,
    Effect effect,
    Set<String> ignored,
    List<String> members,
    List<AerospikeNodeInfo> nodes) {

  /**
   * Classifies the pods of an observation. Only the classes that {@code FactsAreBuiltOnceTest}
   * lists may call this method. Other code gets the facts from its caller, and derives any variant
   * with a method such as {@link #withAppliedSpec}.
   */
  public static SafetyContext of(
      ObservedCluster observed, PersistedOperatorState state, Instant now) {
    return of(observed, state, now, RackTopology.of(observed), PodRevisionComparison.of(observed));
  }

  private static SafetyContext of(
      ObservedCluster observed,
      PersistedOperatorState state,
      Instant now,
      RackTopology topology,
      PodRevisionComparison revisions) {
    PodClassifier classifier = new PodClassifier(observed, state.disruption(), topology);
    Map<String, PodFacts> pods = new TreeMap<>();
    topology.pods().forEach(pod -> pods.put(pod, classifier.classify(pod)));
    return new SafetyContext(
            observed,
            state,
            now,
            topology,
            revisions,
            pods,
            RecordLocations.of(observed, state),
            Effect.NONE,
            /* ignored= */ Set.of(),
            /* members= */ List.of(),
            /* nodes= */ List.of())
        .with(Effect.NONE);
  }

  /** Returns the facts about the same observation with a later state, and without an effect. */
  public SafetyContext withOperatorState(PersistedOperatorState later) {
    return later.equals(operatorState) && effect.equals(Effect.NONE)
        ? this
        : of(observed, later, now, topology, revisions);
  }

  /**
   * Returns the facts with the state as the status has it, not yet updated from this observation,
   * and without an effect.
   */
  public SafetyContext withStoredState() {
    return withOperatorState(observed.storedState());
  }

  /**
   * Returns the facts for the last valid spec, with the same history and without an effect. The
   * spec stays the same if the status records no valid spec.
   */
  public SafetyContext withLastValidSpec() {
    return of(observed.withLastValidSpec(), operatorState, now);
  }

  /**
   * Returns the facts for the last spec that was applied completely, with the same history and
   * without an effect. Empty if no spec has been applied yet.
   */
  public Optional<SafetyContext> withAppliedSpec() {
    return observed
        .status()
        .appliedSpec()
        .map(observed.resource()::withSpec)
        .map(this::withResource);
  }

  /**
   * Returns the facts once the status has the applied spec and the milestones of {@code next}, with
   * the same history and without an effect.
   */
  public SafetyContext withProgressOf(ClusterStatus next) {
    ClusterStatus status =
        observed.status().toBuilder()
            .appliedSpec(next.appliedSpec())
            .milestones(next.milestones())
            .build();
    return withResource(observed.resource().withStatus(status));
  }

  private SafetyContext withResource(ClusterResource resource) {
    return of(observed.withResource(resource), operatorState, now);
  }

  /**
   * Returns the context for checking a disruption with this effect. The ignored pods and the
   * members are selected again, because they depend on the effect.
   */
  public SafetyContext with(Effect next) {
    Set<String> absent = ignorable(next);
    List<String> expected =
        topology.pods().stream()
            .filter(pod -> !absent.contains(pod))
            .filter(pod -> next.stops() == Effect.Stops.MEMBER || !next.pods().contains(pod))
            .toList();
    List<AerospikeNodeInfo> responses =
        expected.stream().flatMap(pod -> node(pod).known().stream()).toList();
    return new SafetyContext(
        observed,
        operatorState,
        now,
        topology,
        revisions,
        pods,
        records,
        next,
        absent,
        expected,
        responses);
  }

  /** Returns the context for the eviction of these members. */
  public SafetyContext evicting(List<String> evicted) {
    return with(new Effect(evicted, Effect.Stops.MEMBER, Effect.Returns.WITH_VOLUMES));
  }

  /** Returns the facts about a pod, even if its StatefulSet no longer includes the pod. */
  public PodFacts facts(String pod) {
    PodFacts known = pods.get(pod);
    return known != null
        ? known
        : new PodClassifier(observed, operatorState.disruption(), topology).classify(pod);
  }

  /** Returns the last stable cluster; empty if the status records none. */
  public Optional<StableClusterSnapshot> lastStable() {
    return operatorState.disruption().lastStable();
  }

  /** Returns the pods that the effect stops. */
  public List<String> targets() {
    return effect.pods();
  }

  /** Returns whether the target is unhealthy, and so is not among the members. */
  public boolean targetIsDown() {
    return effect.stops() != Effect.Stops.MEMBER && !targets().isEmpty();
  }

  /** Returns whether the targets are created again. */
  public boolean targetsReturn() {
    return effect.returns() != Effect.Returns.NEVER;
  }

  /** Returns whether the server of a pod serves requests. */
  public boolean isServing(String name) {
    return pod(name).filter(pod -> pod.server().isServing()).isPresent();
  }

  /**
   * Returns the pods that the checks do not wait for. These are mainly pods that never started, up
   * to {@code maxIgnorablePods} per rack.
   *
   * <p>Empty pods that a scale-down will remove are ignored without that limit. Otherwise each of
   * them would block the removal of the others. The limit does apply to new pods that will stay,
   * because a scale-up must finish before a scale-down.
   */
  private Set<String> ignorable(Effect next) {
    List<String> targets = next.pods();
    Set<String> ignorable = new TreeSet<>();
    topology.pods().stream()
        .filter(pod -> !targets.contains(pod) && facts(pod).isEmptySurplus())
        .forEach(ignorable::add);
    for (RackStatefulSet set : topology.statefulSets()) {
      set.pods().stream()
          .filter(pod -> !targets.contains(pod) && !facts(pod).isEmptySurplus() && isIgnorable(pod))
          .limit(spec().rackConfig().maxIgnorablePods().of(set.replicas()))
          .forEach(ignorable::add);
    }
    // A pod cannot join a cluster that has its maximum size until another pod is removed. A restart
    // must not ignore that pod, which would take the place of the restarted one.
    if (next.equals(Effect.NONE) || next.returns() == Effect.Returns.NEVER) {
      displacedPod().ifPresent(ignorable::add);
    }
    // These pods hold no data, and cannot exist before an earlier pod is restarted.
    observed.pods().stream()
        .flatMap(pod -> OrderedPodCreation.podsBlockedBy(observed, pod).stream())
        .filter(pod -> !targets.contains(pod) && facts(pod).isNew())
        .forEach(ignorable::add);
    return ignorable;
  }

  /**
   * Returns the pod that the spec requires, but that cannot join because the cluster already has
   * the maximum number of nodes. That pod can join only after a scale-down has removed another pod.
   * Empty if there are several such pods, because together they may hold all replicas of a record.
   */
  public Optional<String> displacedPod() {
    List<String> refused =
        pods.keySet().stream()
            .filter(
                pod ->
                    facts(pod).desired() && facts(pod).membership() == PodFacts.Membership.REFUSED)
            .toList();
    return refused.size() == 1 ? Optional.of(refused.getFirst()) : Optional.empty();
  }

  private boolean isRestarted(String name) {
    return operatorState.journal().restarts(name)
        || !operatorState.journal().outdated(name).isEmpty();
  }

  /**
   * Returns whether {@code maxIgnorablePods} can exclude the pod. The pod's server must never have
   * started, and the pod must not be terminating or in a refill. A desired pod that the operator
   * restarted is never excluded, because a bad change would then spread to the next pod.
   */
  public boolean isIgnorable(String name) {
    return pod(name)
            .filter(pod -> pod.server() == ServerContainerState.ABSENT && !pod.terminating())
            .isPresent()
        && !(isRestarted(name) && facts(name).desired())
        && operatorState.journal().active().stream()
            .noneMatch(
                entry ->
                    entry.type() instanceof DisruptionType.Repair
                        && entry.refill().isPresent()
                        && entry.pods().containsKey(name))
        && operatorState
            .disruption()
            .refill()
            .filter(one -> one.isInProgress() && one.pod().equals(name))
            .isEmpty();
  }

  /**
   * Returns whether a PVC whose pod is gone may still have current records. Such a PVC is neither
   * reported nor marked as stale, and it is not deleted. Until a scale-down is verified, that holds
   * for every PVC.
   */
  public boolean mayBeCurrent(Pvc pvc) {
    return operatorState.journal().scaleDown().isPresent()
        || records.mayHaveCurrentRecords(pvc.pod())
        || (pvc.ordinal() < spec().sizeOf(pvc.rack())
            && !pvc.object().terminating()
            && ClusterPvcs.isOfUnfinishedScaleUp(observed, pvc.object()));
  }

  /** Returns whether the pod waits for a local volume whose Kubernetes node is gone. */
  public boolean hasLostVolume(String name) {
    return pod(name).filter(pod -> LostLocalPvcs.block(observed, pod)).isPresent();
  }

  public Optional<ObservedPod> pod(String name) {
    return observed.pod(name);
  }

  /** Returns the targets that exist. */
  public Stream<ObservedPod> targetPods() {
    return targets().stream().flatMap(name -> pod(name).stream());
  }

  /** Returns the UID of each of these pods, by name. Missing pods are left out. */
  public SortedMap<String, Uid> uids(List<String> names) {
    SortedMap<String, Uid> uids = new TreeMap<>();
    names.forEach(name -> pod(name).ifPresent(pod -> uids.put(name, pod.uid())));
    return uids;
  }

  /** Returns the info response of a pod. */
  public Reading<AerospikeNodeInfo> node(String pod) {
    return observed.node(pod);
  }

  /** Returns the cluster key if all responding members report the same one. */
  public Optional<String> clusterKey() {
    Set<String> keys = clusterKeys();
    return keys.size() == 1 ? keys.stream().findFirst() : Optional.empty();
  }

  /** Returns the cluster keys that the responding members report. */
  public Set<String> clusterKeys() {
    return nodes.stream()
        .flatMap(node -> node.membership().key().known().stream())
        .collect(Collectors.toSet());
  }

  /**
   * Returns whether the cluster never formed and so has no data. The result is false if any node
   * has records, even if the status has no history. The status may have been lost, and clients can
   * write to an incomplete cluster. It stays false if all those servers stop, because the history
   * then names the holders of their records.
   */
  public boolean neverFormed() {
    return !operatorState.disruption().hasHistory()
        && observed.resource().status().appliedSpec().isEmpty()
        && nodes.stream()
            .flatMap(node -> node.namespaces().known().stream())
            .flatMap(all -> all.values().stream())
            .noneMatch(
                one ->
                    one.hasRecordsWithoutCluster()
                        || one.masterObjects().map(count -> count > 0).is(true));
  }

  /** Returns whether the user accepts this loss in every configured namespace. */
  public boolean acceptsInAllNamespaces(Loss loss) {
    List<String> names = ServerConfig.namespaceNames(spec());
    return !names.isEmpty()
        && names.stream().allMatch(name -> dataLossOverride().covers(name, loss));
  }

  /**
   * Returns whether a hibernation has no records to protect. Every namespace must be a cache, or
   * lose its records in the hibernation with the user's consent. If a namespace is stored on PVCs,
   * a consent to lose its records was given for another part of the change.
   */
  public boolean givesUpAllRecordsInHibernation() {
    Set<String> emptied = NonPersistentNamespaces.causes(spec(), observed.names()).keySet();
    return acceptsInAllNamespaces(Loss.RECORDS)
        && ServerConfig.namespaceNames(spec()).stream()
            .allMatch(name -> emptied.contains(name) || dataLossOverride().caches().contains(name));
  }

  /** Returns the losses that the user accepts. */
  public DataLossOverride dataLossOverride() {
    return DataLossOverride.of(observed.resource());
  }

  public ClusterSpec spec() {
    return observed.resource().spec();
  }

  /**
   * Returns the acceptable cluster sizes. An unready target may still be a member, for example if
   * only its probe fails.
   */
  public Set<Integer> sizes() {
    int size = members.size();
    boolean mayBeIn = targetIsDown() && targets().stream().noneMatch(this::isServing);
    return mayBeIn ? Set.of(size, size + 1) : Set.of(size);
  }

  /** Returns whether an on-demand operation requests the restart of this pod UID. */
  public boolean isRestartRequested(ObservedPod pod) {
    return operatorState
        .operation()
        .filter(run -> run.isPending(pod.name(), pod.uid()))
        .isPresent();
  }
}
