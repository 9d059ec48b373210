package io.acko.adapters.testkit.kubelet;

import io.acko.adapters.testkit.aerospike.AerospikeNodeHandle;
import io.acko.adapters.testkit.aerospike.ConnectionCounters;
import io.acko.adapters.testkit.aerospike.ModelInfoResponder;
import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.acko.adapters.testkit.aerospike.ServerLaunchSettings;
import io.acko.adapters.testkit.aerospike.SharedClusterModel;
import io.acko.adapters.testkit.aerospike.SimulatedServer;
import java.io.IOException;

/** A pod's running Aerospike server: the TCP listener and the simulated node. */
record ServerProcess(SimulatedServer server, AerospikeNodeHandle membership) {

  /** Adds the node to the simulated cluster, and then opens its port. */
  static ServerProcess start(ServerLaunchSettings profile, SharedClusterModel model)
      throws IOException {
    AerospikeNodeHandle membership = model.join(profile);
    ConnectionCounters traffic = new ConnectionCounters();
    try {
      return new ServerProcess(
          SimulatedServer.start(
              profile.address(), new ModelInfoResponder(membership, traffic), traffic),
          membership);
    } catch (IOException e) {
      membership.close();
      throw e;
    }
  }

  void behave(ServerBehaviour desired) throws IOException {
    if (!desired.equals(server.behaviour())) {
      server.behave(desired);
    }
  }

  /** Kills the server without flushing its write buffers. */
  void kill() throws IOException {
    membership.kill();
    server.close();
  }

  void stop() throws IOException {
    membership.close();
    server.close();
  }
}
