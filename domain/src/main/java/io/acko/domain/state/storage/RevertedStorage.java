package io.acko.domain.state.storage;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.RemovedRacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * A namespace that would lose records because the user has reverted an increase of its storage.
 *
 * <p>Suppose that an edit enlarges or adds data files, some pods restart with them, and the user
 * then reverts the edit. Validation accepts the revert, because it compares with the last fully
 * applied spec. But the next restart of those pods would truncate or drop files that now hold
 * records.
 *
 * @param problem a text that names the field, its values and the fix. In a message, it follows the
 *     name of the namespace
 */
public record RevertedStorage(String namespace, String problem) {

  /**
   * Returns the namespaces that would lose records if the spec were written to a rack's ConfigMap.
   *
   * @param mayHoldOnlyCopy tests a pod that is down, and a namespace
   */
  public static Stream<RevertedStorage> find(
      ObservedCluster observed, BiPredicate<String, String> mayHoldOnlyCopy) {
    ClusterSpec spec = observed.spec();
    ClusterSpec applied = observed.resource().appliedSpec().orElse(spec);
    RackTopology topology = RackTopology.of(observed);
    return RemovedRacks.withDesired(observed).stream()
        .flatMap(rack -> inRack(observed, topology, mayHoldOnlyCopy, applied, rack));
  }

  private static Stream<RevertedStorage> inRack(
      ObservedCluster observed,
      RackTopology topology,
      BiPredicate<String, String> mayHoldOnlyCopy,
      ClusterSpec applied,
      Rack rack) {
    ClusterSpec spec = observed.spec();
    Rack before = applied.rackOr(rack);
    List<String> validated =
        List.of(
            ServerConfig.of(spec, rack).hash(observed.names()),
            ServerConfig.of(applied, before).hash(observed.names()));
    List<String> pods = topology.forRack(rack.id()).map(RackStatefulSet::pods).orElse(List.of());
    // A rack that is removed from the spec falls back to its last fully applied settings, which
    // also reverts an unfinished edit. The message then advises keeping the rack for now.
    String other =
        spec.rack(rack.id()).isEmpty() ? ", keep its rack until the cluster is Ready" : "";
    List<RevertedStorage> reverted = new ArrayList<>();
    for (String pod : pods) {
      if (observed.pod(pod).map(ObservedPod::runningHash).filter(validated::contains).isPresent()) {
        continue;
      }
      List<NamespaceStorage> inFile =
          NamespaceStorage.inConfigMap(observed, rack.id(), applied.storageOf(before));
      for (NamespaceStorage desired : NamespaceStorage.of(spec, rack, observed.names())) {
        inFile.stream()
            .filter(written -> written.name().equals(desired.name()))
            .filter(written -> !written.filesReadBy(desired).isEmpty())
            .flatMap(written -> problem(observed, mayHoldOnlyCopy, pod, written, desired).stream())
            .forEach(problem -> reverted.add(new RevertedStorage(desired.name(), problem + other)));
      }
    }
    return reverted.stream();
  }

  /**
   * Describes how a restart would truncate or drop a data file of the pod; empty if the revert is
   * allowed for this pod.
   *
   * @param written the storage in the rack's ConfigMap, from before the revert
   * @param desired the storage in the spec, after the revert
   */
  private static Optional<String> problem(
      ObservedCluster observed,
      BiPredicate<String, String> mayHoldOnlyCopy,
      String pod,
      NamespaceStorage written,
      NamespaceStorage desired) {
    var node = observed.node(pod).flatMap(AerospikeNodeInfo::namespaces).known();
    var reported = node.map(all -> all.get(desired.name())).map(ObservedNamespace::storage);
    // A node that does not respond is assumed to use the files in the ConfigMap. If it is down, the
    // revert may be the fix, and is allowed unless the pod may hold a record's only replica.
    boolean down = isDown(observed, pod);
    if (reported.isEmpty()
        && (node.isPresent() || (down && !mayHoldOnlyCopy.test(pod, desired.name())))) {
      return Optional.empty();
    }
    long size =
        reported
            .map(usage -> usage.settings().get(CapacitySetting.FILE_SIZE))
            .orElse(written.fileSize().orElseThrow().longValue());
    if (written.isTruncatedBy(desired) && size > desired.fileSize().orElseThrow().longValue()) {
      return Optional.of(
          "has storage-engine.filesize %s, which would truncate the files of %s. Set it to %s again, or give every file a new name"
              .formatted(desired.fileSize().orElseThrow(), pod, size));
    }
    int count = reported.map(usage -> usage.files() + usage.devices()).orElse(Integer.MAX_VALUE);
    Optional<StorageLocation> missing = written.filesMissingFrom(desired.files()).findFirst();
    if (missing.isEmpty() || count <= written.filesReadBy(desired).size()) {
      return Optional.empty();
    }
    return Optional.of(
        "lacks %s in storage-engine, where %s may store records. Add it again, or replace all files or devices"
            .formatted(missing.get().text(), pod));
  }

  private static boolean isDown(ObservedCluster observed, String name) {
    Optional<ObservedPod> pod = observed.pod(name);
    return pod.isEmpty()
        || pod.get().server() == ServerContainerState.ABSENT
        || pod.get().containers().problem().isPresent();
  }
}
