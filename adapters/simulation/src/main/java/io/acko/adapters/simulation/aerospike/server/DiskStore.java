package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.conf.ConfBlock;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.data.SystemMetadata;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The persistent storage of all simulated servers. */
final class DiskStore {
  private final int partitions;
  private final VolumeFiles files = new VolumeFiles();

  /** The data files that a server has created, whether or not it has written records to them. */
  private final TreeSet<VolumePath> created =
      new TreeSet<>(Comparator.comparing(VolumePath::toString));

  private final TreeMap<NamespaceStorage, NodeNamespace> stored =
      new TreeMap<>(Comparator.comparing(NamespaceStorage::toString));

  /** The {@code filesize} with which the stored data was written, in bytes. */
  private final TreeMap<NamespaceStorage, Long> fileSizes = new TreeMap<>(stored.comparator());

  /** The storage whose header no server can read. */
  private final TreeSet<NamespaceStorage> damaged = new TreeSet<>(stored.comparator());

  private final TreeMap<VolumePath, SystemMetadata> metadata =
      new TreeMap<>(Comparator.comparing(VolumePath::toString));

  /**
   * A namespace's files and devices. Losing one of them loses all its data. If there is a shadow,
   * only the shadow counts, because a cold start reads it.
   */
  private record NamespaceStorage(String namespace, List<VolumePath> paths) {
    static NamespaceStorage of(Server server, ConfBlock namespace) {
      return of(server.startParameters().mounts(), namespace);
    }

    static NamespaceStorage of(VolumeMounts mounts, ConfBlock namespace) {
      ConfBlock engine = namespace.block("storage-engine");
      return new NamespaceStorage(
          namespace.name(),
          Stream.of("file", "device")
              .flatMap(kind -> engine.values(kind).stream())
              .map(value -> value.substring(value.lastIndexOf(' ') + 1))
              .map(path -> new VolumePath(mounts.volume(path), path))
              .toList());
    }

    boolean isOn(String volume) {
      return paths.stream().anyMatch(path -> path.isOn(volume));
    }
  }

  private record VolumePath(String volume, String path) {
    boolean isOn(String whole) {
      return volume.equals(whole) || volume.startsWith(whole + "/");
    }
  }

  DiskStore(int partitions) {
    this.partitions = partitions;
  }

  /** Returns the content of a server's {@code smd} directory, which is written at each change. */
  SystemMetadata metadata(ServerStartParameters start) {
    String path = start.conf().workDirectory().replaceAll("/+$", "") + "/smd";
    return metadata.computeIfAbsent(
        new VolumePath(start.mounts().volume(path), path), _ -> new SystemMetadata());
  }

  /** Loads a server's namespaces from storage and counts the records that clients wrote. */
  int load(Server server) {
    int records = 0;
    for (ConfBlock namespace : server.startParameters().conf().namespaces()) {
      NodeNamespace nodeNamespace =
          stored(server, namespace)
              .map(
                  left ->
                      NodeNamespace.reloaded(server, left, server.evictionCutoff(namespace.name())))
              .orElseGet(() -> NodeNamespace.empty(server, namespace.name(), partitions));
      records += nodeNamespace.objects().all() - (int) nodeNamespace.bulk().records();
      server.namespaces().add(nodeNamespace);
      created.addAll(NamespaceStorage.of(server, namespace).paths());
      ids(server.startParameters().mounts(), namespace)
          .forEach(id -> files.createImage(id).open(namespace.name()));
    }
    return records;
  }

  VolumeFiles files() {
    return files;
  }

  /** Returns the files and devices of a namespace, with their shadows. */
  private static Stream<String> ids(VolumeMounts mounts, ConfBlock namespace) {
    return Stream.of("file", "device")
        .flatMap(kind -> namespace.block("storage-engine").values(kind).stream())
        .flatMap(fileAndShadow -> Stream.of(fileAndShadow.split(" ", -1)))
        .map(path -> VolumeFiles.id(mounts, path));
  }

  /** Brings the cluster key in a server's headers up to date. */
  private void noteCluster(Server server) {
    long key = server.clusterView().lastKey();
    server.startParameters().conf().namespaces().stream()
        .filter(_ -> key != 0)
        .flatMap(namespace -> ids(server.startParameters().mounts(), namespace))
        .flatMap(id -> files.image(id).stream())
        .filter(image -> image.size() > 0)
        .forEach(image -> image.noteCluster(key));
  }

