package io.acko.domain.disruption;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.LostLocalPvcs;
import io.acko.domain.state.topology.PodRevisionComparison;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The input of the safety checks.
 *
 * @param targets the pods to disrupt; empty when only stability is checked
 * @param targetIsDown whether the target is unhealthy and so excluded from the members
 * @param effect what happens to the targets
 * @param ignored pods that never started and are excluded from the checks
 * @param members the pods that must form one cluster
 * @param nodes the info responses of the members that responded
 */
record SafetyContext(
    ObservedCluster observed,
    PersistedOperatorState operatorState,
    RackTopology topology,
    PodRevisionComparison revisions,
    Map<String, ObservedPod> pods,
    List<String> targets,
    boolean targetIsDown,
    Effect effect,
    Set<String> ignored,
    List<String> members,
    List<AerospikeNodeInfo> nodes,
    Instant now) {

  /** What happens to the targets. */
  enum Effect {
    /** They are created again, and refilled if the spec requests that. */
    RESTART,
    /** They are created again with their storage. */
    EVICTION,
    /** They do not return. */
    REMOVAL
  }

  static SafetyContext withoutTarget(
      ObservedCluster observed, PersistedOperatorState storedState, Instant now) {
    return of(observed, storedState, List.of(), false, Effect.RESTART, now);
  }

  static SafetyContext of(
      ObservedCluster observed,
      PersistedOperatorState storedState,
      DisruptionRequest request,
      Instant now) {
    DisruptionType type = request.type();
    boolean targetIsDown =
        switch (type) {
          case DisruptionType.Restart _, DisruptionType.Hibernation _ -> false;
          case DisruptionType.Repair _ ->
              type.replacesLostPod()
                  || !isReady(observed, request.pod())
                  || SplitBrainNodes.isIsolated(observed, request.pod())
                  || OrphanNodes.isOrphan(observed, request.pod())
                  || blocksNewCluster(observed, storedState, request.pod());
          case DisruptionType.ScaleDown _ -> !isReady(observed, request.pod());
        };
    // Hibernation has no single target: every node must pass the checks.
    List<String> targets = type instanceof DisruptionType.Hibernation ? List.of() : request.pods();
    Effect effect = type instanceof DisruptionType.ScaleDown ? Effect.REMOVAL : Effect.RESTART;
    return of(observed, storedState, targets, targetIsDown, effect, now);
  }

  /** Returns the context for the eviction of these members. */
  SafetyContext evicting(List<String> evicted) {
    return new SafetyContext(
        observed,
        operatorState,
        topology,
        revisions,
        pods,
        evicted,
        false,
        Effect.EVICTION,
        ignored,
        members,
        nodes,
        now);
  }

  /** Returns the context for the eviction of these pods, which serve no client. */
  SafetyContext evictingBroken(List<String> evicted) {
    return of(observed, operatorState, evicted, true, Effect.EVICTION, now);
  }

  /** Returns whether the targets are created again. */
  boolean targetsReturn() {
    return effect != Effect.REMOVAL;
  }

  static boolean blocksNewCluster(
      ObservedCluster observed, PersistedOperatorState state, String name) {
    return observed
        .pod(name)
        .filter(pod -> OrderedPodCreation.blocksNewCluster(observed, state, pod))
        .isPresent();
  }

  private static boolean isReady(ObservedCluster observed, String name) {
    return observed.pod(name).filter(pod -> pod.server().isServing()).isPresent();
  }

  private static SafetyContext of(
      ObservedCluster observed,
      PersistedOperatorState storedState,
      List<String> targets,
      boolean targetIsDown,
      Effect effect,
      Instant now) {
    Map<String, ObservedPod> pods = new TreeMap<>();
    observed.pods().forEach(pod -> pods.put(pod.name(), pod));
    RackTopology topology = RackTopology.of(observed);
    PodRevisionComparison revisions = PodRevisionComparison.of(observed);
    List<String> expected = topology.pods();
    SafetyContext unfiltered =
        new SafetyContext(
            observed,
            storedState,
            topology,
            revisions,
            pods,
            targets,
            targetIsDown,
            effect,
            Set.of(),
            expected,
            List.of(),
            now);
    Set<String> ignored = unfiltered.ignorable();
    List<String> members =
        expected.stream()
            .filter(pod -> !ignored.contains(pod) && !(targetIsDown && targets.contains(pod)))
            .toList();
    return new SafetyContext(
        observed,
        storedState,
        topology,
        revisions,
        pods,
        targets,
        targetIsDown,
        effect,
        ignored,
        members,
        members.stream().flatMap(pod -> observed.node(pod).known().stream()).toList(),
        now);
  }

  private static ServerContainerState server(Map<String, ObservedPod> pods, String name) {
    return Optional.ofNullable(pods.get(name))
        .map(ObservedPod::server)
        .orElse(ServerContainerState.ABSENT);
  }

  /**
   * Returns pods that never started, up to {@code maxIgnorablePods} per rack. Surplus pods without
   * data are ignored without that limit, or each would block the removal of the others. Pods that
   * will stay are subject to it, because scale-up comes before scale-down.
   */
  private Set<String> ignorable() {
    Set<String> ignorable = new TreeSet<>();
    topology.pods().stream()
        .filter(pod -> !targets.contains(pod) && isEmptySurplus(pod))
        .forEach(ignorable::add);
    for (RackStatefulSet set : topology.statefulSets()) {
      set.pods().stream()
          .filter(pod -> !targets.contains(pod) && !isEmptySurplus(pod) && isIgnorable(pod))
          .limit(spec().rackConfig().maxIgnorablePods().of(set.replicas()))
          .forEach(ignorable::add);
    }
    // These pods hold no data, and cannot exist before an earlier pod is restarted.
    pods.values().stream()
        .flatMap(pod -> OrderedPodCreation.podsBlockedBy(observed, pod).stream())
        .filter(pod -> !targets.contains(pod) && isNewNonMember(pod))
        .forEach(ignorable::add);
    return ignorable;
  }

  /**
   * Returns whether {@code maxIgnorablePods} can exclude the pod. That never applies to a pod that
   * the operator restarted, or a bad change would spread to the next pod.
   */
  boolean isIgnorable(String name) {
    return pod(name)
            .filter(pod -> pod.server() == ServerContainerState.ABSENT && !pod.terminating())
            .isPresent()
        && operatorState
            .disruption()
            .current()
            .filter(
                one -> one.type() instanceof DisruptionType.Restart && one.pods().containsKey(name))
            .isEmpty()
        && Optional.ofNullable(operatorState.disruption().lostNodes().get(name))
            .filter(lost -> lost.restarted() && !isRemovedNext(name))
            .isEmpty()
        && operatorState
            .disruption()
            .refill()
            .filter(one -> one.isInProgress() && one.pod().equals(name))
            .isEmpty();
  }

  /** Its removal needs a stable cluster if another pod was repaired since its restart. */
  private boolean isRemovedNext(String name) {
    return topology.isSurplus(name)
        && topology.forPod(name).filter(set -> set.lastPod().equals(name)).isPresent();
  }

  /** Returns whether a scale-down will remove the pod and lose no data with it. */
  boolean isEmptySurplus(String name) {
    return topology.isSurplus(name) && holdsNoData(name);
  }

  /**
   * Returns whether the pod never joined, or runs no server and has no volume with records. The
   * loss of a member must be recorded, so that the checks wait until the other nodes have noticed
   * it.
   */
  boolean holdsNoData(String name) {
    boolean absent = server(pods, name) == ServerContainerState.ABSENT;
    // A cluster that was created too large has no stable snapshot.
    boolean isNew =
        isNewNonMember(name) || (absent && operatorState.disruption().lastStable().isEmpty());
    return isExcessNode(name)
        || (isNew && !PodHistory.mayHaveStoredRecords(this, name))
        || (absent
            && operatorState.disruption().lostNodes().containsKey(name)
            && EphemeralStorageCheck.hasNoPersistentData(observed, topology, name));
  }

  /**
   * Returns whether the pod never started and is not in the last stable snapshot, or runs an empty
   * node that a full cluster does not admit. An earlier pod with this name may have joined.
   */
  boolean isNewNonMember(String name) {
    if (isExcessNode(name)) {
      return true;
    }
    return server(pods, name) == ServerContainerState.ABSENT
        && operatorState
            .disruption()
            .lastStable()
            .filter(stable -> !stable.pods().containsKey(name))
            .isPresent();
  }

  /** Returns whether the pod runs an empty node that a full cluster does not admit. */
  boolean isExcessNode(String name) {
    return server(pods, name) == ServerContainerState.RUNNING
        && OrphanNodes.isEmptyExcessNode(observed, name);
  }

  /** Returns whether the pod waits for a local volume whose Kubernetes node is gone. */
  boolean hasLostVolume(String name) {
    return pod(name).filter(pod -> LostLocalPvcs.block(observed, pod)).isPresent();
  }

  Optional<ObservedPod> pod(String name) {
    return Optional.ofNullable(pods.get(name));
  }

  /** Returns the targets that exist. */
  Stream<ObservedPod> targetPods() {
    return targets.stream().flatMap(name -> pod(name).stream());
  }

  /** Returns the UIDs of those of the pods that exist, by name. */
  SortedMap<String, Uid> uids(List<String> names) {
    SortedMap<String, Uid> uids = new TreeMap<>();
    names.forEach(name -> pod(name).ifPresent(pod -> uids.put(name, pod.uid())));
    return uids;
  }

  /** Returns the info response of a pod. */
  Reading<AerospikeNodeInfo> node(String pod) {
    return observed.node(pod);
  }

  /**
   * Returns whether the cluster never formed and so has no data. Records on any node disprove that:
   * the status may have been lost, and clients can write to an incomplete cluster.
   */
  boolean neverFormed() {
    return operatorState.disruption().lastStable().isEmpty()
        && observed.resource().status().appliedSpec().isEmpty()
        && NamespaceHealthChecks.recordCounts(this).values().stream().allMatch(count -> count == 0);
  }

  /**
   * Returns whether the server may be running but did not report its data. Clients can reach a
   * server whose probe fails, even before the other nodes have started.
   */
  boolean mayHoldRecords(String name) {
    return !server(pods, name).isKnownToBeDown() && node(name).known().isEmpty();
  }

  /** Returns whether the user accepts data loss in every configured namespace. */
  boolean allowsTotalDataLoss() {
    List<String> names = new ServerConfig(spec().aerospikeConfig()).namespaceNames();
    return !names.isEmpty() && names.stream().allMatch(dataLossOverride()::covers);
  }

  /** Returns the namespaces whose data the targets would lose without the user's consent. */
  List<String> unacceptedLosses() {
    return new ServerConfig(spec().aerospikeConfig())
        .namespaceNames().stream()
            .filter(name -> !dataLossOverride().covers(name))
            .filter(name -> RestartDataLoss.cause(this, name).isPresent())
            .toList();
  }

  DataLossOverride dataLossOverride() {
    return DataLossOverride.of(observed.resource());
  }

  ClusterSpec spec() {
    return observed.resource().spec();
  }

  /**
   * Returns the acceptable cluster sizes. An unready target may still be a member, for example if
   * only its probe fails.
   */
  Set<Integer> sizes() {
    int size = members.size();
    boolean mayBeIn = targetIsDown && targets.stream().noneMatch(pod -> isReady(observed, pod));
    return mayBeIn ? Set.of(size, size + 1) : Set.of(size);
  }
}
