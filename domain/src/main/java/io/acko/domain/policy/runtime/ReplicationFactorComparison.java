package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.disruption.facts.OrphanNodes;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.topology.PendingPods;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Compares the desired replication factors with those of the running nodes and the ConfigMaps. */
record ReplicationFactorComparison(ReconcileContext context, ReplicationFactors desired) {

  private ObservedCluster observed() {
    return context.observed();
  }

  /**
   * Returns whether a ConfigMap would start a node with a replication factor other than the desired
   * one.
   */
  boolean configMapsDiffer() {
    return observed()
        .objects(ObjectKind.CONFIG_MAP)
        .filter(object -> isOfARack(object.ref()))
        .map(context::replicationFactorsIn)
        .anyMatch(desired::differFrom);
  }

  private boolean isOfARack(ObjectRef ref) {
    return context.owned(ref).isPresent() && context.names().rackOf(ref).isPresent();
  }

  /** Returns the nodes that are known to run with a different replication factor. */
  List<AerospikeEndpoint> outdatedNodes() {
    return observed().startedServers().stream()
        .filter(node -> observed().servers().contains(node) || isOrphan(node.pod()))
        .filter(node -> running(node.pod()).known().filter(desired::differFrom).isPresent())
        .toList();
  }

  /**
   * Returns whether at least one node already runs factors that are at least as high as the desired
   * ones.
   */
  boolean addsNoReplicas() {
    return observed().startedServers().stream()
        .flatMap(node -> running(node.pod()).known().stream())
        .anyMatch(
            present ->
                desired.byNamespace().entrySet().stream()
                    .allMatch(
                        factor ->
                            present.byNamespace().getOrDefault(factor.getKey(), factor.getValue())
                                >= factor.getValue()));
  }

  /**
   * Returns whether the server is an orphan: it answers commands, but could not join the cluster
   * and never becomes ready.
   */
  private boolean isOrphan(String pod) {
    return OrphanNodes.isOrphan(observed(), pod);
  }

  private Reading<ReplicationFactors> running(String pod) {
    return observed().node(pod).flatMap(ReplicationFactors::of);
  }

  /**
   * Returns the commands that set the desired factors on a node; none if its factors are unknown.
   */
  List<AdminCommand> commands(String pod) {
    return running(pod).known().map(desired::commandsFrom).orElse(List.of());
  }

  /**
   * Describes the nodes whose replication factors are unknown or about to change. A pod that is
   * down or never started is not awaited, because it may be waiting for this change.
   */
  List<String> unknown() {
    List<String> unknown = new ArrayList<>();
    for (ObservedPod pod : observed().pods()) {
      switch (pod.server()) {
        case ABSENT, ENDED -> {}
        case RUNNING -> {
          if (pod.terminating() || !isOrphan(pod.name()) || running(pod.name()).known().isEmpty()) {
            unknown.add(PendingPods.mayHang(pod.name()));
          }
        }
        case UNKNOWN ->
            unknown.add("the state of the Aerospike container in " + pod.name() + " is unknown");
        case JOINING, READY -> {
          if (pod.terminating()) {
            unknown.add(pod.name() + " is terminating");
          } else {
            running(pod.name())
                .unknownReason()
                .ifPresent(
                    why ->
                        unknown.add(pod.name() + " did not report its replication factor: " + why));
          }
        }
      }
    }
    return unknown;
  }

  /**
   * Returns whether the cluster is stable but does not use its configured replication factor yet.
   * The command {@code recluster} makes that factor take effect.
   */
  boolean needsRecluster() {
    return observed().servers().stream()
            .allMatch(
                node -> observed().node(node.pod()).known().filter(this::isStable).isPresent())
        && observed().servers().stream()
            .flatMap(this::namespaces)
            .anyMatch(ReplicationFactorComparison::isLagging);
  }

  /**
   * Returns whether the node has no migrations, and counts exactly the members that the operator
   * queried. A further member might have a different factor, and a recluster would then stall the
   * whole cluster (server 8.1.2).
   */
  private boolean isStable(AerospikeNodeInfo node) {
    return node.membership().size().is(observed().servers().size())
        && node.migrations().allowed().is(true)
        && node.migrations().partitionsRemaining().is(0L);
  }

  private Stream<ObservedNamespace> namespaces(AerospikeEndpoint node) {
    return observed().node(node.pod()).known().stream()
        .flatMap(one -> one.namespaces().known().stream())
        .flatMap(all -> all.values().stream());
  }

  private static boolean isLagging(ObservedNamespace namespace) {
    Reading<Integer> expected =
        namespace
            .configuredReplicationFactor()
            .flatMap(factor -> namespace.clusterSize().map(size -> Math.min(factor, size)));
    return expected
        .flatMap(factor -> namespace.replicationFactor().map(now -> now > 0 && !now.equals(factor)))
        .is(true);
  }
}