  /** Stores a stopping server's data. An unclean stop loses unflushed writes. */
  void store(Server server, boolean cleanly, long now) {
    noteCluster(server);
    for (ConfBlock namespace : server.startParameters().conf().namespaces()) {
      Optional<NodeNamespace> nodeNamespace = server.nodeNamespace(namespace.name());
      if (nodeNamespace.isPresent() && ServerConf.isPersistent(namespace)) {
        if (!cleanly) {
          long unflushed = server.setting(namespace.name(), "storage-engine.flush-max-ms");
          nodeNamespace.get().loseAfter(now - unflushed);
        }
        NamespaceStorage storage = NamespaceStorage.of(server, namespace);
        stored.put(storage, nodeNamespace.get());
        fileSizes.put(storage, fileSize(server, namespace));
      }
    }
  }

  void damage(Server server) {
    server.startParameters().conf().namespaces().stream()
        .filter(ServerConf::isPersistent)
        .forEach(namespace -> damaged.add(NamespaceStorage.of(server, namespace)));
  }

  Optional<String> damagedPath(ServerConf conf, VolumeMounts mounts) {
    return conf.namespaces().stream()
        .map(namespace -> NamespaceStorage.of(mounts, namespace))
        .filter(damaged::contains)
        .map(storage -> storage.paths().getFirst().path())
        .findFirst();
  }

  Optional<String> partlyErasedPath(ServerConf conf, VolumeMounts mounts) {
    return conf.namespaces().stream()
        .flatMap(namespace -> NamespaceStorage.of(mounts, namespace).paths().stream())
        .map(VolumePath::path)
        .filter(
            path ->
                files
                    .image(VolumeFiles.id(mounts, path))
                    .filter(StorageImage::isForeign)
                    .isPresent())
        .findFirst();
  }

  boolean hasHeader(String volume, String path) {
    return created.contains(new VolumePath(volume, path));
  }

  List<NodeNamespace> all() {
    return List.copyOf(stored.values());
  }

  /** Empties one file or device. Returns the erased data of the namespaces that used it. */
  List<NodeNamespace> empty(String volume, String path) {
    created.remove(new VolumePath(volume, path));
    return erase(storage -> storage.paths().contains(new VolumePath(volume, path)));
  }

  /** Returns the IDs of all files on a volume. An {@code smd} directory counts as one file. */
  List<String> filesOn(String volume) {
    Stream<String> directories =
        metadata.keySet().stream()
            .filter(path -> path.isOn(volume))
            .map(path -> VolumeFiles.id(path.volume(), path.path()));
    return Stream.concat(files.idsOn(volume), directories).toList();
  }

  /** Removes one of {@link #filesOn}, and returns whether it was a data file. */
  boolean removeFile(String id) {
    metadata.remove(new VolumePath(VolumeFiles.volumeOf(id), VolumeFiles.pathOf(id)));
    return files.remove(id);
  }

  /** Erases an entire volume, including its system metadata. Returns the erased namespace data. */
  List<NodeNamespace> wipe(String volume) {
    created.removeIf(path -> path.isOn(volume));
    files.wipe(volume);
    metadata.keySet().removeIf(path -> path.isOn(volume));
    return erase(storage -> storage.isOn(volume));
  }

  private List<NodeNamespace> erase(Predicate<NamespaceStorage> which) {
    damaged.removeIf(which);
    return stored.keySet().stream().filter(which).toList().stream().map(stored::remove).toList();
  }

  private Optional<NodeNamespace> stored(Server server, ConfBlock namespace) {
    NamespaceStorage storage = NamespaceStorage.of(server, namespace);
    // If filesize was reduced, a real server truncates the file. The model drops all its data.
    boolean keeps =
        ServerConf.isPersistent(namespace)
            && !namespace.block("storage-engine").isTrue("cold-start-empty")
            && fileSize(server, namespace) >= fileSizes.getOrDefault(storage, 0L);
    return keeps ? Optional.ofNullable(stored.get(storage)) : Optional.empty();
  }

  private static long fileSize(Server server, ConfBlock namespace) {
    return server.setting(namespace.name(), "storage-engine.filesize");
  }
}
