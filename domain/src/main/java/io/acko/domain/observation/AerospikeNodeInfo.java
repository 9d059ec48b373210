package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What one server says of itself and its cluster, each fact as its answer or why there is none.
 *
 * @param nodeId upper-case hex
 * @param build the version that runs, such as {@code 8.1.2.0}
 * @param endpoints {@code service-clear-std}
 * @param namespaces by name
 */
public record AerospikeNodeInfo(
    Reading<String> nodeId,
    Reading<String> clusterName,
    Reading<String> build,
    Reading<List<String>> endpoints,
    ObservedMembership membership,
    ObservedMigrations migrations,
    AerospikeProcessInfo host,
    Reading<SortedMap<String, ObservedNamespace>> namespaces) {

  /** Of how many records of a namespace it is the master; 0 where it has no such namespace. */
  public Reading<Long> masterObjects(String namespace) {
    return namespaces.then(
        all ->
            Optional.ofNullable(all.get(namespace))
                .map(ObservedNamespace::masterObjects)
                .orElse(new Reading.Known<>(0L)));
  }
}
