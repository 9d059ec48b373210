package io.acko.domain.reconcile.report;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.DepartingPods;
import io.acko.domain.disruption.facts.RevertedSetting;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.policy.Computation;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.policy.resize.InPlaceChange;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.state.topology.PodRevisionComparison;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.NamespaceStatus;
import io.acko.domain.status.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Compares the observed cluster with the desired state.
 *
 * @param desired the desired number of pods
 * @param ready the number of ready pods
 * @param podProblems the pods that are known not to run, each with the cause
 * @param outdated pods that need a restart to match the spec
 * @param dynamicPending pods that need only a dynamic change to match the spec
 * @param resizePending pods that get their new pod spec without a restart
 * @param revisionPending pods that match the spec but were created by an older operator version
 * @param unobservedStatefulSet a StatefulSet whose controller has not observed its latest
 *     generation, so its revision is not reliable
 * @param surplus the number of pods to remove
 * @param removedRackResources leftover objects of removed racks
 * @param configPending pods that do not have the desired configuration
 * @param size the cluster size, if the Aerospike nodes of all ready or joining pods agree on it
 * @param membershipProblem why the Aerospike nodes do not form one cluster; empty if they do
 * @param migrations the total of partitions left to migrate; empty unless the Aerospike nodes of
 *     all ready or joining pods responded
 */
