package io.acko.adapters.testkit.kubelet;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.conf.StartupError;
import io.acko.adapters.testkit.aerospike.ServerLaunchSettings;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.ServerProbes;
import io.acko.domain.pod.conf.AccessAddresses;
import io.acko.domain.pod.conf.OwnConf;
import io.acko.domain.pod.conf.PodEnvironment;
import io.acko.domain.pod.conf.SourceConf;
import io.acko.domain.pod.start.ClusterSettings;
import io.acko.domain.pod.start.StartSettings;
import io.acko.domain.spec.ObjectNames;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Probe;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The lifecycle of one pod's containers. It does not write to the API server. */
final class PodLifecycle {

  private static final ContainerPhase.Creating INITIALIZING =
      new ContainerPhase.Creating("PodInitializing", "");

  private final KubeletContext context;
  private final MountedConf conf;
  private final String address;
  private final String nodeAddress;
  private final Instant createdAt;
  private ContainerPhase stage = INITIALIZING;
  private Optional<ContainerPhase.End> lastEnd = Optional.empty();

  /** The configuration that the init container has written. */
  private Optional<OwnConf> copied = Optional.empty();

  private int restarts;
  private boolean powerLost;

  /** Whether the init container has cleared the volumes. */
  private boolean prepared;

  /** False while the readiness probe waits for the running server to join its cluster. */
  private boolean joined;

  private @Nullable ServerProcess process;

  PodLifecycle(KubeletContext context, Pod pod, Instant createdAt) {
    this.context = context;
    this.conf = new MountedConf(context.client());
    this.createdAt = createdAt;
    this.nodeAddress = context.nodes().address(pod.getSpec().getNodeName()).orElseThrow();
    this.address =
        Boolean.TRUE.equals(pod.getSpec().getHostNetwork())
            ? nodeAddress
            : context.addresses().nextPod();
  }

  /** Advances the lifecycle to {@code now}. */
  void advance(Pod pod, Instant now) throws IOException {
    if (powerLost) {
      regainPower(now);
    }
    boolean due =
        switch (stage) {
          case ContainerPhase.Creating _ ->
              !now.isBefore(createdAt.plus(context.settings().timing().start()));
          case ContainerPhase.Crashed(_, var retryAt) ->
              !now.isBefore(retryAt) && !"Never".equals(pod.getSpec().getRestartPolicy());
          case ContainerPhase.Running _, ContainerPhase.Ended _ -> false;
        };
    if (due) {
      restarts += stage instanceof ContainerPhase.Crashed ? 1 : 0;
      launch(pod, now);
    }
    if (process != null) {
      process.behave(context.settings().hooks().behaviour().apply(pod));
    }
    joined = process == null || joined || !waitsForCluster(pod) || process.membership().hasJoined();
  }

  /**
   * Returns whether the readiness probe waits until the server has joined its cluster. Pods from
   * the Go operator or from an older pod template have no such probe.
   */
  private static boolean waitsForCluster(Pod pod) {
    return ServerLaunchSettingsFactory.serverContainer(pod)
        .map(Container::getReadinessProbe)
        .map(Probe::getExec)
        .filter(exec -> exec.getCommand().contains(ServerProbes.JOINED_FILE))
        .isPresent();
  }

  /** Terminates the Aerospike container and schedules its restart. */
  void crash(Instant now, int exitCode, String reason, String message) throws IOException {
    Instant started = stage instanceof ContainerPhase.Running(var since) ? since : now;
    ContainerPhase.End end = new ContainerPhase.End(started, now, exitCode, reason, message);
    killServer();
    lastEnd = Optional.of(end);
    stage =
        new ContainerPhase.Crashed(
            end, now.plus(context.settings().timing().backoffAfter(restarts)));
  }

  /** Terminates the containers permanently. */
  void stop(Instant now) throws IOException {
    stopServer();
    if (!(stage instanceof ContainerPhase.Ended)) {
      Instant started = stage instanceof ContainerPhase.Running(var since) ? since : now;
      stage = new ContainerPhase.Ended(new ContainerPhase.End(started, now, 0, "Completed", ""));
    }
  }

  /** Kills the server without a status update, as a node failure does. */
  void losePower() throws IOException {
    killServer();
    powerLost = true;
  }

  private void regainPower(Instant now) throws IOException {
    powerLost = false;
    if (stage instanceof ContainerPhase.Running) {
      crash(now, 255, "Unknown", "the node was lost");
    }
  }

  PodSnapshot progress(Instant now, boolean nodeLost) {
    Duration untilReady = context.settings().timing().ready();
    boolean ready =
        stage instanceof ContainerPhase.Running(var since)
            && joined
            && !now.isBefore(since.plus(untilReady));
    return new PodSnapshot(
        stage,
        ready,
        nodeLost,
        restarts,
        lastEnd,
        address,
        nodeAddress,
        Times.text(createdAt),
        prepared,
        copied.map(OwnConf::hash).orElse(""));
  }

