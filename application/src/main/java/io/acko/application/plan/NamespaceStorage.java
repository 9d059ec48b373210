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
 * Where a namespace keeps its records on one server, as its configuration and volumes tell.
 *
 * @param copies how many servers have each record: the replication factor, at most the size
 * @param survives whether a pod that is made again finds its records
 */
record NamespaceStorage(String namespace, int copies, boolean survives) {
  private static final String NAMESPACE = "namespace";
  private static final String FACTOR = "replication-factor";

  static List<NamespaceStorage> of(
      ServerConfig config, ClusterSpec spec, Rack rack, ObjectNames names) {
    return config.review(names, spec).conf().blocks(NAMESPACE).stream()
        .map(block -> of(block, spec, rack))
        .toList();
  }

  /** Whether it is the same namespace after a change that leaves fewer copies. */
  boolean hasFewerCopiesThan(NamespaceStorage before) {
    return before.namespace().equals(namespace) && copies < before.copies();
  }

  private static NamespaceStorage of(ConfBlock block, ClusterSpec spec, Rack rack) {
    int factor =
        block
            .values(FACTOR)
            .map(List::getFirst)
            .or(() -> usual(spec))
            .map(NamespaceStorage::number)
            .orElse(1);
    return new NamespaceStorage(
        String.join(" ", block.label()),
        Math.min(factor, Math.max(1, spec.size())),
        survives(block, spec, rack));
  }

  private static Optional<String> usual(ClusterSpec spec) {
    return ParameterTable.of(ServerVersion.ofImage(spec.image()))
        .parameter(NAMESPACE, FACTOR)
        .map(ConfigParameter::fallback)
        .flatMap(ParameterDefault::literal);
  }

  private static int number(String text) {
    return text.matches("\\d{1,4}") ? Integer.parseInt(text) : 1;
  }

  /** Whether every device and file, or its shadow, is on a claim; memory alone is on none. */
  private static boolean survives(ConfBlock namespace, ClusterSpec spec, Rack rack) {
    List<List<String>> places =
        namespace.block("storage-engine").stream()
            .flatMap(engine -> engine.items().stream())
            .filter(ConfSetting.class::isInstance)
            .map(ConfSetting.class::cast)
            .filter(line -> line.name().equals("device") || line.name().equals("file"))
            .map(ConfSetting::values)
            .toList();
    return !places.isEmpty()
        && places.stream()
            .allMatch(words -> words.stream().anyMatch(path -> isOnAClaim(path, spec, rack)));
  }

  /** The volume with the longest path that leads there decides. */
  private static boolean isOnAClaim(String path, ClusterSpec spec, Rack rack) {
    return spec.storageOf(rack).volumes().stream()
        .filter(volume -> leadsTo(volume, path))
        .reduce((one, other) -> mount(one).length() >= mount(other).length() ? one : other)
        .filter(volume -> volume.source() instanceof VolumeSource.Claim)
        .isPresent();
  }

  private static boolean leadsTo(Volume volume, String path) {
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
