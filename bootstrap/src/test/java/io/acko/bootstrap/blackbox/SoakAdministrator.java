package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;

import com.aerospike.client.AerospikeException;
import io.acko.bootstrap.blackbox.SoakTotals.Counter;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.policy.v1.Eviction;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;

/** Acts on the pods and PVCs of a soak's cluster. */
final class SoakAdministrator {
  private static final String SERVER_CONTAINER = "aerospike-server";
  private static final String PVC_PREFIX = "data-";
  private static final Pattern STALE_PVC =
      Pattern.compile("PVC " + PVC_PREFIX + "(\\S+) holds stale data");

  /**
   * PID 1 ignores a SIGKILL from its own container. But PID 1 is the start script, and the server
   * is its child. The script ends with the server's exit code.
   *
   * <p>The command prints the server's path first, because it can end together with the server.
   */
  private static final String KILL_SERVER =
      """
      for process in /proc/[0-9]*; do
        read -r -d '' program < "$process/cmdline" || continue
        if [[ $program == */asd ]]; then echo "$program"; kill -KILL "${process#/proc/}"; fi
      done
      """;

  private static final int EXIT_CODE_AFTER_SIGKILL = 137;

  private final ClusterUnderTest cluster;
  private final KubernetesClient withoutRetries;
  private final SoakStalls stalls;
  private final SoakTotals totals;
  private final List<Pod> toEvict = new ArrayList<>();

  SoakAdministrator(
      Installation installation, ClusterUnderTest cluster, SoakStalls stalls, SoakTotals totals) {
    this.cluster = cluster;
    this.stalls = stalls;
    this.totals = totals;
    // The default client would repeat a refused eviction after a long delay.
    withoutRetries = installation.clientWithoutRetries();
  }

  /** Deletes a pod regardless of the PDB, and waits until it is gone. */
  void kill(Pod pod, boolean withVolume) {
    String name = pod.getMetadata().getName();
    if (withVolume) {
      pvcOf(name).delete();
    }
    // With a grace period of 0, the replacement could start while this server uses the volume.
    cluster.pod(name).withGracePeriod(1).delete();
    stalls.serverStopped(Instant.now());
    totals.add(Counter.FAULTS, 1);
    await("the end of " + name).until(() -> current(pod).isEmpty());
  }

  /**
   * Kills the process of a server, and waits until the kubelet has restarted its container.
   *
   * @throws IllegalStateException if the pod was replaced, or the container ended for another cause
   */
  void killServer(Pod pod) {
    String name = pod.getMetadata().getName();
    int restartsBefore = server(pod).getRestartCount();
    stalls.serverStopped(Instant.now());
    ByteArrayOutputStream signalled = new ByteArrayOutputStream();
    // The command ends together with the container, so its own exit code proves nothing.
    try (ExecWatch _ =
        cluster
            .pod(name)
            .inContainer(SERVER_CONTAINER)
            .writingOutput(signalled)
            .writingError(OutputStream.nullOutputStream())
            .exec("bash", "-c", KILL_SERVER)) {
      ContainerStatus restarted =
          await("a restart of the container of " + name)
              .until(
                  () -> server(samePod(pod)), server -> server.getRestartCount() > restartsBefore);
      ContainerStateTerminated end = restarted.getLastState().getTerminated();
      // If the kubelet's garbage collection removes the killed container while its replacement
      // starts, the exit code is lost. Then only the command's output shows that it hit the server.
      boolean killed =
          end == null ? signalled.size() > 0 : end.getExitCode() == EXIT_CODE_AFTER_SIGKILL;
      if (!killed) {
        throw new IllegalStateException("The server of " + name + " was not killed: " + restarted);
      }
    }
    totals.add(Counter.SERVER_KILLS, 1);
  }

  private Pod samePod(Pod pod) {
    String name = pod.getMetadata().getName();
    return current(pod)
        .orElseThrow(
            () -> new IllegalStateException(name + " was deleted before its container restarted"));
  }

  private static ContainerStatus server(Pod pod) {
    return pod.getStatus().getContainerStatuses().stream()
        .filter(container -> container.getName().equals(SERVER_CONTAINER))
        .findFirst()
        .orElseThrow();
  }

  /** Starts to evict pods as if they shared a drained node. */
  void drain(List<Pod> pods) {
    toEvict.addAll(pods);
  }

  boolean isDraining() {
    return !toEvict.isEmpty();
  }

  /** Continues the drain and deletes the PVCs that the status calls stale, until this holds. */
  void workUntil(String what, Callable<Boolean> condition) {
    await(what)
        .ignoreExceptionsMatching(
            failure ->
                failure instanceof AerospikeException
                    || failure instanceof KubernetesClientException)
        .until(
            () -> {
              STALE_PVC
                  .matcher(String.valueOf(cluster.<Object>status("conditions")))
                  .results()
                  .forEach(match -> deleteStalePvc(match.group(1)));
              toEvict.removeIf(pod -> current(pod).map(Pod::isMarkedForDeletion).orElse(true));
              toEvict.forEach(this::requestEviction);
              return condition.call();
            });
  }

  /** The status may be outdated, so this spares a PVC that is new or has a pod. */
  private void deleteStalePvc(String pod) {
    PersistentVolumeClaim pvc = pvcOf(pod).get();
    if (pvc != null
        && !pvc.isMarkedForDeletion()
        && !isNew(pvc)
        && cluster.pod(pod).get() == null) {
      pvcOf(pod).delete();
      totals.add(Counter.STALE_PVCS_DELETED, 1);
    }
  }

  /** The StatefulSet controller creates a PVC shortly before its pod. */
  private static boolean isNew(PersistentVolumeClaim pvc) {
    return Instant.parse(pvc.getMetadata().getCreationTimestamp())
        .isAfter(Instant.now().minusSeconds(10));
  }

  private void requestEviction(Pod pod) {
    Eviction eviction =
        new EvictionBuilder()
            .withNewMetadata()
            .withName(pod.getMetadata().getName())
            .withNamespace(cluster.namespace())
            .endMetadata()
            .withDeleteOptions(
                new DeleteOptionsBuilder()
                    .withNewPreconditions()
                    .withUid(pod.getMetadata().getUid())
                    .endPreconditions()
                    .build())
            .build();
    if (withoutRetries.pods().resource(pod).evict(eviction)) {
      stalls.serverStopped(Instant.now());
      totals.add(Counter.EVICTIONS, 1);
    }
  }

  private Optional<Pod> current(Pod pod) {
    return Optional.ofNullable(cluster.pod(pod.getMetadata().getName()).get())
        .filter(found -> found.getMetadata().getUid().equals(pod.getMetadata().getUid()));
  }

  private Resource<PersistentVolumeClaim> pvcOf(String pod) {
    return cluster
        .client()
        .persistentVolumeClaims()
        .inNamespace(cluster.namespace())
        .withName(PVC_PREFIX + pod);
  }
}
