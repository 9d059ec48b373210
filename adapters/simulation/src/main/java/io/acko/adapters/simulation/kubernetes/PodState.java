package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ConfigHash;
import java.time.Instant;
import java.util.Optional;

/**
 * The status of a simulated pod.
 *
 * @param node the Kubernetes node; empty if unscheduled
 * @param address the pod IP; empty if unassigned
 * @param running whether the server process runs
 * @param containersReady whether the readiness probe succeeds
 * @param gateOpen whether the operator's readiness gate condition is true
 * @param ready whether the pod is Ready
 * @param waitingReason why a container is waiting, or empty
 * @param lastTermination the last termination of the server container
 * @param nodeUnreachable whether the Kubernetes node is unreachable
 * @param volumesInitialized whether the volume init container has succeeded
 * @param configFiles the ConfigMap data that the init container copied
 * @param refillReport the termination message of the init container for a refill
 */
public record PodState(
    String node,
    String address,
    boolean running,
    boolean containersReady,
    boolean gateOpen,
    boolean ready,
    Optional<Instant> notReadySince,
    String waitingReason,
    Optional<ContainerExit> lastTermination,
    boolean nodeUnreachable,
    boolean volumesInitialized,
    JsonObject configFiles,
    Optional<String> refillReport)
    implements ObjectStatus {
  /** The waiting reason of a container whose image cannot be pulled. */
  public static final String PULL_FAILED = "ImagePullBackOff";

  /** A newly created pod. */
  public static final PodState PENDING =
      new PodState("", "", false, false, false, false, Optional.empty(), "");

  /** A pod for which no Kubernetes node has room. */
  public static final PodState UNSCHEDULABLE =
      new PodState("", "", false, false, false, false, Optional.empty(), "Unschedulable");

  public PodState(
      String node,
      String address,
      boolean running,
      boolean containersReady,
      boolean gateOpen,
      boolean ready,
      Optional<Instant> notReadySince,
      String waitingReason) {
    this(
        node,
        address,
        running,
        containersReady,
        gateOpen,
        ready,
        notReadySince,
        waitingReason,
        Optional.empty(),
        false,
        false,
        JsonObject.EMPTY,
        Optional.empty());
  }

  PodState boundTo(String chosen) {
    return new PodState(
        chosen,
        address,
        running,
        containersReady,
        gateOpen,
        ready,
        notReadySince,
        waitingReason,
        lastTermination,
        nodeUnreachable,
        volumesInitialized,
        configFiles,
        refillReport);
  }

  PodState started(String ip, Instant now) {
    return new PodState(
        node,
        ip,
        true,
        false,
        gateOpen,
        false,
        Optional.of(now),
        "",
        lastTermination,
        false,
        volumesInitialized,
        configFiles,
        refillReport);
  }

  PodState failing(String why, ContainerExit end, Instant now) {
    return new PodState(
        node,
        address,
        false,
        false,
        gateOpen,
        false,
        // The kubelet changes the transition time only when the condition changes.
        notReadySince.or(() -> Optional.of(now)),
        why,
        Optional.of(end),
        false,
        volumesInitialized,
        configFiles,
        refillReport);
  }

  PodState pullFailed(Instant now) {
    return new PodState(
        node,
        address,
        false,
        false,
        gateOpen,
        false,
        notReadySince.or(() -> Optional.of(now)),
        PULL_FAILED,
        lastTermination,
        false,
        volumesInitialized,
        configFiles,
        refillReport);
  }

  PodState probed(boolean succeeds, boolean gated, Instant now) {
    boolean all = running && succeeds && (gateOpen || !gated);
    Optional<Instant> since =
        all ? Optional.empty() : Optional.of(notReadySince.filter(_ -> !ready).orElse(now));
    return new PodState(
        node,
        address,
        running,
        succeeds,
        gateOpen,
        all,
        since,
        waitingReason,
        lastTermination,
        nodeUnreachable,
        volumesInitialized,
        configFiles,
        refillReport);
  }

  PodState unreadySince(Optional<Instant> since) {
    return new PodState(
        node,
        address,
        running,
        containersReady,
        gateOpen,
        false,
        since,
        waitingReason,
        lastTermination,
        nodeUnreachable,
        volumesInitialized,
        configFiles,
        refillReport);
  }

  PodState initialised(JsonObject files) {
    return new PodState(
        node,
        address,
        running,
        containersReady,
        gateOpen,
        ready,
        notReadySince,
        waitingReason,
        lastTermination,
        nodeUnreachable,
        volumesInitialized,
        files,
        refillReport);
  }

  /** Returns the configuration hash that the init container reported, or an empty string. */
  public String configFilesHash() {
    return ConfigHash.in(configFiles);
  }

  PodState withRefillReport(String report) {
    return new PodState(
        node,
        address,
        running,
        containersReady,
        gateOpen,
        ready,
        notReadySince,
        waitingReason,
        lastTermination,
        nodeUnreachable,
        volumesInitialized,
        configFiles,
        Optional.of(report));
  }

  PodState withVolumesPrepared() {
    return new PodState(
        node,
        address,
        running,
        containersReady,
        gateOpen,
        ready,
        notReadySince,
        waitingReason,
        lastTermination,
        nodeUnreachable,
        true,
        configFiles,
        refillReport);
  }

  /** Returns this state with the readiness gate condition set. */
  public PodState gated(boolean open) {
    return new PodState(
        node,
        address,
        running,
        containersReady,
        open,
        ready,
        notReadySince,
        waitingReason,
        lastTermination,
        nodeUnreachable,
        volumesInitialized,
        configFiles,
        refillReport);
  }

  /** Returns the state after the Kubernetes node became unreachable. */
  PodState unreachable(Instant now) {
    return new PodState(
        node,
        address,
        running,
        containersReady,
        gateOpen,
        false,
        Optional.of(now),
        waitingReason,
        lastTermination,
        true,
        volumesInitialized,
        configFiles,
        refillReport);
  }
}
