package io.acko.domain.state.storage;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.validation.CommunityDataLimit;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.Quantity;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Storage;
import io.acko.domain.spec.Volume;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds the pods in which no server can start, because their storage exceeds the {@link
 * CommunityDataLimit}.
 *
 * <p>Validation knows only the sizes in the spec. A raw device can be larger: it may have been
 * expanded by hand, or be a local disk that exceeds the request. A running server does not notice
 * that, so the cluster looks healthy until a server stops.
 *
 * @param pods the storage of each such pod, by name
 */
public record OversizedStorage(SortedMap<String, CommunityDataLimit> pods) {
  public OversizedStorage {
    pods = ImmutableSortedMap.copyOf(pods);
  }

  /** Finds the pods that cannot start now, with the configuration in their ConfigMap. */
  public static OversizedStorage now(ObservedCluster observed) {
    return find(
        observed,
        rack ->
            observed
                .configMapEntry(rack.id(), PersistedKey.AEROSPIKE_CONF.key())
                .flatMap(text -> ConfParser.parse(text).known())
                .map(conf -> conf.blocks("namespace"))
                .orElseGet(() -> specified(observed, rack)));
  }

  /** Finds the pods that could not start with the configuration in the spec. */
  public static OversizedStorage withSpec(ObservedCluster observed) {
    return find(observed, rack -> specified(observed, rack));
  }

  private static List<ConfBlock> specified(ObservedCluster observed, Rack rack) {
    return ServerConfig.of(observed.spec(), rack)
        .withoutSeeds(observed.names(), observed.spec())
        .blocks("namespace");
  }

  private static OversizedStorage find(
      ObservedCluster observed, Function<Rack, List<ConfBlock>> configuration) {
    SortedMap<String, CommunityDataLimit> pods = new TreeMap<>();
    for (RackStatefulSet set : RackTopology.of(observed).statefulSets()) {
      Rack rack = observed.resource().rack(set.id());
      // The pods of a removed rack keep their volumes, whatever the spec gives their successors.
      Storage storage =
          observed
              .resource()
              .appliedSpec()
              .filter(_ -> observed.spec().rack(set.id()).isEmpty())
              .orElse(observed.spec())
              .storageOf(rack);
      // Without raw devices, validation has already checked the limit.
      if (storage.volumes().stream().noneMatch(one -> one.isBlock() || one.isHostPath())) {
        continue;
      }
      List<ConfBlock> namespaces = configuration.apply(rack);
      List<Pvc> pvcs = ClusterPvcs.of(observed).all();
      for (String pod : set.pods()) {
        CommunityDataLimit limit =
            CommunityDataLimit.of(
                namespaces,
                path ->
                    storage
                        .deviceAt(path)
                        .map(volume -> bytesOf(volume, pod, pvcs))
                        .orElseGet(() -> reportedBytes(observed, pod, namespaces, path)));
        if (limit.isExceeded()) {
          pods.put(pod, limit);
        }
      }
    }
    return new OversizedStorage(pods);
  }

  /** A pending expansion counts, because it can finish at any time and cannot be undone. */
  private static long bytesOf(Volume volume, String pod, List<Pvc> pvcs) {
    return pvcs.stream()
        .filter(pvc -> pvc.pod().equals(pod) && pvc.volume().equals(volume.name()))
        .flatMap(pvc -> Stream.of(pvc.capacity(), pvc.requested()))
        .flatMap(size -> Quantity.parse(size).stream())
        .mapToLong(BigDecimal::longValue)
        .max()
        .orElse(volume.bytes());
  }

  /**
   * Only the running server knows the size of a device without a PVC. It reports the sum of a
   * namespace's devices, so each is taken to have the mean size.
   */
  private static long reportedBytes(
      ObservedCluster observed, String pod, List<ConfBlock> namespaces, String path) {
    return namespaces.stream()
        .filter(
            namespace ->
                namespace.block("storage-engine").stream()
                    .flatMap(engine -> engine.settings("device"))
                    .anyMatch(device -> device.values().contains(path)))
        .flatMap(
            namespace ->
                observed
                    .node(pod)
                    .flatMap(AerospikeNodeInfo::namespaces)
                    .known()
                    .map(all -> all.get(String.join("", namespace.label())))
                    .stream())
        .map(ObservedNamespace::storage)
        .filter(usage -> usage.devices() > 0)
        .mapToLong(usage -> usage.totalBytes().known().orElse(0L) / usage.devices())
        .findFirst()
        .orElse(0);
  }

  public boolean includes(String pod) {
    return pods.containsKey(pod);
  }

  /** Returns the finding for these pods only. */
  public OversizedStorage among(Collection<String> names) {
    SortedMap<String, CommunityDataLimit> selected = new TreeMap<>(pods);
    selected.keySet().retainAll(names);
    return new OversizedStorage(selected);
  }

  /**
   * Describes the excess and its cure; empty if there is no such pod.
   *
   * @param size the number of pods in the spec
   */
  public Optional<Obstacle> obstacle(int size) {
    return pods.values().stream()
        .map(CommunityDataLimit::gibibytes)
        .max(Comparator.naturalOrder())
        .map(
            gibibytes ->
                Obstacle.of(
                        "no server can start in %s: the raw devices make room for %d GiB of unique data (size / (2 x replication-factor)), and the Community Edition limit is 640 GiB"
                            .formatted(String.join(", ", pods.keySet()), gibibytes))
                    .withAction(cure(size)));
  }

  /** A volume cannot shrink, but a higher replication factor lets more storage count as copies. */
  private String cure(int size) {
    String smaller = "replace the racks by racks with smaller volumes";
    for (int factor = 2; factor <= ClusterSpec.MAX_SIZE; factor++) {
      if (fitsWith(factor)) {
        return "raise replication-factor to %d in namespace %s%s, which needs no restart; if the records do not fit then, %s"
            .formatted(
                factor,
                String.join(" and ", namespacesBelow(factor)),
                size < factor ? " and spec.size to " + factor + " in one edit" : "",
                smaller);
      }
    }
    return smaller;
  }

  private boolean fitsWith(int factor) {
    return pods.values().stream().noneMatch(one -> one.withFactorOfAtLeast(factor).isExceeded());
  }

  private List<String> namespacesBelow(int factor) {
    return pods.values().stream()
        .flatMap(limit -> limit.namespaces().stream())
        .filter(share -> share.factor() < factor)
        .map(CommunityDataLimit.Share::namespace)
        .distinct()
        .toList();
  }
}
