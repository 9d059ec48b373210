package io.acko.adapters.testkit.kubelet;

import io.acko.adapters.testkit.aerospike.Membership;
import io.acko.adapters.testkit.aerospike.ServerAnswers;
import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.acko.adapters.testkit.aerospike.ServerProfile;
import io.acko.adapters.testkit.aerospike.SimulatedFabric;
import io.acko.adapters.testkit.aerospike.SimulatedServer;
import io.acko.adapters.testkit.aerospike.Traffic;
import java.io.IOException;

/** A pod's running Aerospike server: the TCP listener and the simulated node. */
record ServerProcess(SimulatedServer server, Membership membership) {

  /** Opens the port and then joins the cluster. */
  static ServerProcess start(ServerProfile profile, SimulatedFabric fabric) throws IOException {
    Membership membership = fabric.join(profile);
    Traffic traffic = new Traffic();
    try {
      return new ServerProcess(
          SimulatedServer.start(profile.address(), new ServerAnswers(membership, traffic), traffic),
          membership);
    } catch (IOException e) {
      membership.close();
      throw e;
    }
  }

  void behave(ServerBehaviour wanted) throws IOException {
    if (!wanted.equals(server.behaviour())) {
      server.behave(wanted);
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
