package io.acko.domain.disruption;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.storage.LostLocalPvcs;
import io.acko.domain.state.topology.PodRevisions;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.OperatorState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * What the rules of the gate judge: a cluster, what is remembered of it, and who is meant.
 *
 * @param subjects whom the disruption takes away; nobody when only calm is asked for
 * @param apart whether the subject is left out of what the others must be, since it does not serve
 * @param ignored pods that do not start and that are left out of account
 * @param members whose servers must be one cluster
 * @param nodes the servers of members that answered
 */
record SafetyContext(
    ObservedCluster observed,
    OperatorState ledger,
    RackTopology formation,
    PodRevisions revisions,
    Map<String, ObservedPod> pods,
    List<String> subjects,
    boolean apart,
    Set<String> ignored,
    List<String> members,
    List<AerospikeNodeInfo> nodes,
    Instant now) {

  static SafetyContext atRest(ObservedCluster observed, OperatorState ledger, Instant now) {
    return of(observed, ledger, List.of(), false, false, now);
  }

  static SafetyContext of(
      ObservedCluster observed, OperatorState ledger, DisruptionRequest request, Instant now) {
    DisruptionType type = request.type();
    boolean apart =
        switch (type) {
          case DisruptionType.Restart _, DisruptionType.Hibernation _ -> false;
          case DisruptionType.Repair _ ->
              !isReady(observed, request.pod())
                  || SplitBrainNodes.isStray(observed, request.pod())
                  || OrphanNodes.isShutOut(observed, request.pod());
          case DisruptionType.ScaleDown _ -> !isReady(observed, request.pod());
        };
    // Hibernation has no single target: every node must pass the checks.
    List<String> subjects = type instanceof DisruptionType.Hibernation ? List.of() : request.pods();
    return of(observed, ledger, subjects, apart, type instanceof DisruptionType.ScaleDown, now);
  }

  private static boolean isReady(ObservedCluster observed, String name) {
    return observed.pod(name).filter(pod -> pod.server() == ServerContainerState.READY).isPresent();
  }

  private static SafetyContext of(
      ObservedCluster observed,
      OperatorState ledger,
      List<String> subjects,
      boolean apart,
      boolean leaving,
      Instant now) {
    Map<String, ObservedPod> pods = new TreeMap<>();
    observed.pods().forEach(pod -> pods.put(pod.name(), pod));
    RackTopology formation = RackTopology.of(observed);
    PodRevisions revisions = PodRevisions.of(observed);
    List<String> told = formation.pods();
    SafetyContext whole =
        new SafetyContext(
            observed, ledger, formation, revisions, pods, subjects, apart, Set.of(), told,
            List.of(), now);
    Set<String> ignored = whole.ignorable(leaving);
    List<String> members =
        told.stream()
            .filter(pod -> !ignored.contains(pod) && !(apart && subjects.contains(pod)))
            .toList();
    return new SafetyContext(
        observed,
        ledger,
        formation,
        revisions,
        pods,
        subjects,
        apart,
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
   * Pods that were never started, up to the number the user names for each rack; what this operator
   * itself restarted is never among them, or a bad change would run on into the next pod. Where a
   * pod leaves for good, those that are to follow it and never belonged to the cluster need no such
   * leave; those that are to stay do, since growing comes before shrinking.
   */
  private Set<String> ignorable(boolean leaving) {
    Set<String> own =
        ledger
            .disruption()
            .current()
            .filter(undertaking -> undertaking.type() instanceof DisruptionType.Restart)
            .map(undertaking -> undertaking.pods().keySet())
            .orElse(Set.of());
    Set<String> ignorable = new TreeSet<>();
    for (RackStatefulSet set : formation.sets()) {
      set.pods().stream()
          .filter(pod -> !subjects.contains(pod) && !own.contains(pod) && isWaiting(pod))
          .limit(spec().rackConfig().maxIgnorablePods().of(set.replicas()))
          .forEach(ignorable::add);
    }
    if (leaving) {
      formation.sets().stream()
          .flatMap(set -> set.pods().stream().skip(set.target()))
          .filter(pod -> !subjects.contains(pod) && isStrange(pod))
          .forEach(ignorable::add);
    }
    return ignorable;
  }

  private boolean isWaiting(String name) {
    return pod(name)
        .filter(pod -> pod.server() == ServerContainerState.ABSENT && !pod.terminating())
        .isPresent();
  }

  /** Whether a pod was never started, and none of its name was in the cluster at its last calm. */
  boolean isStrange(String name) {
    return server(pods, name) == ServerContainerState.ABSENT
        && ledger
            .disruption()
            .lastStable()
            .filter(calm -> !calm.pods().containsKey(name))
            .isPresent();
  }

  /** Whether a pod waits for a volume that went with its Kubernetes node. */
  boolean isStranded(String name) {
    return pod(name).filter(pod -> LostLocalPvcs.hold(observed, pod)).isPresent();
  }

  Optional<ObservedPod> pod(String name) {
    return Optional.ofNullable(pods.get(name));
  }

  /** What a member's server answered. */
  Reading<AerospikeNodeInfo> node(String pod) {
    return observed.node(pod);
  }

  /**
   * Whether nobody ever saw this cluster come together, so that it has no records. The status may
   * have been lost, and clients write into a cluster that is not whole: servers that hold records
   * are proof against it.
   */
  boolean isNew() {
    return ledger.disruption().lastStable().isEmpty()
        && observed.resource().status().appliedSpec().isEmpty()
        && NamespaceHealthChecks.records(this).values().stream().allMatch(count -> count == 0);
  }

  /**
   * Whether the server of a pod may run and does not say what it holds: clients reach one whose
   * probe fails, also before the others of its cluster are there.
   */
  boolean mayHoldRecords(String name) {
    return !server(pods, name).isKnownToBeDown() && node(name).known().isEmpty();
  }

  /** Whether the user allows the loss of every namespace that is configured. */
  boolean isConsentedWhole() {
    List<String> names = new ServerConfig(spec().aerospikeConfig()).namespaceNames();
    return !names.isEmpty() && names.stream().allMatch(consent()::covers);
  }

  DataLossOverride consent() {
    return DataLossOverride.of(observed.resource());
  }

  ClusterSpec spec() {
    return observed.resource().spec();
  }

  /**
   * The sizes that the members' cluster may have. A subject whose server is not ready may be in it
   * all the same, as when only its probe fails.
   */
  Set<Integer> sizes() {
    int size = members.size();
    boolean mayBeIn = apart && subjects.stream().noneMatch(pod -> isReady(observed, pod));
    return mayBeIn ? Set.of(size, size + 1) : Set.of(size);
  }
}
