package io.acko.domain.reconcile.report;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.capacity.LargerSizes;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.NamespaceLimits;
import io.acko.domain.capacity.NodeMemory;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.Quantity;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.reconcile.report.SpecPatch.Section;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeSource;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Writes {@link LargerSizes} into a patch, with the volume sizes and the memory request that go
 * with them. Each value goes where it takes effect: into a rack's override if there is one, and
 * otherwise into the cluster's spec.
 */
final class SizesPatch {
  private static final long MEBIBYTE = 1L << 20;
  private static final long GIBIBYTE = 1L << 30;

  /** The file system itself takes about 5% of a volume. */
  private static final double USABLE = 0.95;

  /** A volume that must grow gets 10% more than its data files. */
  private static final double VOLUME_FACTOR = 1.1;

  private final ObservedCluster observed;
  private final ClusterSpec spec;
  private final LargerSizes sizes;
  private final SpecPatch patch;
  private final Set<String> texts = new LinkedHashSet<>();

  private SizesPatch(ObservedCluster observed, LargerSizes sizes, SpecPatch patch) {
    this.observed = observed;
    this.spec = observed.spec();
    this.sizes = sizes;
    this.patch = patch;
  }

  /**
   * Adds the sizes to the patch, and returns what it then does. The result is empty, and the patch
   * must not be used, if a value has no place in the spec that the user wrote. For example, the
   * volume may come from a template.
   */
  static Optional<String> addTo(SpecPatch patch, ObservedCluster observed, LargerSizes sizes) {
    SizesPatch writer = new SizesPatch(observed, sizes, patch);
    boolean isComplete =
        sizes.values().stream().allMatch(writer::add)
            && observed.spec().racks().stream().allMatch(writer::growVolumes);
    return isComplete ? Optional.of("set " + String.join(" and ", writer.texts)) : Optional.empty();
  }

  /** Returns how much more memory each pod requests after the edit. */
  static double addedMemoryRequest(ClusterSpec spec, LargerSizes sizes) {
    return requestsItsLimit(spec)
        ? Math.max(0, (double) memoryLimit(sizes) - NodeMemory.limitIn(spec))
        : 0;
  }

  /** Returns the new memory limit; 0 if the limit stays. */
  private static long memoryLimit(LargerSizes sizes) {
    return sizes.values().stream()
        .filter(value -> value.target() == LargerSizes.Target.POD_MEMORY)
        .mapToLong(LargerSizes.Value::amount)
        .max()
        .orElse(0);
  }

  /** A container without a memory request gets its limit as the request. */
  private static boolean requestsItsLimit(ClusterSpec spec) {
    JsonObject resources = spec.pod().serverResources();
    return resources.text("requests", "memory").stream()
        .allMatch(request -> Quantity.same(request, resources.text("limits", "memory").orElse("")));
  }

  private boolean add(LargerSizes.Value value) {
    // Each namespace can ask for memory, and the largest amount covers all of them.
    if (value.target() == LargerSizes.Target.POD_MEMORY && value.amount() < memoryLimit(sizes)) {
      return true;
    }
    texts.add(value.text());
    return switch (value.target()) {
      case DEVICE_SIZE -> false;
      case POD_MEMORY -> setMemory(value);
      case FILE_SIZE, DATA_SIZE, LIMIT ->
          spec.racks().stream().allMatch(rack -> setParameter(rack, value));
    };
  }

  private boolean setMemory(LargerSizes.Value value) {
    Optional<Section> resources = patch.spec().at("podSpec", "aerospikeContainer", "resources");
    Optional<Section> limits = resources.flatMap(all -> all.at("limits"));
    JsonValue memory = JsonValue.of(value.amount() / MEBIBYTE + "Mi");
    limits.ifPresent(section -> patch.set(section, "memory", memory));
    // A request that equals the limit must keep doing so, or the pod would lose its QoS class.
    resources
        .flatMap(all -> all.at("requests"))
        .filter(requests -> requests.content().has("memory") && requestsItsLimit(spec))
        .ifPresent(requests -> patch.set(requests, "memory", memory));
    return limits.isPresent();
  }

  private boolean setParameter(Rack rack, LargerSizes.Value value) {
    String name = value.breach().namespace();
    ConfBlock block = NamespaceLimits.blocks(spec, rack, observed.names()).get(name);
    if (block == null) {
      return true;
    }

    Optional<Section> namespace =
        patch
            .rack(rack.id())
            .flatMap(own -> namespaceIn(own, name))
            .or(() -> namespaceIn(patch.spec(), name));
    Optional<Section> engine = namespace.flatMap(section -> section.at("storage-engine"));
    String limit = value.breach().limit().setting();
    String set = value.breach().set();
    if (value.target() == LargerSizes.Target.FILE_SIZE) {
      return raise(engine, "filesize", CapacitySetting.FILE_SIZE.in(block), value);
    }
    if (value.target() == LargerSizes.Target.DATA_SIZE) {
      return raise(engine, "data-size", CapacitySetting.DATA_SIZE.in(block), value);
    }
    if (set.isEmpty()) {
      return raise(namespace, limit, CapacitySetting.INDEXES_MEMORY_BUDGET.in(block), value);
    }
    NamespaceLimits.Quota quota =
        NamespaceLimits.of(block, /* deviceBytes= */ 0)
            .quotas()
            .getOrDefault(set, new NamespaceLimits.Quota(0, 0));
    return raise(
        namespace.flatMap(section -> section.named("set", set)),
        limit,
        value.breach().limit() == Limit.SET_RECORDS ? quota.records() : quota.bytes(),
        value);
  }

