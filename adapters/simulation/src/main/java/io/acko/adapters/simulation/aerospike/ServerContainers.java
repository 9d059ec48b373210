package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.conf.StartupError;
import io.acko.adapters.simulation.aerospike.info.Connections;
import io.acko.adapters.simulation.aerospike.info.InfoHandler;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ContainerExit;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.pod.PodServers;
import io.acko.adapters.simulation.pod.PodServers.Running;
import io.acko.adapters.simulation.pod.ServerPodSpec;
import io.acko.adapters.simulation.pod.SimulatedAgents;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.erasure.DiscardSurplus;
import io.acko.application.pod.start.AwaitFill;
import io.acko.application.pod.start.AwaitResponse;
import io.acko.application.pod.start.PrepareServer;
import io.acko.application.pod.start.RecordShutdown;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.StartFailures;
import io.acko.domain.pod.start.StartOrder;
import io.acko.domain.pod.witness.UnwatchedMark;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * Models the first process of each server container. It lets the agent prepare a start, takes the
 * locks, runs the server with the agent's jobs beside it, and stops the server. The agent's own
 * code makes every decision.
 */
final class ServerContainers {
  private static final Duration FASTEST_STOP = Duration.ofMillis(100);
  private static final Duration SLOWEST_STOP = Duration.ofMillis(300);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final RandomStream random;
  private final Mesh mesh;
  private final PodServers servers;
  private final SimulatedAgents agents;
  private final ServerConfFiles confFiles;
  private final MigrationAgents migrations;
  private final WitnessKeepers witnesses;

  /** The containers that the kubelet regards as running, by pod UID. */
  private final Map<String, Run> runs = new TreeMap<>();

  private Function<String, HostEnvironment> hosts = _ -> HostEnvironment.GOOD;
  private Optional<BiConsumer<StoredObject, ContainerExit>> kubelet = Optional.empty();

  /** One run of a container. */
  private static final class Run {
    final StoredObject pod;
    boolean hasEnded;

    /** The order for its server; empty without a start script, and until the server starts. */
    Optional<StartOrder.StartServer> order = Optional.empty();

    Optional<WatchReports> reports = Optional.empty();

    Run(StoredObject pod) {
      this.pod = pod;
    }
  }

  ServerContainers(
      SimulationEngine engine,
      ObjectStore store,
      Mesh mesh,
      PodServers servers,
      SimulatedAgents agents,
      MigrationAgents migrations) {
    this.engine = engine;
    this.store = store;
    this.random = engine.seed().stream("fabric");
    this.mesh = mesh;
    this.servers = servers;
    this.agents = agents;
    this.confFiles = new ServerConfFiles(store, mesh.files(), agents);
    this.migrations = migrations;
    this.witnesses = new WitnessKeepers(store, agents);
  }

  /** Tells the kubelet of each container that ends before its server has started. */
  void reportEndsTo(BiConsumer<StoredObject, ContainerExit> listener) {
    kubelet = Optional.of(listener);
  }

  void setHosts(Function<String, HostEnvironment> byNode) {
    hosts = byNode;
  }

  /** Returns the {@code aerospike.conf} with which the pod's server would start now. */
  Optional<String> conf(StoredObject pod) {
    return confFiles.atNextStart(pod);
  }

  /** Returns how the container would end if the server cannot start in this pod. */
  Optional<ContainerExit> serverFailure(StoredObject pod) {
    return failure(pod, ServerConf.open(conf(pod), machine(pod)), _ -> Optional.empty());
  }

  /** The agent finishes an erasure, so only a server that really starts can find one unfinished. */
  private Optional<ContainerExit> failure(
      StoredObject pod,
      ServerConf.ParseResult parsed,
      Function<ServerConf, Optional<String>> partlyErased) {
    Optional<StartupError> rejection =
        parsed
            .accepted()
            .flatMap(
                conf ->
                    mesh.damagedPath(conf, spec(pod).mounts()).or(() -> partlyErased.apply(conf)))
            .map(StartupError::damagedHeader)
            .or(parsed::rejected);
    rejection.ifPresent(output -> traceRefusal(pod, output.text()));
    return rejection.map(
        output ->
            new ContainerExit(
                StartupError.IN_A_CONTAINER, StartupError.terminationMessage(output.text())));
  }

