package io.acko.adapters.testkit.aerospike;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.util.Optional;
import java.util.function.Function;

/** A handle on one running Aerospike node of the simulated cluster. */
public final class AerospikeNodeHandle implements AutoCloseable {

  private final SharedClusterModel model;
  private final ServerLaunchSettings profile;
  private final Server process;

  AerospikeNodeHandle(SharedClusterModel model, ServerLaunchSettings profile, Server process) {
    this.model = model;
    this.profile = profile;
    this.process = process;
  }

  public ServerLaunchSettings profile() {
    return profile;
  }

  /** Reads or writes as a client of this node. Returns empty if the node accepts no clients. */
  public <T> Optional<T> through(String namespace, Function<DataPath, T> use) {
    return model.with(mesh -> mesh.through(process, namespace, mesh.time().now()).map(use));
  }

  /** Returns whether the node has joined its cluster and has no migration left. */
  public boolean hasJoined() {
    return model.with(mesh -> mesh.hasJoined(process));
  }

  SharedClusterModel model() {
    return model;
  }

  Server process() {
    return process;
  }

  /** Shuts the node down cleanly. The other nodes notice only after the heartbeat timeout. */
  @Override
  public void close() {
    model.end(process, /* cleanly= */ true);
  }

  /** Kills the node without flushing its write buffers. */
  public void kill() {
    model.end(process, /* cleanly= */ false);
  }
}
