package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The first of the consecutive observations in which the same pods reported the same cluster key,
 * with or without migrations. It lets the stability window overlap with them (ADR 0018).
 *
 * <p>It is not persisted, because that would cost a status write for each key. A new operator
 * process starts with its own first observation.
 *
 * @param at when the Aerospike nodes had answered
 */
public record FirstKeyReading(String clusterKey, List<Uid> pods, Instant at) {
  public FirstKeyReading {
    pods = List.copyOf(pods);
  }

  /**
   * Returns the previous reading if the observation repeats it, and otherwise a new one or none.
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

  /** A crashing sidecar is Ready between its crashes, so each crash starts the window again. */
  private static Optional<String> key(ObservedCluster observed, ObservedPod pod) {
    Reading<AerospikeNodeInfo> node = observed.node(pod.name());
    return node.known()
        .filter(_ -> !pod.isFailing())
        .map(AerospikeNodeInfo::membership)
        .filter(one -> one.member().is(true) && one.integrity().is(true))
        .flatMap(one -> one.key().known());
  }
}
