package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Models the key of its cluster that a server writes into the header of each file and device. */
final class HeaderKeys implements MeshListener {
  private final Mesh mesh;

  /** The key by volume and path. */
  private final Map<String, String> keys = new TreeMap<>();

  HeaderKeys(Mesh mesh) {
    this.mesh = mesh;
    mesh.listen(this);
  }

  @Override
  public void beforeKill(Server server) {
    update(server);
  }

  @Override
  public void beforeCutOff(Server server) {
    update(server);
  }

  /** Brings the headers of a server up to date. A server without a cluster leaves the last key. */
  void update(Server server) {
    if (!server.isRunning() || !server.clusterView().isMember()) {
      return;
    }
    VolumeMounts mounts = server.startParameters().mounts();
    server.startParameters().conf().namespaces().stream()
        .map(namespace -> namespace.block("storage-engine"))
        .flatMap(engine -> Stream.of("file", "device").flatMap(key -> engine.values(key).stream()))
        .flatMap(fileAndShadow -> Stream.of(fileAndShadow.split(" ", -1)))
        .forEach(path -> keys.put(mounts.volume(path) + ":" + path, server.clusterView().key()));
  }

  /** Returns whether the file has data, but its header does not name the cluster with this key. */
  boolean isOfAnotherCluster(VolumeMounts mounts, String path, String key) {
    return mesh.hasHeader(mounts.volume(path), path)
        && !key.equals(keys.get(mounts.volume(path) + ":" + path));
  }
}
