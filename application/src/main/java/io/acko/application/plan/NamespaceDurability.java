package io.acko.application.plan;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfSetting;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.parameter.ConfigParameter;
import io.acko.domain.aerospike.parameter.ParameterDefault;
import io.acko.domain.aerospike.parameter.ParameterTable;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeMount;
import io.acko.domain.spec.VolumeSource;
import java.util.List;
import java.util.Optional;

/**
 * How an Aerospike namespace stores its data, according to the configuration and the volumes.
 *
 * @param replicas the effective replication factor, which is at most the cluster size
 * @param persistent whether the data survives a pod restart
 */
record NamespaceDurability(String namespace, int replicas, boolean persistent) {
  private static final String NAMESPACE = "namespace";
  private static final String FACTOR = "replication-factor";

  static List<NamespaceDurability> of(
      ServerConfig config, ClusterSpec spec, Rack rack, ObjectNames names) {
    return config.validate(names, spec).conf().blocks(NAMESPACE).stream()
        .map(block -> of(block, spec, rack))
        .toList();
  }

  /** Returns whether this is the same namespace as {@code before}, with fewer replicas. */
  boolean hasFewerReplicasThan(NamespaceDurability before) {
    return before.namespace().equals(namespace) && replicas < before.replicas();
  }

  private static NamespaceDurability of(ConfBlock block, ClusterSpec spec, Rack rack) {
    int factor =
        block
            .values(FACTOR)
            .map(List::getFirst)
            .or(() -> defaultFactor(spec))
            .map(NamespaceDurability::number)
            .orElse(1);
    return new NamespaceDurability(
        String.join(" ", block.label()),
        Math.min(factor, Math.max(1, spec.size())),
        persistent(block, spec, rack));
  }

  private static Optional<String> defaultFactor(ClusterSpec spec) {
    return ParameterTable.of(ServerVersion.ofImage(spec.image()))
        .parameter(NAMESPACE, FACTOR)
        .map(ConfigParameter::defaultValue)
        .flatMap(ParameterDefault::literal);
  }

  private static int number(String text) {
    return text.matches("\\d{1,4}") ? Integer.parseInt(text) : 1;
  }

  /** Returns whether there are devices or files, and each of them or its shadow is on a PVC. */
  private static boolean persistent(ConfBlock namespace, ClusterSpec spec, Rack rack) {
    List<List<String>> locations =
        namespace.block("storage-engine").stream()
            .flatMap(engine -> engine.items().stream())
            .filter(ConfSetting.class::isInstance)
            .map(ConfSetting.class::cast)
            .filter(line -> line.name().equals("device") || line.name().equals("file"))
            .map(ConfSetting::values)
            .toList();
    return !locations.isEmpty()
        && locations.stream()
            .allMatch(paths -> paths.stream().anyMatch(path -> isOnPvc(path, spec, rack)));
  }

  /** The volume with the longest matching mount path decides. */
  private static boolean isOnPvc(String path, ClusterSpec spec, Rack rack) {
    return spec.storageOf(rack).volumes().stream()
        .filter(volume -> containsPath(volume, path))
        .reduce((one, other) -> mount(one).length() >= mount(other).length() ? one : other)
        .filter(volume -> volume.source() instanceof VolumeSource.PvcTemplate)
        .isPresent();
  }

  private static boolean containsPath(Volume volume, String path) {
    String mount = mount(volume);
    return !mount.isEmpty() && (path.equals(mount) || path.startsWith(mount + "/"));
  }

  private static String mount(Volume volume) {
    return volume
        .aerospike()
        .map(VolumeMount::path)
        .map(path -> path.replaceFirst("/+$", ""))
        .orElse("");
  }
}
