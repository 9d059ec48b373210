package io.acko.domain.observation;

import io.acko.domain.failure.FailureReason;
import io.acko.domain.spec.MigrationSettings;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A pod of the cluster, as last read from the API server.
 *
 * @param rack the value of the label {@code acko.io/rack}
 * @param forceDeleted whether the pod is terminating without a grace period, so that only a
 *     finalizer keeps the Pod object
 * @param volumes the progress of volume initialization; absent if the pod starts without volume
 *     initialization
 * @param refill the state of the init container that empties the storage, so that the other
 *     replicas refill it; absent if the pod has no such container
 * @param migrationHold how long migrations may be paused while a pod is away, from the annotation
 *     {@link ObjectNames#MIGRATION_HOLD}
 */
public record ObservedPod(
    String name,
    Uid uid,
    ResourceVersion version,
    int rack,
    boolean terminating,
    boolean forceDeleted,
    Revision revision,
    Network network,
    Containers containers,
    Readiness readiness,
    Optional<ObservedVolumeInit> volumes,
    Optional<ObservedRefill> refill,
    Optional<Duration> migrationHold,
    Optional<Instant> creationTime,
    Map<String, String> labels,
    PodSize size) {

  public ObservedPod {
    labels = Map.copyOf(labels);
  }

  /**
   * What the pod was created from. The strings are compared with those of the desired revision; a
   * missing annotation is the empty string.
   *
   * @param name the StatefulSet revision, from the label {@code controller-revision-hash}
   * @param configHash see {@link ConfigHash}
   * @param templateHash see {@link ObjectNames#TEMPLATE_HASH}
   * @param blockedNodes identifies the node block list that the pod was created with
   * @param customMetadata see {@link ObjectNames#CUSTOM_METADATA}
   */
  public record Revision(
      Optional<String> name,
      String image,
      String configHash,
      String podSpecHash,
      String templateHash,
      String blockedNodes,
      String customMetadata,
      List<Mount> serverMounts) {
    /** The revision of a pod that has none of the labels, annotations and mounts. */
    public static final Revision NONE =
        new Revision(
            /* name= */ Optional.empty(),
            /* image= */ "",
            /* configHash= */ "",
            /* podSpecHash= */ "",
            /* templateHash= */ "",
            /* blockedNodes= */ "",
            /* customMetadata= */ "",
            /* serverMounts= */ List.of());

    public Revision {
      serverMounts = List.copyOf(serverMounts);
    }
  }

  /**
   * A volume mount of the server container.
   *
   * @param subPath its {@code subPath} or {@code subPathExpr}; empty for the whole volume
   */
  public record Mount(String path, String volume, String subPath) {}

  /**
   * Where the pod runs and how it is reached.
   *
   * @param nodeName the Kubernetes node; absent until the pod is scheduled
   * @param servicePort the server container's port named {@code service}
   * @param adminPort its port named {@link ObjectNames#ADMIN_PORT}
   * @param needsAdvertisedAddresses whether the server needs access addresses from the operator
   * @param advertisedAddresses the access addresses that the init container used. If the container
   *     has reported no addresses, the value comes from the pod's annotation
   */
  public record Network(
      Optional<String> nodeName,
      Optional<String> podIp,
      Optional<String> hostIp,
      int servicePort,
      Optional<Integer> adminPort,
      boolean needsAdvertisedAddresses,
      Optional<String> advertisedAddresses) {
    /** No node, address or port. */
    public static final Network NONE =
        new Network(
            /* nodeName= */ Optional.empty(),
            /* podIp= */ Optional.empty(),
            /* hostIp= */ Optional.empty(),
            /* servicePort= */ 0,
            /* adminPort= */ Optional.empty(),
            /* needsAdvertisedAddresses= */ false,
            /* advertisedAddresses= */ Optional.empty());
  }

  /**
   * The state of the pod's containers.
   *
   * @param problem why a container is waiting or has terminated, such as {@code CrashLoopBackOff}
   * @param containerRunId identifies the current run of the server container; changes on each start
   * @param appliedSettings present if the configuration was changed without a restart
   * @param reportedMissingData whether the server container last ended with {@link
   *     PodProblem#DATA_MISSING}. This stays true after the next run has received the records
   * @param hasSurplusScript whether the server container can start empty, and marks the writes that
   *     its server has missed. A pod from the Go operator or from 0.1.0 does neither
   * @param awaitsResponse whether the container's probes and start script handle one of the {@link
   *     WaitingServers}. That is not so in a pod from 0.2.0 or earlier
   * @param hasRoomForAgent whether the pod's limit for ephemeral storage, which a LimitRange may
   *     have set, leaves room for a copy of the agent
   * @param restarts how often the kubelet has restarted the server container in this pod. A last
   *     end that only reported missing data does not count
   */
  public record Containers(
      ServerContainerState server,
      Optional<PodProblem> problem,
      Optional<String> containerRunId,
      Optional<AppliedSettings> appliedSettings,
      boolean reportedMissingData,
      boolean hasSurplusScript,
      boolean awaitsResponse,
      boolean hasRoomForAgent,
      int restarts) {}

  /**
   * The pod's readiness conditions.
   *
   * @param ready whether the phase is Running and the condition Ready is true
   * @param notReadySince when the condition Ready last became false
   * @param hasGate whether the pod has the operator's readiness gate, in its spec or as an
   *     annotation
   * @param gateSatisfied whether the condition of that gate is true
   * @param gateOpen whether the annotation of that gate lets the readiness probe pass
   * @param evicted whether the condition DisruptionTarget says that the eviction API has admitted
   *     the pod's removal
   */
  public record Readiness(
      boolean ready,
      Optional<Instant> notReadySince,
      boolean hasGate,
      boolean gateSatisfied,
      boolean gateOpen,
      boolean evicted) {
    /** The conditions of a ready pod that does not have the operator's readiness gate. */
    public static final Readiness READY_WITHOUT_GATE =
        new Readiness(
            /* ready= */ true,
            /* notReadySince= */ Optional.empty(),
            /* hasGate= */ false,
            /* gateSatisfied= */ false,
            /* gateOpen= */ false,
            /* evicted= */ false);
  }

  /** Parses the annotation {@link ObjectNames#MIGRATION_HOLD}. Invalid text means no hold. */
  public static Duration parseHold(String text) {
    if (text.equals(StartupFiles.UNLIMITED_HOLD)) {
      return MigrationSettings.NO_DEADLINE;
    }
    return text.matches("[1-9][0-9]{0,11}")
        ? Duration.ofSeconds(Long.parseLong(text))
        : Duration.ZERO;
  }

  /** Returns the text that {@link #parseHold} reads. */
  public static String holdText(Duration limit) {
    return limit.equals(MigrationSettings.NO_DEADLINE)
        ? StartupFiles.UNLIMITED_HOLD
        : String.valueOf(limit.toSeconds());
  }

  /**
   * Returns whether the pod can speed up or pause migrations for a while, and restores the settings
   * afterwards. A pod from the Go operator cannot.
   */
  public boolean hasMigrationAgent() {
    return revision.serverMounts().stream()
        .anyMatch(mount -> mount.volume().equals(ObjectNames.MIGRATION_HOLD_VOLUME));
  }

  /** Returns whether the pod has the agent from the operator's image, as it does from 0.3.0 on. */
  public boolean hasAgent() {
    return revision.serverMounts().stream()
        .anyMatch(mount -> mount.volume().equals(ObjectNames.AGENT_CONTAINER));
  }

  /** Returns whether the pod cannot pull the image of its agent, and so has run no container. */
  public boolean lacksAgentImage() {
    return containers
        .problem()
        .filter(problem -> problem.reason() == FailureReason.IMAGE_PULL_FAILED)
        .filter(problem -> problem.container().equals(ObjectNames.AGENT_CONTAINER))
        .isPresent();
  }

  /** Returns whether the pod has the Go operator's template, which has no start script. */
  public boolean isFromGoOperator() {
    return revision.templateHash().isEmpty();
  }

  /** Returns the kind and name of the pod. */
  public ObjectRef ref() {
    return new ObjectRef(ObjectKind.POD, name);
  }

  /** Returns the state of the server container. */
  public ServerContainerState server() {
    return containers.server();
  }

  /** Returns why a container is waiting or has terminated; empty if there is no such problem. */
  public Optional<String> problem() {
    return containers.problem().map(PodProblem::text);
  }

  /**
   * Returns the pod's problem, including a volume that cannot be mounted. The kubelet reports a
   * failed mount only in Events. But it assigns the pod IP only after mounting, so a scheduled pod
   * that stays without an IP is assumed to have this problem.
   */
  public Optional<PodProblem> problemAt(Instant now) {
    return containers
        .problem()
        .or(
            () ->
                readiness
                    .notReadySince()
                    .filter(
                        since -> isCreating() && now.isAfter(since.plus(PodProblem.MOUNT_TIMEOUT)))
                    .map(_ -> PodProblem.NOT_MOUNTED));
  }

  /**
   * Returns whether the pod has a current problem. An earlier crash of the server does not count if
   * the server is running again.
   */
  public boolean isFailing() {
    boolean runsAgain = server() == ServerContainerState.RUNNING;
    return containers
        .problem()
        .filter(one -> !(runsAgain && one.container().equals(ObjectNames.SERVER_CONTAINER)))
        .isPresent();
  }

  /**
   * Returns whether the server container runs, is not known to serve, and has ended more than once.
   * The exit code does not matter, because a server that a failed probe stops can exit with 0.
   */
  public boolean isRestartingAgain() {
    return server() == ServerContainerState.RUNNING && !terminating && containers.restarts() > 1;
  }

  /** Returns whether the pod has a problem that concerns one container instead of the whole pod. */
  public boolean hasFailedContainer() {
    return containers.problem().filter(problem -> !problem.container().isEmpty()).isPresent();
  }

  /** Returns whether the kubelet is still setting up the pod's volumes or network. */
  public boolean isCreating() {
    return nodeName().isPresent()
        && network.podIp().isEmpty()
        && server() == ServerContainerState.ABSENT;
  }

  /** Returns the Kubernetes node; absent until the pod is scheduled. */
  public Optional<String> nodeName() {
    return network.nodeName();
  }

  /** Returns whether the pod is scheduled on one of the given Kubernetes nodes. */
  public boolean isOnAnyNodeOf(Set<String> nodeNames) {
    return nodeName().filter(nodeNames::contains).isPresent();
  }

  /** Returns whether the whole pod is ready, including sidecars and readiness gates. */
  public boolean ready() {
    return readiness.ready();
  }

  /** Returns whether the server is ready for requests and the pod is not terminating. */
  public boolean isServerReady() {
    return server().isServing() && !terminating;
  }

  /** Returns whether the server serves requests but has not passed its readiness probe yet. */
  public boolean isJoining() {
    return server() == ServerContainerState.JOINING && !terminating;
  }

  /** Returns whether the server container is running and the pod is not terminating. */
  public boolean isServerStarted() {
    return (server() == ServerContainerState.RUNNING || server().isServing()) && !terminating;
  }

  /**
   * Returns a copy in which a started but unready server is JOINING if it has reported a partition
   * map, and RUNNING otherwise.
   */
  ObservedPod withPartitionMap(boolean reported) {
    ServerContainerState state =
        reported ? ServerContainerState.JOINING : ServerContainerState.RUNNING;
    if (!isServerStarted() || server() == ServerContainerState.READY || server() == state) {
      return this;
    }
    return withServer(state, containers.containerRunId());
  }

  /**
   * Returns a copy for a Kubernetes node whose kubelet no longer reports. The pod's status is then
   * outdated: a running server may have died, and the kubelet may have restarted a server that had
   * ended. In the second case, the current run of the container is unknown too. A server that has
   * never started stays ABSENT, because nothing shows that the pod has been a member.
   */
  ObservedPod onLostNode() {
    return switch (server()) {
      case ABSENT, UNKNOWN -> this;
      case ENDED -> withServer(ServerContainerState.UNKNOWN, Optional.empty());
      case RUNNING, JOINING, READY ->
          withServer(ServerContainerState.UNKNOWN, containers.containerRunId());
    };
  }

  private ObservedPod withServer(ServerContainerState state, Optional<String> containerRunId) {
    Containers updated =
        new Containers(
            state,
            containers.problem(),
            containerRunId,
            containers.appliedSettings(),
            containers.reportedMissingData(),
            containers.hasSurplusScript(),
            containers.awaitsResponse(),
            containers.hasRoomForAgent(),
            containers.restarts());
    return new ObservedPod(
        name,
        uid,
        version,
        rack,
        terminating,
        forceDeleted,
        revision,
        network,
        updated,
        readiness,
        volumes,
        refill,
        migrationHold,
        creationTime,
        labels,
        size);
  }

  /** Returns whether the server is ready but the readiness gate is not yet satisfied. */
  public boolean waitsForGate() {
    return readiness.hasGate() && !readiness.gateSatisfied() && isServerReady();
  }

  /** Returns whether the pod is waiting to be scheduled. */
  public boolean awaitsNode() {
    return nodeName().isEmpty() && !terminating;
  }

  /** Returns whether the server is waiting for the annotation with its access addresses. */
  public boolean awaitsAddresses() {
    return network.needsAdvertisedAddresses()
        && network.advertisedAddresses().isEmpty()
        && !terminating;
  }

  /**
   * Returns whether the server container has restarted since the operator last saw it with the
   * pod's {@link AppliedSettings}.
   */
  public boolean hasRestartedSinceItsSettings() {
    return containers
        .appliedSettings()
        .filter(applied -> !applied.settings().isEmpty())
        .flatMap(applied -> containers.containerRunId().filter(run -> !run.equals(applied.runId())))
        .isPresent();
  }

  /**
   * Returns the hash of the configuration that the server actually runs with. If the init container
   * has copied another configuration than the pod template names, {@code configHash} has the form
   * {@code TEMPLATE+COPIED}, and the result is the second part.
   */
  public String runningHash() {
    String hash = revision.configHash();
    return hash.substring(hash.lastIndexOf(ConfigHash.AND) + 1);
  }

  /**
   * Returns whether the server container has run in this pod. Until then, {@link #runningHash} may
   * only name the pod template's configuration, and not the one that the init container copies.
   */
  public boolean hasRunServer() {
    return containers.containerRunId().isPresent()
        && (server() != ServerContainerState.ABSENT || containers.reportedMissingData());
  }

  /** Returns the endpoint for info commands; absent unless the server has started. */
  public Optional<AerospikeEndpoint> node() {
    return endpoint().filter(_ -> isServerStarted());
  }

  /** Returns the server's endpoint, whatever the kubelet last reported about it. */
  Optional<AerospikeEndpoint> endpoint() {
    return network
        .podIp()
        .map(ip -> new AerospikeEndpoint(name, ip, network.servicePort(), network.adminPort()));
  }
}
