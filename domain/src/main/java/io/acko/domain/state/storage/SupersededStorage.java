package io.acko.domain.state.storage;

import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Storage;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Remembers the data files of a configuration that was replaced in the middle of its rollout.
 *
 * <p>If the user edits the spec again during a rolling restart, some pods run a configuration that
 * neither the applied spec nor the current spec describes. The operator still needs to know their
 * data files, to decide whether a restart keeps their records. The operator records the file
 * settings in an annotation of the rack's ConfigMap, in the same write that replaces the
 * configuration file.
 */
public final class SupersededStorage {
  /**
   * The prefix of the annotation key, which ends with the hash of a configuration. The annotation's
   * value holds the namespace sections of that configuration.
   */
  private static final String PREFIX = PersistedKey.SUPERSEDED_CONFIG.key();

  private SupersededStorage() {}

  /**
   * Returns the annotations to write to the rack's ConfigMap. There is one for each configuration
   * that a pod may still run, except those of the current spec and the applied spec.
   */
  public static JsonObject annotations(ObservedCluster observed, Rack rack) {
    SortedMap<String, String> files = files(observed, rack.id());
    observed
        .resource()
        .desiredAndAppliedSpecs()
        .forEach(
            spec -> files.remove(ServerConfig.of(spec, spec.rackOr(rack)).hash(observed.names())));
    SortedMap<String, String> annotations = new TreeMap<>();
    files.forEach(
        (hash, file) -> {
          if (mayBeRun(observed, rack, hash)
              && ConfParser.parse(file) instanceof Reading.Known(ConfFile conf)) {
            annotations.put(
                PREFIX + hash, new ConfFile(List.copyOf(conf.blocks("namespace"))).text());
          }
        });
    return JsonObject.ofTexts(annotations);
  }

  /**
   * Returns the storage that a pod started with; empty if its ConfigMap does not record that
   * storage.
   */
  public static Optional<List<NamespaceStorage>> of(ObservedCluster observed, ObservedPod pod) {
    String file = files(observed, pod.rack()).get(pod.runningHash());
    if (file == null || !(ConfParser.parse(file) instanceof Reading.Known(ConfFile conf))) {
      return Optional.empty();
    }
    Storage volumes = observed.spec().storageOf(observed.resource().rack(pod.rack()));
    // A path says where the records are only if the pod has the same volume there.
    boolean hasSameMounts =
        MetadataStorage.dataFiles(conf)
            .allMatch(path -> StorageLocation.of(path, volumes).isUsedBy(pod, path));
    return hasSameMounts ? Optional.of(NamespaceStorage.in(conf, volumes)) : Optional.empty();
  }

  /** Returns the configuration files in the annotations and the data of the ConfigMap, by hash. */
  private static SortedMap<String, String> files(ObservedCluster observed, int rack) {
    JsonObject configMap =
        observed
            .object(observed.names().configMap(rack))
            .map(ObservedObject::body)
            .orElse(JsonObject.EMPTY);
    SortedMap<String, String> files = EarlierConfigurations.of(observed, rack).files();
    configMap
        .map("metadata")
        .map("annotations")
        .texts()
        .forEach(
            (name, file) -> {
              if (name.startsWith(PREFIX)) {
                files.put(name.substring(PREFIX.length()), file);
              }
            });
    String hash = ConfigHash.in(configMap.map("data"));
    if (!hash.isEmpty()) {
      files.put(hash, configMap.text("data", PersistedKey.AEROSPIKE_CONF.key()).orElse(""));
    }
    return files;
  }

  /**
   * Returns whether a pod of the rack may run the configuration with this hash. A pod whose server
   * has not started may still copy an earlier file from the kubelet's cache.
   */
  private static boolean mayBeRun(ObservedCluster observed, Rack rack, String hash) {
    return RackTopology.of(observed).forRack(rack.id()).stream()
        .flatMap(set -> set.pods().stream())
        .anyMatch(
            name ->
                observed
                    .pod(name)
                    .filter(
                        pod -> !pod.terminating() && pod.server() != ServerContainerState.ABSENT)
                    .map(pod -> pod.runningHash().equals(hash))
                    .orElse(true));
  }
}
