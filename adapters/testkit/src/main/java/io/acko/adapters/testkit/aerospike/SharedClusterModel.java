package io.acko.adapters.testkit.aerospike;

import io.acko.adapters.simulation.aerospike.data.NodeId;
import io.acko.adapters.simulation.aerospike.info.InfoHandler;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.Seed;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The Aerospike cluster model, driven by a clock and shared by the TCP servers.
 *
 * <p>It has no threads: each call first advances the model to the current time. Thread-safe.
 */
public final class SharedClusterModel {

  private final InstantSource clock;
  private final Mesh mesh;
  private final List<AerospikeNodeHandle> memberships = new ArrayList<>();

  /** Creates a model that is deterministic for a given seed and order of calls. */
  public SharedClusterModel(ClusterTiming timing, InstantSource clock, long seed) {
    this.clock = clock;
    this.mesh = new Mesh(timing.settings(), new Seed(seed).stream("mesh"));
  }

  /** Starts an Aerospike node. */
  public synchronized AerospikeNodeHandle join(ServerLaunchSettings profile) {
    Server process = mesh.start(profile.order(), now());
    AerospikeNodeHandle membership = new AerospikeNodeHandle(this, profile, process);
    memberships.add(membership);
    return membership;
  }

  /**
   * Returns the node ids that a cluster's members currently report, starting with the principal
   * (the node that leads the Aerospike cluster).
   */
  public synchronized List<String> members(String mesh, String clusterName) {
    this.mesh.advance(now());
    return memberships.stream()
        .filter(one -> one.process().isRunning() && one.process().clusterView().isMember())
        .filter(one -> one.profile().mesh().equals(mesh))
        .filter(one -> one.process().clusterName().equals(clusterName))
        .map(one -> one.process().clusterView().succession())
        .map(succession -> succession.stream().map(NodeId::toString).toList())
        .findFirst()
        .orElse(List.of());
  }

  /** Erases a volume, as deleting its PVC would. */
  public synchronized void wipe(String volume) {
    mesh.wipe(volume);
  }

  /** Runs a function with exclusive access to the current model. */
  public synchronized <T> T with(Function<Mesh, T> use) {
    mesh.advance(now());
    return use.apply(mesh);
  }

  synchronized String answer(InfoHandler handler, String command, Duration waited) {
    return handler.answerLate(command, now(), waited);
  }

  synchronized InfoHandler handler(AerospikeNodeHandle membership, ConnectionCounters traffic) {
    return new InfoHandler(mesh, membership.process(), traffic);
  }

  synchronized void end(Server process, boolean cleanly) {
    mesh.stop(process, cleanly, now());
    memberships.removeIf(one -> one.process() == process);
  }

  private long now() {
    return clock.instant().toEpochMilli();
  }
}
