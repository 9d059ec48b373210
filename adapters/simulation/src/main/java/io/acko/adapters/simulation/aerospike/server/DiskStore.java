package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.conf.ConfBlock;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The persistent storage of all simulated servers. */
final class DiskStore {
  private final int partitions;
  private final TreeMap<Place, NodeNamespace> stored =
      new TreeMap<>(Comparator.comparing(Place::toString));

  /** A namespace's files and devices. Losing one of them loses all its data. */
  private record Place(String namespace, List<Spot> spots) {
    static Place of(Server server, ConfBlock namespace) {
      ConfBlock engine = namespace.block("storage-engine");
      VolumeMounts mounts = server.startParameters().mounts();
      return new Place(
          namespace.name(),
          Stream.of("file", "device")
              .flatMap(kind -> engine.values(kind).stream())
              .map(value -> value.split(" ")[0])
              .map(path -> new Spot(mounts.volume(path), path))
              .toList());
    }

    boolean isOn(String volume) {
      return spots.stream()
          .map(Spot::volume)
          .anyMatch(on -> on.equals(volume) || on.startsWith(volume + "/"));
    }
  }

  private record Spot(String volume, String path) {}

  DiskStore(int partitions) {
    this.partitions = partitions;
  }

  /** Loads a server's namespaces from storage and returns the record count. */
  int load(Server server) {
    int records = 0;
    for (ConfBlock namespace : server.startParameters().conf().namespaces()) {
      NodeNamespace nodeNamespace =
          stored(server, namespace)
              .map(left -> NodeNamespace.reloaded(server, left))
              .orElseGet(() -> NodeNamespace.empty(server, namespace.name(), partitions));
      records += nodeNamespace.objects().all();
      server.namespaces().add(nodeNamespace);
    }
    return records;
  }

  /** Stores a stopping server's data. An unclean stop loses unflushed writes. */
  void store(Server server, boolean cleanly, long now) {
    for (ConfBlock namespace : server.startParameters().conf().namespaces()) {
      Optional<NodeNamespace> nodeNamespace = server.nodeNamespace(namespace.name());
      if (nodeNamespace.isPresent() && ServerConf.isPersistent(namespace)) {
        if (!cleanly) {
          long unflushed = server.setting(namespace.name(), "storage-engine.flush-max-ms");
          nodeNamespace.get().loseAfter(now - unflushed);
        }
        stored.put(Place.of(server, namespace), nodeNamespace.get());
      }
    }
  }

  void wipe(String volume) {
    stored.keySet().removeIf(place -> place.isOn(volume));
  }

  private Optional<NodeNamespace> stored(Server server, ConfBlock namespace) {
    boolean keeps =
        ServerConf.isPersistent(namespace)
            && !namespace.block("storage-engine").isTrue("cold-start-empty");
    return keeps ? Optional.ofNullable(stored.get(Place.of(server, namespace))) : Optional.empty();
  }
}
