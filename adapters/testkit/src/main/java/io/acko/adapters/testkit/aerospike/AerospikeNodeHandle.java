package io.acko.adapters.testkit.aerospike;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.util.Optional;
import java.util.function.Function;

/** A handle on one running Aerospike node of the simulated cluster. */
public final class AerospikeNodeHandle implements AutoCloseable {

  private final SharedClusterModel fabric;
  private final ServerLaunchSettings profile;
  private final Server process;

  AerospikeNodeHandle(SharedClusterModel fabric, ServerLaunchSettings profile, Server process) {
    this.fabric = fabric;
    this.profile = profile;
    this.process = process;
  }

  public ServerLaunchSettings profile() {
    return profile;
  }

  /** Reads or writes as a client of this node. Returns empty if the node accepts no clients. */
  public <T> Optional<T> through(String namespace, Function<DataPath, T> use) {
    return fabric.with(mesh -> mesh.through(process, namespace, mesh.time().now()).map(use));
  }

  /** Returns whether the node has joined its cluster and has no migration left. */
  public boolean hasJoined() {
    return fabric.with(mesh -> mesh.hasJoined(process));
  }

  SharedClusterModel fabric() {
    return fabric;
  }

  Server process() {
    return process;
  }

  /** Shuts the node down cleanly. The other nodes notice only after the heartbeat timeout. */
  @Override
  public void close() {
    fabric.end(process, true);
  }

  /** Kills the node without flushing its write buffers. */
  public void kill() {
    fabric.end(process, false);
  }
}
