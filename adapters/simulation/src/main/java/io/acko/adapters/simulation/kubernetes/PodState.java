package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.observation.PodProblem;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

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
 * @param terminations how often the server container has ended in this pod
 * @param nodeUnreachable whether the Kubernetes node is unreachable
 * @param volumesInitialized whether the volume init container has succeeded
 * @param confReport the termination message of the init container that writes aerospike.conf
 * @param refillReport the termination message of the init container for a refill, which is a
 *     restart with empty storage
 * @param evicted whether the eviction API has set the condition DisruptionTarget
 * @param resize present while the server runs with other resources than its spec has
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
    int terminations,
    boolean nodeUnreachable,
    boolean volumesInitialized,
    Optional<String> confReport,
    Optional<String> refillReport,
    boolean evicted,
    Optional<PendingResize> resize)
    implements ObjectStatus {
  /** The waiting reason of a container whose image cannot be pulled. */
  public static final String PULL_FAILED = "ImagePullBackOff";

  /** The waiting reason of a pod that the kubelet has refused, and whose phase is Failed. */
  static final String SYSCTL_FORBIDDEN = "SysctlForbidden";

  /** A newly created pod. */
  public static final PodState PENDING =
      new PodState(
          "",
          "",
          /* running= */ false,
          /* containersReady= */ false,
          /* gateOpen= */ false,
          /* ready= */ false,
          Optional.empty(),
          "");

  /** A pod for which no Kubernetes node has room. */
  public static final PodState UNSCHEDULABLE = withoutNode("Unschedulable");

  /** A pod that only a pod anti-affinity keeps off the Kubernetes nodes that have room for it. */
  public static final PodState KEPT_APART = withoutNode("Unschedulable: anti-affinity");

  private static PodState withoutNode(String why) {
    return new PodState(
        "",
        "",
        /* running= */ false,
        /* containersReady= */ false,
        /* gateOpen= */ false,
        /* ready= */ false,
        Optional.empty(),
        why);
  }

  /** Returns whether the scheduler has found no Kubernetes node for the pod. */
  public boolean isUnschedulable() {
    return waitingReason.startsWith(UNSCHEDULABLE.waitingReason());
  }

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
        /* terminations= */ 0,
        /* nodeUnreachable= */ false,
        /* volumesInitialized= */ false,
        Optional.empty(),
        Optional.empty(),
        /* evicted= */ false,
        Optional.empty());
  }

  PodState boundTo(String chosen) {
    return with(next -> next.node = chosen);
  }

  PodState started(String ip, Instant now) {
    return with(
        next -> {
          next.address = ip;
          next.running = true;
          next.containersReady = false;
          next.ready = false;
          next.notReadySince = Optional.of(now);
          next.waitingReason = "";
          next.nodeUnreachable = false;
        });
  }

  PodState failing(String why, ContainerExit end, Instant now) {
    return waiting(why, now)
        .with(
            next -> {
              next.lastTermination = Optional.of(end);
              next.terminations++;
            });
  }

  PodState refused(Instant now) {
    return waiting(SYSCTL_FORBIDDEN, now);
  }

  boolean isRefused() {
    return waitingReason.equals(SYSCTL_FORBIDDEN);
  }

  PodState pullFailed(Instant now) {
    return waiting(PULL_FAILED, now);
  }

  private PodState waiting(String why, Instant now) {
    return with(
        next -> {
          next.running = false;
          next.containersReady = false;
          next.ready = false;
          // The kubelet changes the transition time only when the condition changes.
          next.notReadySince = notReadySince.or(() -> Optional.of(now));
          next.waitingReason = why;
          next.nodeUnreachable = false;
        });
  }

  /**
   * Returns the state after a readiness probe.
   *
   * @param gated whether the pod has a readiness gate, which must then also be open for the pod to
   *     be Ready
   */
  PodState probed(boolean succeeds, boolean gated, Instant now) {
    boolean all = running && succeeds && (gateOpen || !gated);
    return with(
        next -> {
          next.containersReady = succeeds;
          next.ready = all;
          next.notReadySince =
              all ? Optional.empty() : Optional.of(notReadySince.filter(_ -> !ready).orElse(now));
        });
  }

  PodState unreadySince(Optional<Instant> since) {
    return with(
        next -> {
          next.ready = false;
          next.notReadySince = since;
        });
  }

  PodState withConfReport(String report) {
    return with(next -> next.confReport = Optional.of(report));
  }

  /** Returns whether the server container last ended to report a missing data file. */
  public boolean reportedMissingData() {
    return lastTermination
        .filter(end -> end.message().startsWith(PodProblem.DATA_MISSING))
        .isPresent();
  }

  /** Returns the kubelet's {@code restartCount}, which rises only when the next run starts. */
  public int restarts() {
    return running ? terminations : Math.max(0, terminations - 1);
  }

  PodState withRefillReport(String report) {
    return with(next -> next.refillReport = Optional.of(report));
  }

  PodState withResize(Optional<PendingResize> pending) {
    return with(next -> next.resize = pending);
  }

  PodState withEviction() {
    return with(next -> next.evicted = true);
  }

  PodState withVolumesPrepared() {
    return with(next -> next.volumesInitialized = true);
  }

  /** Returns this state with the readiness gate condition set. */
  public PodState gated(boolean open) {
    return with(next -> next.gateOpen = open);
  }

  /** Returns the state after the Kubernetes node became unreachable. */
  PodState unreachable(Instant now) {
    return unreadySince(Optional.of(now)).with(next -> next.nodeUnreachable = true);
  }

  private PodState with(Consumer<Builder> change) {
    Builder next = new Builder();
    change.accept(next);
    return next.build();
  }

  /** A mutable copy of this state. */
  private final class Builder {
    String node = node();
    String address = address();
    boolean running = running();
    boolean containersReady = containersReady();
    boolean gateOpen = gateOpen();
    boolean ready = ready();
    Optional<Instant> notReadySince = notReadySince();
    String waitingReason = waitingReason();
    Optional<ContainerExit> lastTermination = lastTermination();
    int terminations = terminations();
    boolean nodeUnreachable = nodeUnreachable();
    boolean volumesInitialized = volumesInitialized();
    Optional<String> confReport = confReport();
    Optional<String> refillReport = refillReport();
    boolean evicted = evicted();
    Optional<PendingResize> resize = resize();

    PodState build() {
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
          terminations,
          nodeUnreachable,
          volumesInitialized,
          confReport,
          refillReport,
          evicted,
          resize);
    }
  }
}
