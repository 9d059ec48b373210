package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.server.VolumeFiles;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.domain.pod.LockResult;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/** The locks of data files that one process of an agent has. They end with its container. */
final class ContainerLocks {
  private final PodServers servers;
  private final BooleanSupplier isAlive;

  /** The files by {@link VolumeFiles#id}. */
  private final Set<String> held = new TreeSet<>();

  ContainerLocks(PodServers servers, BooleanSupplier isAlive) {
    this.servers = servers;
    this.isAlive = isAlive;
  }

  LockResult take(VolumeMounts mounts, String path) {
    String file = VolumeFiles.id(mounts, path);
    if (!has(file) && servers.isLocked(mounts, path)) {
      return new LockResult.InUse();
    }
    held.add(file);
    servers.addAgentLocks(this);
    return new LockResult.Held();
  }

  boolean has(String file) {
    return held.contains(file) && isAlive.getAsBoolean();
  }

  boolean hasNone() {
    return held.isEmpty() || !isAlive.getAsBoolean();
  }

  void release() {
    held.clear();
  }
}
