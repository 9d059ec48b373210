package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.pod.SimulatedAgents;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.TaskRun;
import io.acko.application.pod.migration.ControlMigrations;
import io.acko.application.pod.migration.HoldDeadlineFiles;
import io.acko.application.pod.migration.RequestHolds;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the migration agent beside each server, and the hook of each pod that stops. */
final class MigrationAgents {
  private final SimulatedAgents agents;
  private final List<AgentPod> pods = new ArrayList<>();

  /** The container of a server with a migration agent. The server can outlive the pod. */
  private record AgentPod(Server server, PodPorts ports) {}

  MigrationAgents(SimulatedAgents agents) {
    this.agents = agents;
  }

  /** Starts the agent of a server that has just started. */
  void watch(StoredObject pod, Server server) {
    PodPorts ports = agents.ports(pod, ObjectNames.SERVER_CONTAINER);
    pods.removeIf(one -> !one.server().isRunning());
    pods.add(new AgentPod(server, ports));
    agents.runBeside(pod, server, ControlMigrations::new);
  }

  /** Runs the preStop hook of a pod, and then the action. */
  void leave(StoredObject pod, Server server, Runnable then) {
    agents.run(
        pod,
        ObjectNames.SERVER_CONTAINER,
        ports -> whileRunning(server, new TaskRun<>(new RequestHolds(ports))),
        () -> true,
        _ -> then.run());
  }

  /** A hook ends with its container. */
  private static PodTask<Boolean> whileRunning(Server server, TaskRun<Boolean> hook) {
    return () -> server.isRunning() ? hook.step() : new PodTask.Done<>(false);
  }

  /**
   * Returns how long a server may hold migrations. Zero forbids it, and empty means no deadline.
   */
  Optional<Duration> maxHold(Server server) {
    return pods.stream()
        .filter(one -> one.server() == server)
        .findFirst()
        .map(one -> HoldDeadlineFiles.read(one.ports()).time())
        .orElse(Optional.of(Duration.ZERO));
  }
}
