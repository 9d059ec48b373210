package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.disruption.facts.OrphanNodes;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.OversizedStorage;
import io.acko.domain.state.topology.PendingPods;
import java.util.List;
import java.util.Optional;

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

  /**
   * Returns the serving nodes that are known to run with a different replication factor. A server
   * that has never joined is left out. The new factor would not let it join, and its old factor is
   * the proof that it is an orphan.
   */
  List<AerospikeEndpoint> outdatedNodes() {
    return observed().servers().stream()
        .filter(node -> !observed().node(node.pod()).map(OrphanNodes::hasNeverJoined).is(true))
        .filter(node -> isOutdated(node.pod()))
        .toList();
  }

  /** Returns the pods of the orphans that run with a different replication factor. */
  List<ObservedPod> outdatedOrphans() {
    return orphans().stream().filter(pod -> isOutdated(pod.name())).toList();
  }

  /** Returns the pods whose server is an orphan, except those that are terminating. */
  List<ObservedPod> orphans() {
    return observed().pods().stream()
        .filter(pod -> pod.isServerStarted() && !pod.terminating() && isOrphan(pod.name()))
        .toList();
  }

  private boolean isOutdated(String pod) {
    return running(pod).map(desired::differFrom).is(true);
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
  List<Obstacle> unknown() {
    return observed().pods().stream().flatMap(pod -> whyUnknown(pod).stream()).toList();
  }

  private Optional<Obstacle> whyUnknown(ObservedPod pod) {
    String name = pod.name();
    return switch (pod.server()) {
      case ABSENT, ENDED -> Optional.empty();
      case RUNNING ->
          mayRunUnknownServer(pod)
              ? Optional.of(PendingPods.mayHang(observed(), name))
              : Optional.empty();
      case UNKNOWN ->
          Optional.of(
              Obstacle.of("the state of the Aerospike container in " + name + " is unknown"));
      case JOINING, READY ->
          pod.terminating()
              ? Optional.of(Obstacle.of(name + " is terminating"))
              : running(name)
                  .unknownReason()
                  .map(why -> Obstacle.of(name + " did not report its replication factor: " + why));
    };
  }

  /**
   * Returns whether an unready container may have a server that the new factor would miss. No
   * server can start with {@link OversizedStorage}, so such a container only waits for its start,
   * and it needs the new factor to get further.
   */
  private boolean mayRunUnknownServer(ObservedPod pod) {
    String name = pod.name();
    if (running(name).known().isEmpty()) {
      return !OversizedStorage.now(observed()).includes(name)
          && !isSilentOrphan(name)
          && !takesFactorFromConfigMap(name);
    }
    return pod.terminating() || !isOrphan(name);
  }

  /**
   * Returns whether the pod's agent shows that it has no server yet, or that its server waits while
   * no other one serves. The pod then gets the factor from the ConfigMap, and may need it to go on.
   */
  private boolean takesFactorFromConfigMap(String pod) {
    boolean waitsInOutage =
        observed().servers().isEmpty() && WaitingServers.isWaiting(observed(), pod);
    return observed()
        .agent(pod)
        .filter(agent -> agent.server() == AgentState.Server.NOT_STARTED || waitsInOutage)
        .isPresent();
  }

  /**
   * Returns whether one of the {@link WaitingServers} seems to stall the members, as an orphan
   * does. It cannot report its factor, and its pod starts it again once the ConfigMap has another
   * one.
   */
  private boolean isSilentOrphan(String pod) {
    List<AerospikeEndpoint> members = observed().servers();
    return WaitingServers.isWaiting(observed(), pod)
        && !members.isEmpty()
        && members.stream()
            .map(member -> observed().node(member.pod()))
            .allMatch(node -> node.flatMap(one -> one.migrations().allowed()).is(false));
  }

  /**
   * Returns whether the ConfigMaps and all serving nodes are known to have the desired factors. A
   * server that is still starting is not awaited, because it can load its records for a long time.
   */
  boolean isSetOnMembersAndConfigMaps() {
    return !configMapsDiffer()
        && outdatedNodes().isEmpty()
        && observed().pods().stream()
            .filter(pod -> pod.server() != ServerContainerState.RUNNING)
            .allMatch(pod -> whyUnknown(pod).isEmpty());
  }

  /**
   * Describes a namespace whose partitions are still distributed with another factor than the
   * desired one. A node that is between two rebalances is not considered, because it already counts
   * the new members.
   */
  Optional<String> notInEffect() {
    return observed().servers().stream()
        .flatMap(server -> observed().node(server.pod()).known().stream())
        .filter(node -> node.migrations().allowed().is(true))
        .flatMap(node -> node.namespaces().known().stream())
        .flatMap(all -> all.entrySet().stream())
        .flatMap(one -> notInEffect(one.getKey(), one.getValue()).stream())
        .findFirst();
  }

  private Optional<String> notInEffect(String name, ObservedNamespace namespace) {
    Integer factor = desired.byNamespace().get(name);
    if (factor == null
        || !(namespace.clusterSize() instanceof Reading.Known(Integer nodes))
        || !(namespace.replicationFactor() instanceof Reading.Known(Integer effective))) {
      return Optional.empty();
    }
    // A node holds at most one replica of a partition.
    int expected = Math.min(factor, nodes);
    if (effective == 0 || effective == expected) {
      return Optional.empty();
    }
    return Optional.of(
        "Namespace %s still uses replication factor %d instead of %d"
            .formatted(name, effective, expected));
  }

  /**
   * Returns why {@code recluster}, which makes a new factor take effect, cannot be sent yet; empty
   * if it can be sent.
   */
  Optional<Obstacle> obstacleToRecluster() {
    return unknown().stream().findFirst().or(() -> whyNotPrepared().map(Obstacle::of));
  }

  private Optional<String> whyNotPrepared() {
    return outdatedNodes().stream()
        .findFirst()
        .map(node -> node.pod() + " does not have the new factor yet")
        .or(
            () ->
                configMapsDiffer()
                    ? Optional.of("a ConfigMap does not have the new factor yet")
                    : Optional.empty())
        .or(
            () ->
                observed().servers().stream()
                    .flatMap(node -> whyUnstable(node.pod()).stream())
                    .findFirst());
  }

  /**
   * A node is stable if it has no migrations, and counts exactly the members that the operator
   * queried. A further member might have a different factor, and a recluster would then stall the
   * whole cluster (server 8.1.2).
   */
  private Optional<String> whyUnstable(String pod) {
    Reading<AerospikeNodeInfo> node = observed().node(pod);
    int servers = observed().servers().size();
    if (!node.flatMap(one -> one.membership().size()).is(servers)) {
      return Optional.of(pod + " does not report cluster size " + servers);
    }
    if (!node.flatMap(one -> one.migrations().allowed()).is(true)) {
      return Optional.of(pod + " has not finished the previous rebalance");
    }
    if (!node.flatMap(one -> one.migrations().partitionsRemaining()).is(0L)) {
      return Optional.of(pod + " is still migrating partitions");
    }
    return Optional.empty();
  }
}