  /** Runs the container of a pod, unless it runs already. */
  void start(StoredObject pod) {
    Run run = new Run(pod);
    if (runs.putIfAbsent(pod.uid().text(), run) != null) {
      return;
    }
    if (spec(pod).hasMigrationAgent()) {
      prepare(run);
    } else {
      // The container of the Go operator runs the server directly.
      startServer(run, conf(pod), List.of());
    }
  }

  private void prepare(Run run) {
    // The start script of version 0.1.0 discards no records.
    Function<PodPorts, PodTask<?>> discardSurplus =
        spec(run.pod).keepsWitness() ? DiscardSurplus::new : _ -> PodTask.of(List.of());
    agents.run(
        run.pod,
        ObjectNames.SERVER_CONTAINER,
        ports -> new PrepareServer(ports, discardSurplus),
        () -> goesOn(run),
        order -> carryOut(run, order));
  }

  /** A SIGTERM ends a container that has no server, and rules out another start. */
  private boolean goesOn(Run run) {
    return !run.hasEnded && store.get(run.pod.key()).filter(pod -> !pod.terminating()).isPresent();
  }

  private void carryOut(Run run, StartOrder order) {
    switch (order) {
      // Without a kubelet that hears of the end, the next run follows at once.
      case StartOrder.EndContainer _ when kubelet.isEmpty() -> prepare(run);
      case StartOrder.EndContainer(String report) -> end(run, new ContainerExit(0, report));
      case StartOrder.StartServer start -> {
        run.order = Optional.of(start);
        startServer(run, confFiles.read(run.pod, start.confFile()), start.filesToLock())
            .ifPresent(server -> startJobs(run, server, start));
      }
    }
  }

  private Optional<Server> startServer(Run run, Optional<String> conf, List<String> filesToLock) {
    StoredObject pod = run.pod;
    VolumeMounts mounts = spec(pod).mounts();
    ServerConf.ParseResult parsed = ServerConf.open(conf, machine(pod));
    Optional<ContainerExit> failure =
        filesToLock.stream()
            .filter(path -> servers.isLocked(mounts, path))
            .findFirst()
            .map(path -> fileInUse(pod, path))
            .or(() -> failure(pod, parsed, valid -> mesh.partlyErasedPath(valid, mounts)));
    if (failure.isPresent()) {
      end(run, failure.get());
      return Optional.empty();
    }
    Server server =
        mesh.start(spec(pod).order(parsed.accepted().orElseThrow(), machine(pod)), now());
    servers.add(
        pod, new Running(pod.key(), server, new InfoHandler(mesh, server, Connections.NONE)));
    return Optional.of(server);
  }

  private ContainerExit fileInUse(StoredObject pod, String path) {
    String message = StartFailures.FILE_IN_USE + " " + path;
    traceRefusal(pod, message);
    return new ContainerExit(1, message);
  }

  private void traceRefusal(StoredObject pod, String why) {
    engine.addTrace("server", "refused", pod.key().name() + " " + why);
  }

  /** The store may be telling its listeners of a change just now, so the kubelet hears later. */
  private void end(Run run, ContainerExit exit) {
    kubelet.ifPresent(
        listener -> engine.after(Duration.ZERO, () -> listener.accept(run.pod, exit)));
  }

  /** The jobs beside a server wait for its first response by themselves. */
  private void startJobs(Run run, Server server, StartOrder.StartServer start) {
    servers.lockFilesOf(server);
    WatchReports reports =
        new WatchReports(agents.ports(run.pod, ObjectNames.SERVER_CONTAINER), start.marks());
    run.reports = Optional.of(reports);
    witnesses.watch(run.pod, server, reports);
    migrations.watch(run.pod, server);
    if (start.fill() != StartOrder.Fill.NOT_NEEDED) {
      agents.runBeside(
          run.pod, server, ports -> new AwaitFill(ports, start.settings().raisedMinimum()));
    }
    if (spec(run.pod).awaitsResponse()) {
      awaitResponse(run, server, start);
    } else {
      // An older start script does not watch a silent server, and does not write this note.
      agents
          .ports(run.pod, ObjectNames.SERVER_CONTAINER)
          .files()
          .delete(PersistedKey.UNANSWERED.key());
    }
  }