record ClusterHealth(
    int desired,
    int ready,
    List<Problem> podProblems,
    List<String> outdated,
    List<String> dynamicPending,
    List<String> resizePending,
    List<String> revisionPending,
    Optional<String> unobservedStatefulSet,
    int surplus,
    List<String> removedRackResources,
    List<String> configPending,
    Optional<Integer> size,
    Optional<String> membershipProblem,
    Optional<Long> migrations,
    SortedMap<String, NamespaceStatus> namespaces,
    ServiceProblems service) {
  private static final Set<ObjectKind> OF_A_RACK =
      Set.of(ObjectKind.STATEFUL_SET, ObjectKind.CONFIG_MAP);

  /**
   * Compares the cluster with the spec that is in effect. Only {@code configPending} is computed
   * from {@code requested}, the user's latest spec.
   */
  static ClusterHealth of(SafetyContext inEffect, ClusterSpec requested, ComputationCache cache) {
    ObservedCluster observed = inEffect.observed();
    ClusterSpec spec = observed.spec();
    List<ObservedPod> serving =
        observed.pods().stream()
            .filter(pod -> (pod.ready() || pod.isJoining()) && !pod.terminating())
            .toList();
    List<AerospikeNodeInfo> nodes =
        serving.stream().flatMap(pod -> observed.node(pod.name()).known().stream()).toList();
    boolean all = nodes.size() == serving.size() && !nodes.isEmpty();
    PodRevisionComparison revisions = inEffect.revisions();
    List<String> dynamic = DynamicConfigPlan.podsWithoutRestart(observed);
    List<String> inPlace = InPlaceChange.podsWithoutRestart(inEffect);
    SortedMap<String, NamespaceStatus> namespaces =
        NamespaceStatusCalculator.of(observed, observed.status().namespaces());
    boolean changesConfig =
        observed.storedState().dynamicConfig().isPresent()
            || !RevertedSetting.toRestore(inEffect).isEmpty()
            || !configPending(observed, observed.spec(), cache).isEmpty();
    return new ClusterHealth(
        isHibernated(observed) ? 0 : spec.size(),
        (int) serving.stream().filter(ObservedPod::ready).count(),
        new PendingPods(observed)
            .problems(
                inEffect.now(),
                pod -> DepartingPods.haveCopiesElsewhere(inEffect.withStoredState(), List.of(pod))),
        revisions.outdated().keySet().stream()
            .filter(pod -> !dynamic.contains(pod) && !inPlace.contains(pod))
            .toList(),
        dynamic,
        inPlace,
        revisions.pending(),
        revisions.unobserved().stream().findFirst(),
        surplus(observed),
        removedRackResources(observed),
        configPending(observed, requested, cache),
        all ? agreedSize(nodes) : Optional.empty(),
        membershipProblem(observed, serving, nodes),
        all ? migrations(nodes) : Optional.empty(),
        namespaces,
        ServiceProblems.of(observed, namespaces, changesConfig, cache));
  }

  /** Returns whether the cluster is hibernated and all its pods are gone. */
  static boolean isHibernated(ObservedCluster observed) {
    return observed.resource().lifecycle().isHibernated()
        && observed.pods().isEmpty()
        && RackTopology.of(observed).pods().isEmpty();
  }

  /**
   * Counts the pods to remove, including those that still run although their StatefulSet has
   * shrunk.
   */
  private static int surplus(ObservedCluster observed) {
    RackTopology topology = RackTopology.of(observed);
    long scaledDown =
        observed.startedServers().stream()
            .filter(server -> topology.forPod(server.pod()).isEmpty())
            .count();
    return (int) scaledDown
        + topology.statefulSets().stream().mapToInt(RackStatefulSet::surplus).sum();
  }

  boolean rejectsWrites() {
    return namespaces.values().stream().anyMatch(namespace -> namespace.stopWrites().isPresent());
  }

  boolean allPodsReady() {
    return desired > 0 && ready == desired;
  }

  private static List<String> removedRackResources(ObservedCluster observed) {
    ClusterResource resource = observed.resource();
    List<Integer> listed = resource.spec().racks().stream().map(Rack::id).toList();
    return observed.objects().values().stream()
        .filter(object -> resource.manages(object))
        .map(ObservedObject::ref)
        .filter(ref -> OF_A_RACK.contains(ref.kind()))
        .filter(ref -> resource.names().rackOf(ref).filter(id -> !listed.contains(id)).isPresent())
        .map(ObjectRef::toString)
        .toList();
  }

  private static List<String> configPending(
      ObservedCluster observed, ClusterSpec spec, ComputationCache cache) {
    Map<Integer, String> hashes = new TreeMap<>();
    for (Rack rack : spec.racks()) {
      JsonObject files =
          observed
              .object(observed.names().configMap(rack.id()))
              .map(map -> map.body().map("data"))
              .orElse(JsonObject.EMPTY);
      // If the ConfigMap does not have the desired replication factor yet, the rack's pods count as
      // pending even if their configuration hash matches.
      if (!ReplicationFactors.of(spec)
          .differFrom(cache.get(new Computation.FactorsInFile(files)))) {
        hashes.put(rack.id(), ServerConfig.of(spec, rack).hash(observed.names()));
      }
    }
    return observed.pods().stream()
        .filter(pod -> !pod.revision().configHash().equals(hashes.getOrDefault(pod.rack(), "")))
        .map(ObservedPod::name)
        .toList();
  }

  private static Optional<Integer> agreedSize(List<AerospikeNodeInfo> nodes) {
    Set<Optional<Integer>> sizes =
        nodes.stream().map(node -> node.membership().size().known()).collect(Collectors.toSet());
    return sizes.size() == 1 ? sizes.iterator().next() : Optional.empty();
  }

  private static Optional<Long> migrations(List<AerospikeNodeInfo> nodes) {
    List<Long> counts =
        nodes.stream()
            .flatMap(node -> node.migrations().partitionsRemaining().known().stream())
            .toList();
    return counts.size() == nodes.size()
        ? Optional.of(counts.stream().mapToLong(Long::longValue).sum())
        : Optional.empty();
  }

  private static Optional<String> membershipProblem(
      ObservedCluster observed, List<ObservedPod> serving, List<AerospikeNodeInfo> nodes) {
    List<String> unreachable = new ArrayList<>();
    for (ObservedPod pod : serving) {
      unknown(observed.node(pod.name())).ifPresent(why -> unreachable.add(pod.name() + ": " + why));
    }
    if (!unreachable.isEmpty()) {
      return Optional.of("Aerospike nodes do not respond: " + String.join("; ", unreachable));
    }
    List<String> names = serving.stream().map(ObservedPod::name).toList();
    if (nodes.stream().map(node -> node.membership().key()).distinct().count() > 1) {
      return Optional.of(
          "Aerospike nodes report different cluster keys: " + observed.describeClusters(names));
    }
    List<String> outside =
        names.stream()
            .filter(pod -> !observed.node(pod).map(node -> isMemberOf(names.size(), node)).is(true))
            .toList();
    return outside.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "Aerospike nodes have not formed a cluster of "
                + names.size()
                + " yet: "
                + String.join(", ", outside));
  }

  private static Optional<String> unknown(Reading<AerospikeNodeInfo> reading) {
    return switch (reading) {
      case Reading.Known<AerospikeNodeInfo>(AerospikeNodeInfo node) ->
          node.membership()
              .unknown()
              .or(() -> node.migrations().allowed().unknownReason())
              .or(() -> node.migrations().partitionsRemaining().unknownReason());
      case Reading.Unknown<AerospikeNodeInfo>(String why) -> Optional.of(why);
    };
  }

  /**
   * Returns whether the node is in an intact cluster of this size and has rebalanced. After a
   * membership change, a node allows migrations again only when it has rebalanced.
   */
  private static boolean isMemberOf(int size, AerospikeNodeInfo node) {
    return node.membership().size().is(size)
        && node.membership().integrity().is(true)
        && node.membership().member().is(true)
        && node.migrations().allowed().is(true);
  }
}
