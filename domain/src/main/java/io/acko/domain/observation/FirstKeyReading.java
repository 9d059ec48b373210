package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Records since when all pods have reported their current cluster key. The cluster key is an
 * identifier that the Aerospike nodes agree on, and that changes whenever a node joins or leaves.
 *
 * <p>Before the operator disrupts a pod, the key must have stayed the same for some time, the
 * stability window. This record lets the window start while migrations are still running, instead
 * of after them (ADR 0018).
 *
 * <p>The record is kept only in memory, because storing it would cost a status write for each new
 * key. A restarted operator counts from its own first observation.
 *
 * @param at when the Aerospike nodes had answered
 */
public record FirstKeyReading(String clusterKey, List<Uid> pods, Instant at) {
  public FirstKeyReading {
    pods = List.copyOf(pods);
  }

  /**
   * Returns the previous reading if the cluster key and the pods are unchanged, and otherwise a new
   * reading. The result is empty unless all pods are healthy members with the same key.
   */
  public static Optional<FirstKeyReading> after(
      Optional<FirstKeyReading> previous, ObservedCluster observed, Instant now) {
    List<Optional<String>> keys =
        observed.pods().stream().map(pod -> key(observed, pod)).distinct().toList();
    if (keys.size() != 1) {
      return Optional.empty();
    }
    List<Uid> pods = observed.pods().stream().map(ObservedPod::uid).toList();
    return keys.getFirst()
        .map(
            key ->
                previous
                    .filter(one -> one.clusterKey.equals(key) && one.pods.equals(pods))
                    // A time in the future means that the clock was set back.
                    .filter(one -> !one.at.isAfter(now))
                    .orElseGet(() -> new FirstKeyReading(key, pods, now)));
  }

  /**
   * Returns the cluster key of a pod; empty if the pod is failing or is not a member of an intact
   * cluster. A pod with a crashing sidecar is Ready between the crashes, so each crash has to
   * restart the stability window.
   */
  private static Optional<String> key(ObservedCluster observed, ObservedPod pod) {
    Reading<AerospikeNodeInfo> node = observed.node(pod.name());
    return node.known()
        .filter(_ -> !pod.isFailing())
        .map(AerospikeNodeInfo::membership)
        .filter(one -> one.member().is(true) && one.integrity().is(true))
        .flatMap(one -> one.key().known());
  }
}
