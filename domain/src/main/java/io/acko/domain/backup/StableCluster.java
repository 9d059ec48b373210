package io.acko.domain.backup;

import io.acko.domain.backup.job.JobTask;
import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.Load;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.RestoreSpec;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * A cluster that is stable and has every partition, so that it can be backed up or restored.
 *
 * @param key the cluster key that all nodes report
 * @param pods the pods of its members
 */
record StableCluster(ObservedCluster observed, String key, List<String> pods) {

  /** Returns the stable cluster, or why it is not known to be stable. */
  static Reading<StableCluster> of(ObservedCluster observed, Instant now) {
    if (observed.resource().isHibernatedOrResuming()) {
      return new Reading.Unknown<>("it is hibernated or resuming");
    }
    PersistedOperatorState state = observed.resource().status().operatorState();
    SafetyContext cluster = SafetyContext.of(observed, state, now);
    return switch (DisruptionGuard.checkStable(cluster)) {
      case SafetyResult.Unsafe(var blockers) ->
          new Reading.Unknown<>(blockers.getFirst().message());
      case SafetyResult.Safe(String key) ->
          state.disruption().lastStable().filter(last -> last.clusterKey().equals(key)).isPresent()
              ? withAllPartitions(cluster, key)
              : new Reading.Unknown<>("its status does not show yet whether records were lost");
    };
  }

  /**
   * Returns the cluster if every partition is available. The safety checks may ignore some unready
   * pods. If those pods could hold all replicas of a partition, the result is unknown, because a
   * backup would read that partition as empty.
   */
  private static Reading<StableCluster> withAllPartitions(SafetyContext context, String key) {
    ObservedCluster observed = context.observed();
    Set<String> ignored = context.ignored();
    List<String> pods =
        observed.pods().stream()
            .map(ObservedPod::name)
            .filter(pod -> !ignored.contains(pod))
            .toList();
    StableCluster cluster = new StableCluster(observed, key, pods);
    if (cluster.namespaces().isEmpty()) {
      return new Reading.Unknown<>("no Aerospike node reports a namespace");
    }
    return cluster.namespaces().stream()
        .filter(name -> !ignored.isEmpty() && context.records().couldHoldAllCopies(ignored, name))
        .<Reading<StableCluster>>map(
            name ->
                new Reading.Unknown<>(
                    "some records of namespace %s may exist only on %s"
                        .formatted(name, String.join(", ", ignored))))
        .findFirst()
        .orElse(new Reading.Known<>(cluster));
  }

  /**
   * Returns the Aerospike nodes for a Job, with the image of a running pod. The image in the spec
   * is not used, because it may not exist.
   */
  JobTask.Servers servers() {
    ObjectNames names = observed.resource().names();
    List<JobTask.Node> nodes =
        observed.startedServers().stream()
            .filter(server -> pods.contains(server.pod()))
            .map(server -> new JobTask.Node(names.podAddress(server.pod()), server.port()))
            .toList();
    return new JobTask.Servers(
        nodes, key, observed.pod(pods.getFirst()).orElseThrow().revision().image());
  }

  /**
   * Returns the namespaces that the nodes have. During a change, they can differ from the
   * namespaces in the spec.
   */
  List<String> namespaces() {
    return namespacesOfNodes().flatMap(all -> all.keySet().stream()).distinct().sorted().toList();
  }

  /** Returns the state of a namespace on each node that has it. */
  Stream<ObservedNamespace> onNodes(String namespace) {
    return namespacesOfNodes().flatMap(all -> Stream.ofNullable(all.get(namespace)));
  }

  /**
   * Predicts whether the backup fits into a namespace. The current time matters only for
   * predictions about a starting server. A restore starts no server, so {@code Instant.MAX} is
   * passed as a placeholder.
   */
  Reading<Assessment> restoring(
      String namespace, Load backup, RestoreSpec.ExistingRecords existing) {
    return ClusterCapacity.of(observed, pods, Instant.MAX)
        .map(cluster -> cluster.restoring(namespace, backup, existing));
  }

  /** Returns the number of records in a namespace. */
  Reading<Long> records(String namespace) {
    return pods.stream()
        .map(pod -> observed.node(pod).flatMap(node -> node.masterObjects(namespace)))
        .reduce(new Reading.Known<>(0L), (sum, count) -> sum.flatMap(a -> count.map(b -> a + b)));
  }

  private Stream<SortedMap<String, ObservedNamespace>> namespacesOfNodes() {
    return pods.stream()
        .flatMap(pod -> observed.node(pod).flatMap(AerospikeNodeInfo::namespaces).known().stream());
  }
}
