package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.ProjectedFiles;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.port.pod.PodClock;
import io.acko.domain.pod.PodIdentity;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs the use cases of the agent in simulated containers, on simulated ports. */
public final class SimulatedAgents {
  private final SimulationEngine engine;
  private final ObjectStore store;
  private final Mesh mesh;
  private final PodServers servers;
  private final ProjectedFiles projected;
  private final IdleAgents idle;
  private final AgentStates states;
  private final AgentKills kills = new AgentKills();
  private final List<Server> frozen = new ArrayList<>();
  private BiConsumer<ObjectKey, String> log = (_, _) -> {};

  public SimulatedAgents(
      SimulationEngine engine,
      ObjectStore store,
      Mesh mesh,
      PodServers servers,
      ProjectedFiles projected) {
    this.engine = engine;
    this.store = store;
    this.mesh = mesh;
    this.servers = servers;
    this.projected = projected;
    this.idle = new IdleAgents(mesh);
    this.states = new AgentStates(servers, pod -> ports(pod, ObjectNames.SERVER_CONTAINER));
  }

  public AgentStates states() {
    return states;
  }

  public AgentKills kills() {
    return kills;
  }

  /** Gives the jobs beside a server no further step. */
  public void freezeBeside(Server server) {
    frozen.add(server);
  }

  /** Passes each line that an agent logs to the listener, with the agent's pod. */
  public void onLog(BiConsumer<ObjectKey, String> listener) {
    log = listener;
  }

  /**
   * Returns the ports of a container for a caller that is no agent. It is never killed, and keeps
   * no lock.
   */
  public PodPorts ports(StoredObject pod, String container) {
    return ports(
        pod,
        container,
        new SimulatedNetwork(mesh, store, servers, states, pod, () -> {}),
        () -> {},
        () -> false);
  }

  /**
   * Runs a job in a container. Its first step runs at once.
   *
   * @param isAlive whether the container still runs; once it is false, the job gets no more steps
   */
  public <R> void run(
      StoredObject pod,
      String container,
      Function<PodPorts, PodTask<R>> job,
      BooleanSupplier isAlive,
      Consumer<R> whenDone) {
    step(process(pod, container, job, isAlive), isAlive, whenDone);
  }

  private <R> void step(AgentProcess<R> process, BooleanSupplier isAlive, Consumer<R> whenDone) {
    mesh.advance(engine.now().toEpochMilli());
    if (!isAlive.getAsBoolean()) {
      return;
    }
    switch (process.step()) {
      case PodTask.Done<R>(R result) -> whenDone.accept(result);
      case PodTask.Wait<R>(Duration time) ->
          engine.after(time, () -> step(process, isAlive, whenDone));
      case PodTask.Idle<R>(Duration time) ->
          engine.after(time, () -> step(process, isAlive, whenDone));
      case PodTask.ContinueWith<R> _ -> step(process, isAlive, whenDone);
    }
  }

  /**
   * Runs a job from the first response of a server until the job or the server ends. Its steps
   * belong to the time of the servers, and cause no events of the engine.
   */
  public <R> void runBeside(StoredObject pod, Server server, Function<PodPorts, PodTask<R>> job) {
    AgentProcess<R> process = process(pod, ObjectNames.SERVER_CONTAINER, job, server::isRunning);
    mesh.time().at(mesh.time().now(), () -> stepBeside(server, process));
  }

  private <R> void stepBeside(Server server, AgentProcess<R> process) {
    if (!server.isRunning() || frozen.contains(server)) {
      return;
    }
    Runnable again = () -> stepBeside(server, process);
    IdleAgents.Signs before = IdleAgents.Signs.of(server);
    if (!server.isOpen() || servers.isSilent(server)) {
      idle.sleep(server, before, again);
      return;
    }
    switch (process.step()) {
      case PodTask.Done<R> _ -> {}
      case PodTask.Wait<R>(Duration time) ->
          mesh.time().at(mesh.time().now() + time.toMillis(), again);
      case PodTask.Idle<R> _ -> idle.sleep(server, before, again);
      case PodTask.ContinueWith<R> _ -> again.run();
    }
  }

  private <R> AgentProcess<R> process(
      StoredObject pod,
      String container,
      Function<PodPorts, PodTask<R>> job,
      BooleanSupplier isAlive) {
    Runnable beforeAction = () -> kills.beforeAction(pod.key());
    SimulatedNetwork network =
        new SimulatedNetwork(mesh, store, servers, states, pod, beforeAction);
    return new AgentProcess<>(ports(pod, container, network, beforeAction, isAlive), network, job);
  }

  private PodPorts ports(
      StoredObject pod,
      String container,
      SimulatedNetwork network,
      Runnable beforeAction,
      BooleanSupplier isAlive) {
    ServerPodSpec spec = new ServerPodSpec(store, pod);
    VolumeMounts mounts = spec.mounts(container);
    Clock clock = new Clock();
    KubeletFiles kubelet =
        new KubeletFiles(projected, store, pod, spec.container(container), clock::wallTime);
    return new PodPorts(
        new PodIdentity(pod.key().name(), spec.port(), Optional.empty(), spec.agentPort()),
        new SimulatedTextFiles(mesh.files(), mounts, kubelet, beforeAction),
        new SimulatedStorage(
            mesh,
            mounts,
            spec.devices(container),
            new ContainerLocks(servers, isAlive),
            beforeAction),
        network,
        clock,
        line -> log.accept(pod.key(), line));
  }

  private final class Clock implements PodClock {
    private final long started = mesh.time().now();

    @Override
    public Instant wallTime() {
      return Instant.ofEpochMilli(mesh.time().now());
    }

    @Override
    public Duration elapsed() {
      return Duration.ofMillis(mesh.time().now() - started);
    }
  }
}
