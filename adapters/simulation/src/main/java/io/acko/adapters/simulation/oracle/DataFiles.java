package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.conf.ConfBlock;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.pod.conf.OwnConf;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The files and devices in which one server stores one Aerospike namespace. A pod's PVCs alone do
 * not tell what survives a restart, because another namespace of the same pod may be in memory.
 */
record DataFiles(Server server, String namespace) {
  /** Returns the paths; none if the namespace is only in memory, or the server does not have it. */
  List<String> paths() {
    return engine()
        .flatMap(
            engine ->
                Stream.concat(engine.values("file").stream(), engine.values("device").stream()))
        .toList();
  }

  /** Returns the PVC among these that holds a path. */
  Optional<StoredObject> pvcOf(String path, Collection<StoredObject> pvcs) {
    // A second word names the shadow file or device, which a new server reads instead.
    String volume =
        server.startParameters().mounts().volume(path.substring(path.lastIndexOf(' ') + 1));
    return pvcs.stream()
        .filter(pvc -> (volume + "/").startsWith(pvc.uid().text() + "/"))
        .findFirst();
  }

  /** Returns whether the namespace is stored entirely on these PVCs. */
  boolean areOn(Collection<StoredObject> pvcs) {
    return !paths().isEmpty() && paths().stream().allMatch(path -> pvcOf(path, pvcs).isPresent());
  }

  /** Returns whether the namespace is stored entirely on PVCs that are not being deleted. */
  boolean areOnLastingPvcs(ObjectStore store) {
    return areOn(store.list(Kinds.PVC).stream().filter(pvc -> !pvc.terminating()).toList());
  }

  /** Returns whether this {@code aerospike.conf} names all the paths. */
  boolean areNamedIn(Optional<OwnConf> conf) {
    // A missing ConfigMap is created again before a server starts, so it proves no change.
    return conf.isEmpty()
        || paths().stream().allMatch(path -> conf.get().text().contains(" " + path + "\n"));
  }

  /** Returns whether a server with this configuration starts empty, whatever the files hold. */
  boolean areIgnoredAtStart() {
    return engine().anyMatch(engine -> engine.isTrue("cold-start-empty"));
  }

  private Stream<ConfBlock> engine() {
    return server.startParameters().conf().namespaces().stream()
        .filter(block -> block.name().equals(namespace))
        .map(block -> block.block("storage-engine"));
  }
}