  private static Optional<Section> namespaceIn(Section owner, String name) {
    return owner.at("aerospikeConfig").flatMap(config -> config.named("namespace", name));
  }

  /**
   * Raises a parameter, unless the rack has enough already.
   *
   * @param present 0 if the rack does not use the parameter, for example with another kind of
   *     storage. No command is correct then
   */
  private boolean raise(
      Optional<Section> section, String name, long present, LargerSizes.Value value) {
    if (present >= value.amount()) {
      return true;
    }
    if (present == 0 || section.isEmpty()) {
      return false;
    }
    boolean isCount =
        value.target() == LargerSizes.Target.LIMIT && value.breach().limit() == Limit.SET_RECORDS;
    patch.set(
        section.get(),
        name,
        isCount ? JsonValue.of(value.amount()) : JsonValue.of(value.amount() / MEBIBYTE + "M"));
    return true;
  }

  private boolean growVolumes(Rack rack) {
    for (Map.Entry<Volume, Long> files : enlargedFiles(rack).entrySet()) {
      // Racks without storage of their own share one size, which must suit all of them.
      long bytes =
          spec.racks().stream()
              .filter(other -> other.equals(rack) || sharesStorage(rack, other))
              .mapToLong(other -> enlargedFiles(other).getOrDefault(files.getKey(), 0L))
              .max()
              .orElseThrow();
      if (!growVolume(rack, files.getKey(), bytes)) {
        return false;
      }
    }
    return true;
  }

  private static boolean sharesStorage(Rack one, Rack other) {
    return one.storage().isEmpty() && other.storage().isEmpty();
  }

  /** Returns the total size of the data files on each volume that gets a larger file. */
  private Map<Volume, Long> enlargedFiles(Rack rack) {
    Map<Volume, Long> bytes = new LinkedHashMap<>();
    Set<Volume> affected = new LinkedHashSet<>();
    for (var namespace : NamespaceLimits.blocks(spec, rack, observed.names()).entrySet()) {
      long present = CapacitySetting.FILE_SIZE.in(namespace.getValue());
      long size =
          sizes.values().stream()
              .filter(value -> value.target() == LargerSizes.Target.FILE_SIZE)
              .filter(value -> value.breach().namespace().equals(namespace.getKey()))
              .map(LargerSizes.Value::amount)
              .reduce(present, Math::max);
      for (Volume volume : volumesOfFiles(rack, namespace.getValue())) {
        bytes.merge(volume, size, Long::sum);
        if (size > present) {
          affected.add(volume);
        }
      }
    }
    bytes.keySet().retainAll(affected);
    return bytes;
  }

  /** Returns a volume once for each data file on it. */
  private List<Volume> volumesOfFiles(Rack rack, ConfBlock namespace) {
    return namespace.block("storage-engine").stream()
        .flatMap(engine -> engine.settings("file"))
        .flatMap(file -> file.values().stream())
        .flatMap(path -> spec.storageOf(rack).volumeContaining(path).stream())
        .toList();
  }

  private boolean growVolume(Rack rack, Volume volume, long fileBytes) {
    boolean isPvc = volume.source() instanceof VolumeSource.PvcTemplate;
    boolean isTooSmall =
        volume
            .specifiedSize()
            .filter(size -> (double) fileBytes > size.doubleValue() * USABLE)
            .isPresent();
    if (!isTooSmall) {
      return true;
    }

    Optional<Section> source =
        (rack.storage().isPresent() ? patch.rack(rack.id()) : Optional.of(patch.spec()))
            .flatMap(owner -> owner.at("storage"))
            .flatMap(storage -> storage.item("volumes", "name", volume.name()))
            .flatMap(item -> item.at("source", isPvc ? "persistentVolume" : "emptyDir"));
    String size = (long) Math.ceil((double) fileBytes * VOLUME_FACTOR / GIBIBYTE) + "Gi";
    source.ifPresent(one -> patch.set(one, isPvc ? "size" : "sizeLimit", JsonValue.of(size)));
    // The operator does not read StorageClasses.
    String condition =
        isPvc
            ? " (if its StorageClass cannot expand volumes, add Kubernetes nodes and pods instead)"
            : "";
    texts.add("the size of volume %s to %s%s".formatted(volume.name(), size, condition));
    return source.isPresent();
  }
}
