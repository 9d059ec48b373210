package io.acko.domain.disruption.records;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the servers report about one Aerospike namespace. An added or removed namespace reaches the
 * servers one restart at a time, and meanwhile its records are distributed over the servers that
 * have it (server 8.1.2).
 */
public record NamespaceReports(ObservedCluster observed, String name) {
  /** Returns the pod's report; empty if the pod lacks the namespace or did not respond. */
  public Optional<ObservedNamespace> of(String pod) {
    return namespacesOf(pod).known().map(all -> all.get(name));
  }

  /** Returns those of the pods that report the namespace. */
  public List<String> podsWithIt(List<String> pods) {
    return pods.stream().filter(pod -> of(pod).isPresent()).toList();
  }

  /** Returns those of the pods that have the namespace, or did not report their namespaces. */
  public List<String> podsThatMayHaveIt(List<String> pods) {
    return pods.stream()
        .filter(pod -> !namespacesOf(pod).map(all -> all.containsKey(name)).is(false))
        .toList();
  }

  /** Returns whether the pod's server has partitions, which it gets only as a member. */
  public boolean hasPartitions(String pod) {
    return of(pod).filter(one -> !one.replicationFactor().is(0)).isPresent();
  }

  /**
   * Returns the lowest replication factor that a server with partitions is set to. It counts at
   * once, because the servers drop the other replicas at their next rebalance. A server without
   * partitions drops nothing, and may have started with an outdated factor.
   */
  public Optional<Integer> factorOfServers() {
    return observed.pods().stream()
        .map(ObservedPod::name)
        .filter(this::hasPartitions)
        .flatMap(pod -> of(pod).stream())
        .flatMap(one -> one.configuredReplicationFactor().known().stream())
        .min(Integer::compare);
  }

  /**
   * Returns the replication factor with which a cluster forms now. While no server has partitions,
   * that is the factor in the ConfigMaps. The spec does not decide, because a new factor can wait a
   * long time for room or for an absent pod.
   */
  public int factor() {
    return factorOfServers().or(this::factorInConfigMaps).orElse(1);
  }

  private Optional<Integer> factorInConfigMaps() {
    return observed
        .objects(ObjectKind.CONFIG_MAP)
        .map(configMap -> ReplicationFactors.inFile(configMap.body().map("data")))
        .flatMap(factors -> Stream.ofNullable(factors.byNamespace().get(name)))
        .min(Integer::compare);
  }

  /**
   * Returns how many replicas these members keep once their migrations have finished; empty unless
   * each of them reports that. A raised factor counts only after the rebalance that applies it.
   */
  public Optional<Integer> replicasOn(List<String> members) {
    List<ObservedNamespace> reports = members.stream().flatMap(pod -> of(pod).stream()).toList();
    List<Integer> effective =
        reports.stream().flatMap(one -> one.replicationFactor().known().stream()).toList();
    if (effective.size() < members.size()) {
      return Optional.empty();
    }
    Stream<Integer> configured =
        reports.stream().flatMap(one -> one.configuredReplicationFactor().known().stream());
    return Stream.concat(effective.stream(), configured).min(Integer::compare);
  }

  private Reading<? extends Map<String, ObservedNamespace>> namespacesOf(String pod) {
    return observed.node(pod).flatMap(AerospikeNodeInfo::namespaces);
  }
}
