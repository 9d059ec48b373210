package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ProjectedFiles;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.pod.SimulatedAgents;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the migration agent beside each server, and the hook of each pod that stops. */
final class MigrationAgents {
  private final SimulationEngine engine;
  private final Mesh mesh;
  private final ProjectedFiles files;
  private final List<AgentPod> pods = new ArrayList<>();

  /** The pod of a server with a migration agent. The server can outlive the pod. */
  private record AgentPod(Server server, StoredObject pod) {}

  MigrationAgents(
      SimulationEngine engine, Mesh mesh, ProjectedFiles files, SimulatedAgents agents) {
    this.engine = engine;
    this.mesh = mesh;
    this.files = files;
  }

  /** Starts the agent of a server that has just started. */
  void watch(StoredObject pod, Server server) {
    pods.removeIf(one -> !one.server().isRunning());
    pods.add(new AgentPod(server, pod));
    MeshAgentServer own = new MeshAgentServer(mesh, server);
    own.run(new SimulatedMigrationAgent(own, () -> maxHold(server)));
  }

  /** Runs the preStop hook of a pod, and then the action. */
  void leave(StoredObject pod, Server server, Runnable then) {
    mesh.advance(engine.now().toEpochMilli());
    MeshAgentServer leaving = new MeshAgentServer(mesh, server);
    run(new PreStopHook(leaving, leaving.peers(), files.migrationHold(pod, engine.now())), then);
  }

  private void run(PreStopHook hook, Runnable then) {
    mesh.advance(engine.now().toEpochMilli());
    if (hook.poll()) {
      then.run();
    } else {
      engine.after(PreStopHook.POLL_INTERVAL, () -> run(hook, then));
    }
  }

  /**
   * Returns how long a server may hold migrations. Zero forbids it, and empty means no deadline.
   */
  Optional<Duration> maxHold(Server server) {
    Instant time = Instant.ofEpochMilli(mesh.time().now());
    return pods.stream()
        .filter(one -> one.server() == server)
        .findFirst()
        .map(one -> files.migrationHold(one.pod(), time))
        .orElse(Optional.of(Duration.ZERO));
  }
}
