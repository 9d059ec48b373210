package io.acko.adapters.simulation.pod;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.kubernetes.ContainerExit;
import io.acko.adapters.simulation.kubernetes.InitProcesses;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.PodFiles;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.pod.PodPorts;
import io.acko.application.pod.PodTask;
import io.acko.application.pod.TaskRun;
import io.acko.application.pod.conf.PrepareConf;
import io.acko.application.pod.conf.WriteConf;
import io.acko.application.pod.refill.RunRefill;
import io.acko.application.pod.volumes.AwaitStart;
import io.acko.application.pod.volumes.PrepareVolumes;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.pod.InitResult;
import io.acko.domain.pod.PodPaths;
import io.acko.domain.pod.conf.OwnNamespace;
import io.acko.domain.pod.conf.Placeholders;
import io.acko.domain.pod.conf.PodEnvironment;
import io.acko.domain.pod.refill.RefillStorage;
import io.acko.domain.pod.volumes.PodVolumes;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs the use cases of the operator's init containers. Any other container succeeds at once. */
public final class SimulatedInitContainers implements InitProcesses {
  private static final Duration MOUNT_RETRY = Duration.ofSeconds(2);

  /** No timeout of the containers for the configuration and the volumes is nearly this long. */
  private static final Duration LONG_WAIT = Duration.ofMinutes(5);

  private static final Duration PAUSE_IN_LONG_WAIT = Duration.ofSeconds(10);

  /** The launcher and its command. */
  private static final int AGENT_WORDS = 2;

  private final ObjectStore store;
  private final Mesh mesh;
  private final PodServers servers;
  private final SimulatedAgents agents;

  public SimulatedInitContainers(
      ObjectStore store, Mesh mesh, PodServers servers, SimulatedAgents agents) {
    this.store = store;
    this.mesh = mesh;
    this.servers = servers;
    this.agents = agents;
  }

  @Override
  public void run(
      StoredObject pod,
      JsonObject container,
      BooleanSupplier isAlive,
      Consumer<ContainerExit> whenEnded) {
    String name = container.text("name").orElse("");
    Function<PodPorts, PodTask<InitResult>> job =
        switch (name) {
          case ObjectNames.INIT_CONTAINER -> ports -> thinnedOut(ports, prepareConf(pod, ports));
          case ObjectNames.VOLUMES_CONTAINER ->
              ports -> thinnedOut(ports, prepareVolumes(pod, container, ports));
          case ObjectNames.WAIT_VOLUMES_CONTAINER ->
              ports -> thinnedOut(ports, new AwaitStart(ports));
          case ObjectNames.REFILL_CONTAINER -> ports -> new RunRefill(ports, storage(container));
          default -> _ -> PodTask.of(InitResult.SUCCEEDED);
        };
    agents.run(pod, name, job, isAlive, result -> whenEnded.accept(exit(pod, result)));
  }

  /** A pod can wait for hours. Fewer steps keep that cheap, and delay its start by seconds. */
  private static PodTask<InitResult> thinnedOut(PodPorts ports, PodTask<InitResult> job) {
    TaskRun<InitResult> run = new TaskRun<>(job);
    return () -> {
      PodTask.Next<InitResult> next = run.step();
      return next instanceof PodTask.Wait<InitResult>
              && ports.clock().elapsed().compareTo(LONG_WAIT) > 0
          ? new PodTask.Wait<>(PAUSE_IN_LONG_WAIT)
          : next;
    };
  }

  private PodTask<InitResult> prepareConf(StoredObject pod, PodPorts ports) {
    mesh.files()
        .texts()
        .put(
            InitialConf.id(pod, OwnNamespace.RESOLVER_FILE),
            "search " + pod.key().namespace() + ".svc.cluster.local\n");
    PodEnvironment environment = new InitialConf(store, pod).environment();
    return () -> {
      JsonObject configMap = PodFiles.mounted(store, pod);
      if (configMap.isEmpty()) {
        // The kubelet starts no container before it has mounted the ConfigMap.
        return new PodTask.Wait<>(MOUNT_RETRY);
      }
      // The script is in the ConfigMap. That of the Go operator waits for no other server.
      return new PodTask.ContinueWith<>(
          configMap.has(StartupFiles.KUBERNETES_NAMESPACE)
              ? new PrepareConf(ports, environment)
              : WriteConf.job(ports, environment));
    };
  }

  private PodTask<InitResult> prepareVolumes(
      StoredObject pod, JsonObject container, PodPorts ports) {
    SimulatedVolumes volumes = volumes(pod, ObjectNames.VOLUMES_CONTAINER);
    return new PrepareVolumes(
        new PodPorts(
            ports.pod(),
            ports.files(),
            new WholeVolumeStorage(volumes, mesh, servers),
            ports.network(),
            ports.clock(),
            ports.log()),
        volumes,
        PodVolumes.of(new InitialConf(store, pod).variables(container)));
  }

  SimulatedVolumes volumes(StoredObject pod, String container) {
    ServerPodSpec spec = new ServerPodSpec(store, pod);
    return new SimulatedVolumes(
        mesh,
        spec.mounts(container),
        spec.devices(container),
        () -> agents.kills().beforeAction(pod.key()));
  }

  private static RefillStorage storage(JsonObject container) {
    List<String> command = container.list("command").texts();
    return new RefillStorage(command.subList(AGENT_WORDS, command.size()));
  }

  /** Each container has its own termination log. */
  private ContainerExit exit(StoredObject pod, InitResult result) {
    String message = mesh.files().texts().remove(InitialConf.id(pod, PodPaths.TERMINATION_LOG));
    return new ContainerExit(
        result == InitResult.SUCCEEDED ? 0 : 1, Objects.requireNonNullElse(message, ""));
  }

  @Override
  public void changeAddress(StoredObject pod, String ip) {
    mesh.files()
        .texts()
        .computeIfPresent(
            InitialConf.id(pod, PodPaths.OWN_CONF),
            (_, text) -> Placeholders.fill(text, InitialConf.address(pod), ip));
  }
}