  private void awaitResponse(Run run, Server server, StartOrder.StartServer start) {
    agents.run(
        run.pod,
        ObjectNames.SERVER_CONTAINER,
        ports -> new AwaitResponse(ports, start),
        () -> goesOn(run) && server.isRunning(),
        result -> {
          if (result == AwaitResponse.Result.RESPONDED) {
            return;
          }
          if (servers.isSilent(server)) {
            engine.addTrace("server", "restarted", run.pod.key().name() + " with new settings");
            stopServer(run.pod, /* isOrderly= */ true);
            prepare(run);
          } else {
            // A simulated request stays unanswered, although the server has joined while it waited.
            awaitResponse(run, server, start);
          }
        });
  }

  /** Runs the preStop hook of a pod that has begun to terminate, and then sends the SIGTERM. */
  void terminate(StoredObject pod) {
    Runnable sigterm =
        () -> {
          servers.of(pod).ifPresent(process -> witnesses.beforeStop(pod, process.server()));
          engine.after(random.between(FASTEST_STOP, SLOWEST_STOP), () -> stop(pod));
        };
    servers
        .of(pod)
        .map(Running::server)
        .filter(_ -> spec(pod).hasMigrationAgent())
        .ifPresentOrElse(
            server -> witnesses.leave(pod, server, () -> migrations.leave(pod, server, sigterm)),
            sigterm);
  }

  boolean isHookWaiting(StoredObject pod) {
    return witnesses.isLeaving(pod);
  }

  /** Kills the processes of a container. The kubelet does not notice that. */
  void kill(StoredObject pod) {
    runOf(pod).ifPresent(run -> run.hasEnded = true);
    servers.of(pod).ifPresent(found -> mesh.stop(found.server(), /* cleanly= */ false, now()));
  }

  /** Freezes the agent beside a pod's server, and each agent that replaces it. */
  void freezeAgent(StoredObject pod) {
    mesh.advance(now());
    Server server = servers.of(pod).orElseThrow().server();
    WatchReports reports = runOf(pod).flatMap(run -> run.reports).orElseThrow();
    agents.freezeBeside(server);
    engine.after(
        UnwatchedMark.SILENCE,
        () -> {
          if (server.isRunning()) {
            reports.report(/* watches= */ false);
          }
        });
  }

  /** Keeps a pod's server running for this long, even if the pod is deleted. */
  void outlive(StoredObject pod, Duration time) {
    servers
        .remove(pod)
        .ifPresent(left -> engine.after(time, () -> stop(left.server(), /* isOrderly= */ true)));
  }

  /** Ends a container. Its server flushes its write buffers only if the pod is terminating. */
  void stop(StoredObject pod) {
    stopServer(pod, pod.terminating());
    runOf(pod).ifPresent(run -> run.hasEnded = true);
    runs.remove(pod.uid().text());
  }

  private void stopServer(StoredObject pod, boolean isOrderly) {
    Optional<Server> server = servers.of(pod).map(Running::server);
    servers.remove(pod);
    if (server.isPresent() && stop(server.get(), isOrderly)) {
      runOf(pod).flatMap(run -> run.order).ifPresent(order -> recordShutdown(pod, order));
    }
  }

  /** Returns whether the server has ended with the exit code 0. */
  private boolean stop(Server server, boolean isOrderly) {
    mesh.advance(now());
    boolean succeeds = isOrderly && server.isRunning();
    mesh.stop(server, isOrderly, now());
    return succeeds;
  }

  /** If this job is killed, it does not start anew, and the stop then counts as a crash. */
  private void recordShutdown(StoredObject pod, StartOrder.StartServer order) {
    long stopped = now();
    agents.run(
        pod,
        ObjectNames.SERVER_CONTAINER,
        ports -> new RecordShutdown(ports, order.fill()),
        () -> now() == stopped,
        _ -> {});
  }

  private Optional<Run> runOf(StoredObject pod) {
    return Optional.ofNullable(runs.get(pod.uid().text()));
  }

  private ServerPodSpec spec(StoredObject pod) {
    return new ServerPodSpec(store, pod);
  }

  private HostEnvironment machine(StoredObject pod) {
    return hosts.apply(pod.pod().node());
  }

  private long now() {
    return engine.now().toEpochMilli();
  }
}
