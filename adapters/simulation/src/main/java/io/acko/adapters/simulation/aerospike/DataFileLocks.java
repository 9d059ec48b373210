package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.ServerStartParameters;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.adapters.simulation.kubernetes.FileLocks;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.pod.ServerPodSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Models the locks that the start script takes on data files. A lock lasts exactly as long as its
 * server, also if the server outlives its pod. Raw devices have no lock.
 *
 * @param holders returns the running servers that the operator's start script has started
 */
record DataFileLocks(ObjectStore store, Supplier<Stream<Server>> holders, HeaderKeys headers)
    implements FileLocks {

  /** Returns the first data file or shadow file of a starting server that is locked. */
  Optional<String> conflict(ServerStartParameters start) {
    return files(start).filter(path -> isLocked(start.mounts(), path)).findFirst();
  }

  @Override
  public boolean isLocked(StoredObject pod, String path) {
    return isLocked(new ServerPodSpec(store, pod).mounts(), path);
  }

  private boolean isLocked(VolumeMounts mounts, String path) {
    return holders
        .get()
        .map(Server::startParameters)
        .filter(holder -> holder.mounts().volume(path).equals(mounts.volume(path)))
        .flatMap(DataFileLocks::files)
        .anyMatch(path::equals);
  }

  @Override
  public boolean isOfAnotherCluster(StoredObject pod, String path, String key) {
    return headers.isOfAnotherCluster(new ServerPodSpec(store, pod).mounts(), path, key);
  }

  @Override
  public boolean blockErasure(StoredObject pod) {
    List<String> erased = new ServerPodSpec(store, pod).volumesToErase();
    return !erased.isEmpty()
        && holders
            .get()
            .map(Server::startParameters)
            .flatMap(holder -> files(holder).map(holder.mounts()::volume))
            // A mount with a subPath is named VOLUME/SUBPATH.
            .anyMatch(used -> erased.stream().anyMatch(one -> (used + "/").startsWith(one + "/")));
  }

  private static Stream<String> files(ServerStartParameters start) {
    return start.conf().namespaces().stream()
        .flatMap(namespace -> namespace.block("storage-engine").values("file").stream())
        .flatMap(fileAndShadow -> Stream.of(fileAndShadow.split(" ", -1)));
  }
}
