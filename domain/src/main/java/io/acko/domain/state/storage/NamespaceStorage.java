package io.acko.domain.state.storage;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfParser;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.validation.ParsedConfigSection;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.SpecFunction;
import io.acko.domain.spec.Storage;
import io.acko.domain.spec.VolumeSource;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the pods of one rack store a namespace. This is the one definition of whether its records
 * survive a restart; {@link NonPersistentNamespaces} applies it to a whole cluster.
 *
 * @param files the files or devices that the server reads at startup. If a device has a shadow (a
 *     persistent copy), only the shadow is listed
 * @param fileSize the size of each file; empty for devices
 * @param startsEmpty whether {@code cold-start-empty} is set, so that the server ignores its stored
 *     records. In Community Edition, this applies to every start
 * @param deletedOnRestart whether {@code deleteLocalStorageOnRestart} deletes one of its PVCs
 */
public record NamespaceStorage(
    String name,
    List<StorageLocation> files,
    Optional<BigInteger> fileSize,
    boolean startsEmpty,
    boolean deletedOnRestart) {

  private record InRack(Rack rack, ObjectNames names) {}

  private static final SpecFunction<InRack, List<NamespaceStorage>> OF_RACK =
      new SpecFunction<>((spec, in) -> parse(spec, in.rack(), in.names()));

  private static final SpecFunction<ObjectNames, List<NamespaceStorage>> OF_ALL_RACKS =
      new SpecFunction<>(
          (spec, names) ->
              spec.racks().stream()
                  .flatMap(rack -> of(spec, rack, names).stream())
                  .distinct()
                  .toList());

  public NamespaceStorage {
    files = List.copyOf(files);
  }

  /** Returns the storage of each namespace of a rack. */
  public static List<NamespaceStorage> of(ClusterSpec spec, Rack rack, ObjectNames names) {
    return OF_RACK.apply(spec, new InRack(rack, names));
  }

  private static List<NamespaceStorage> parse(ClusterSpec spec, Rack rack, ObjectNames names) {
    return ServerConfig.of(spec, rack).namespaces(names, spec).stream()
        .map(namespace -> of(namespace, spec, rack))
        .toList();
  }

  /** Returns the storage of each namespace in each rack. */
  public static Stream<NamespaceStorage> of(ClusterSpec spec, ObjectNames names) {
    return OF_ALL_RACKS.apply(spec, names).stream();
  }

  /**
   * Returns the namespaces of a rack that start empty in a refill, and get their records back from
   * the other nodes. There are none unless the spec requests a refill.
   */
  public static List<String> refilled(ClusterSpec spec, Rack rack, ObjectNames names) {
    if (!spec.requestsRefill()) {
      return List.of();
    }
    return of(spec, rack, names).stream()
        .filter(NamespaceStorage::canRestoreDeletedRecords)
        .map(NamespaceStorage::name)
        .toList();
  }

  private static NamespaceStorage of(ParsedConfigSection namespace, ClusterSpec spec, Rack rack) {
    Storage storage = spec.storageOf(rack);
    Optional<ParsedConfigSection> engine = namespace.stanza("storage-engine");
    List<StorageLocation> files =
        paths(namespace).map(path -> StorageLocation.of(path, storage)).toList();
    Optional<BigInteger> fileSize =
        engine.filter(one -> one.has("file")).flatMap(one -> one.number("filesize"));
    boolean startsEmpty = engine.isPresent() && engine.get().isTrue("cold-start-empty");
    boolean deletedOnRestart =
        files.stream()
            .flatMap(file -> storage.pvcVolume(file.volume()).stream())
            .anyMatch(volume -> isLocal(volume.source(), spec.storage()));
    return new NamespaceStorage(
        namespace.labelText(), files, fileSize, startsEmpty, deletedOnRestart);
  }

  /**
   * Returns whether a pod has another volume or directory than the spec at the path of a data file
   * that the spec stores on a PVC.
   */
  public static boolean isOnOtherVolumes(
      ObservedPod pod, ClusterSpec spec, Rack rack, ObjectNames names) {
    return ServerConfig.of(spec, rack).namespaces(names, spec).stream()
        .flatMap(NamespaceStorage::paths)
        .anyMatch(
            path -> {
              StorageLocation specified = StorageLocation.of(path, spec.storageOf(rack));
              return specified.isOnPvc() && specified.isReplacedIn(pod, path);
            });
  }

  /** Returns the paths that the {@link #files} have in the server container of a rack. */
  Stream<String> paths(ClusterSpec spec, Rack rack, ObjectNames names) {
    return ServerConfig.of(spec, rack).namespaces(names, spec).stream()
        .filter(namespace -> namespace.labelText().equals(name))
        .flatMap(NamespaceStorage::paths);
  }

  private static Stream<String> paths(ParsedConfigSection namespace) {
    return namespace.stanza("storage-engine").stream()
        .flatMap(engine -> Stream.of("file", "device").map(engine::entries))
        .flatMap(List::stream)
        .filter(entry -> !entry.tokens().isEmpty())
        .map(entry -> entry.tokens().getLast());
  }

  /**
   * Returns the storage with which a pod of the rack would start now; empty if its ConfigMap is
   * missing or cannot be parsed. {@code deletedOnRestart} is always false, because the file does
   * not show it.
   */
  public static List<NamespaceStorage> inConfigMap(
      ObservedCluster observed, int rack, Storage storage) {
    String text = observed.configMapEntry(rack, PersistedKey.AEROSPIKE_CONF.key()).orElse("");
    return ConfParser.parse(text) instanceof Reading.Known(ConfFile conf)
        ? in(conf, storage)
        : List.of();
  }

  /**
   * Returns the storage of each namespace in a configuration file. {@code deletedOnRestart} is
   * always false, because the file does not show it.
   */
  public static List<NamespaceStorage> in(ConfFile conf, Storage storage) {
    return conf.blocks("namespace").stream().map(block -> filesOf(block, storage)).toList();
  }

  private static NamespaceStorage filesOf(ConfBlock namespace, Storage storage) {
    List<StorageLocation> files =
        namespace.block("storage-engine").stream()
            .flatMap(engine -> engine.settings("file", "device"))
            .filter(one -> !one.values().isEmpty())
            .map(one -> StorageLocation.of(one.values().getLast(), storage))
            .toList();
    boolean startsEmpty =
        namespace
            .block("storage-engine")
            .flatMap(engine -> engine.values("cold-start-empty"))
            .filter(values -> values.stream().allMatch("true"::equalsIgnoreCase))
            .isPresent();
    return new NamespaceStorage(
        String.join(" ", namespace.label()),
        files,
        Optional.of(BigInteger.valueOf(CapacitySetting.FILE_SIZE.in(namespace))),
        startsEmpty,
        /* deletedOnRestart= */ false);
  }

  /**
   * Returns whether a planned restart may delete this volume's PVC. The name of the default
   * StorageClass is unknown here, so a PVC without a class is assumed to match any listed class.
   */
  private static boolean isLocal(VolumeSource source, Storage storage) {
    List<String> local = storage.classesDeletedOnRestart();
    return source instanceof VolumeSource.PvcTemplate claim
        && claim.storageClass().map(local::contains).orElse(!local.isEmpty());
  }

  /**
   * Returns why a new pod does not find the records of its predecessor; empty if the pod finds
   * them.
   */
  public Optional<String> lossOnRestart() {
    if (!isOnPvc()) {
      return Optional.of("is not stored on a PVC");
    }
    return startsEmpty ? Optional.of("has cold-start-empty: true") : Optional.empty();
  }

  /** Like {@link #lossOnRestart}, for a restart by the operator, which may delete local PVCs. */
  public Optional<String> lossOnPlannedRestart() {
    Optional<String> loss = lossOnRestart();
    if (loss.isEmpty() && deletedOnRestart) {
      return Optional.of("is on a PVC that deleteLocalStorageOnRestart deletes");
    }
    return loss;
  }

  /** Returns why a pod that starts with {@code next} does not find the records in this storage. */
  public Optional<String> lossOnChangeTo(NamespaceStorage next) {
    if (files.isEmpty() && !next.files.isEmpty()) {
      return Optional.of("moves from memory to " + next.files.getFirst().text());
    }
    if (next.startsEmpty && !startsEmpty) {
      return Optional.of("gets cold-start-empty: true");
    }
    for (StorageLocation file : files) {
      boolean isUnused = file.outlivesPod() ? !next.files.contains(file) : next.isOnPvc();
      if (isUnused) {
        return Optional.of("no longer uses " + file.text());
      }
    }
    return isTruncatedBy(next) ? Optional.of("gets a smaller filesize") : Optional.empty();
  }

  /** Returns the storage of the namespace with this name. */
  public static Optional<NamespaceStorage> named(List<NamespaceStorage> all, String namespace) {
    return all.stream().filter(one -> one.name().equals(namespace)).findFirst();
  }

  /** Returns the total size of the files on a volume. */
  public BigInteger bytesOn(String volume) {
    long count = files.stream().filter(file -> file.volume().equals(volume)).count();
    return fileSize.orElse(BigInteger.ZERO).multiply(BigInteger.valueOf(count));
  }

  /** Returns whether {@code next} makes an existing file smaller. */
  public boolean isTruncatedBy(NamespaceStorage next) {
    return !filesReadBy(next).isEmpty()
        && fileSize.isPresent()
        && next.fileSize.isPresent()
        && next.fileSize.get().compareTo(fileSize.get()) < 0;
  }

  /** Returns the files of this storage that a pod reads when it starts with {@code next}. */
  public List<StorageLocation> filesReadBy(NamespaceStorage next) {
    return files.stream()
        .filter(file -> file.outlivesPod() && !next.startsEmpty && next.files.contains(file))
        .toList();
  }

  /** Returns whether a new pod may read old files, and with them records that were deleted. */
  public boolean canRestoreDeletedRecords() {
    return !filesReadBy(this).isEmpty();
  }

  /** Returns the files that outlive a pod and are not in {@code others}. */
  public Stream<StorageLocation> filesMissingFrom(List<StorageLocation> others) {
    return files.stream().filter(file -> file.outlivesPod() && !others.contains(file));
  }

  private boolean isOnPvc() {
    return !files.isEmpty() && files.stream().allMatch(StorageLocation::isOnPvc);
  }
}
