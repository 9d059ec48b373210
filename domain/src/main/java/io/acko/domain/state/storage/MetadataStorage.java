package io.acko.domain.state.storage;

import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Storage;
import io.acko.domain.spec.Volume;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the pods of one rack store the system metadata: index definitions and UDFs.
 *
 * @param directory the path in the server container
 * @param mountedFrom the PVC volume that the operator mounts at that path; empty if the user's
 *     volumes already cover the directory, or if no PVC is suitable
 */
public record MetadataStorage(
    String directory, Optional<Volume> mountedFrom, StorageLocation location) {

  /** The directory that holds the metadata on the PVC volume {@code mountedFrom}. */
  public static final String PVC_DIRECTORY = "aerospike-smd";

  public static MetadataStorage of(ClusterSpec spec, Rack rack, ObjectNames names) {
    return of(ServerConfig.of(spec, rack).withoutSeeds(names, spec), spec.storageOf(rack));
  }

  /**
   * Chooses the location. It prefers a PVC that also holds records, so that metadata and records
   * are kept and restored together.
   */
  public static MetadataStorage of(ConfFile conf, Storage storage) {
    String directory =
        conf.block("service")
                .flatMap(service -> service.values("work-directory"))
                .flatMap(values -> values.stream().findFirst())
                .orElse("/opt/aerospike")
                .replaceAll("/+$", "")
            + "/smd";
    StorageLocation given = StorageLocation.of(directory, storage);
    boolean isMounted = storage.volumes().stream().anyMatch(one -> one.mount().equals(directory));
    List<Volume> withRecords =
        dataFiles(conf).flatMap(file -> storage.volumeContaining(file).stream()).toList();
    Optional<Volume> pvc =
        storage.writablePvcVolumes().stream()
            .filter(_ -> !given.outlivesPod() && !isMounted)
            .min(
                Comparator.comparing((Volume volume) -> !withRecords.contains(volume))
                    .thenComparing(Volume::name));
    return new MetadataStorage(
        directory, pvc, pvc.map(one -> StorageLocation.on(one, PVC_DIRECTORY)).orElse(given));
  }

  /** Returns the paths of all data files and their shadows. */
  public static Stream<String> dataFiles(ConfFile conf) {
    return conf.blocks("namespace").stream()
        .flatMap(namespace -> namespace.block("storage-engine").stream())
        .flatMap(engine -> engine.settings("file"))
        .flatMap(setting -> setting.values().stream());
  }

  /**
   * Returns whether a pod writes its metadata to this location. A pod with an older template may
   * write it elsewhere.
   */
  public boolean isUsedBy(ObservedPod pod) {
    return location.isUsedBy(pod, directory);
  }
}