  Optional<ServerProcess> process() {
    return Optional.ofNullable(process);
  }

  private void launch(Pod pod, Instant now) throws IOException {
    Optional<String> image = missingImage(pod);
    if (image.isPresent()) {
      stage =
          new ContainerPhase.Creating("ImagePullBackOff", "Back-off pulling image " + image.get());
      return;
    }
    if (!VolumeInitInstructions.letStart(pod)) {
      prepare(pod);
      return;
    }
    Optional<Container> server = ServerLaunchSettingsFactory.serverContainer(pod);
    if (server.isEmpty()) {
      stage = new ContainerPhase.Running(now);
      return;
    }
    Optional<JsonObject> files = conf.files(pod).map(JsonObject::ofTexts);
    if (copied.isEmpty() && files.isEmpty()) {
      stage = new ContainerPhase.Creating("ContainerCreating", "no ConfigMap can be mounted");
      return;
    }
    JsonObject configMap = files.orElse(JsonObject.EMPTY);
    Optional<OwnConf> file = copied.or(() -> ownConf(pod, configMap));
    if (file.flatMap(OwnConf::missingAddress).isPresent()) {
      stage = INITIALIZING;
      return;
    }
    // The init container runs once, so a restarted server reads the same file.
    copied = file.filter(_ -> !pod.getSpec().getInitContainers().isEmpty());
    String appliedSettings =
        Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.<String, String>of())
            .getOrDefault(ObjectNames.APPLIED_SETTINGS, "");
    StartSettings settings =
        StartSettings.of(
            configMap::text,
            new ClusterSettings.Pod(pod.getMetadata().getName(), /* isUnfilled= */ false, ""),
            appliedSettings,
            copied.map(OwnConf::hash).orElse(""));
    startServer(pod, server.get(), file.map(OwnConf::text).map(settings::applyTo), now);
  }

  /** Initializes the volumes once per pod, like the real script. */
  private void prepare(Pod pod) {
    if (!prepared && VolumeInitInstructions.areToPrepare(pod)) {
      new VolumeInitInstructions(context.client()).volumes(pod).forEach(context.model()::wipe);
      prepared = true;
    }
    stage = INITIALIZING;
  }

  private Optional<OwnConf> ownConf(Pod pod, JsonObject files) {
    String name = pod.getMetadata().getName();
    Map<String, String> variables =
        Map.of("POD_NAME", name, "POD_IP", address, "NODE_IP", nodeAddress);
    return SourceConf.of(name, files::text)
        .map(source -> OwnConf.of(source, PodEnvironment.of(variables, "", Optional.empty())))
        .map(own -> own.with(AccessAddresses.parse(mountedAnnotation(pod))));
  }

  /**
   * Returns the annotation with the pod's advertised addresses. The result is an empty string if
   * the annotation is missing, or the pod has no downward API volume for it.
   */
  private static String mountedAnnotation(Pod pod) {
    return pod.getSpec().getVolumes().stream()
        .filter(volume -> ObjectNames.ADVERTISED_VOLUME.equals(volume.getName()))
        .findFirst()
        .flatMap(_ -> Optional.ofNullable(pod.getMetadata().getAnnotations()))
        .map(annotations -> annotations.get(ObjectNames.ADVERTISED_ADDRESSES))
        .orElse("");
  }

  private void startServer(Pod pod, Container container, Optional<String> file, Instant now)
      throws IOException {
    PodHooks hooks = context.settings().hooks();
    HostEnvironment machine = hooks.machine().apply(pod.getSpec().getNodeName());
    ServerConf.ParseResult parsed = ServerConf.open(file, machine);
    Optional<String> rejection =
        file.flatMap(hooks.rejection()).or(() -> parsed.rejected().map(StartupError::text));
    if (rejection.isPresent()) {
      crash(
          now,
          StartupError.IN_A_CONTAINER,
          "Error",
          StartupError.terminationMessage(rejection.get()));
      return;
    }
    ServerLaunchSettings profile =
        ServerLaunchSettingsFactory.of(
            pod,
            container,
            address,
            parsed.accepted().orElseThrow(),
            new PodStorage(context.client()).of(pod, container),
            machine);
    try {
      process = ServerProcess.start(profile, context.model());
      joined = false;
      stage = new ContainerPhase.Running(now);
    } catch (IOException e) {
      crash(now, 1, "Error", "could not listen at " + address + ": " + e.getMessage());
    }
  }

  private Optional<String> missingImage(Pod pod) {
    return pod.getSpec().getContainers().stream()
        .map(Container::getImage)
        .filter(image -> !context.settings().hooks().pullable().test(image))
        .findFirst();
  }

  private void killServer() throws IOException {
    if (process != null) {
      process.kill();
      process = null;
    }
  }

  private void stopServer() throws IOException {
    if (process != null) {
      process.stop();
      process = null;
    }
  }
}
