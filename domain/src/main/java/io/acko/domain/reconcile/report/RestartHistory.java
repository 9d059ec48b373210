package io.acko.domain.reconcile.report;

import io.acko.domain.json.JsonDiff;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.PodSpecHash;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.LostNode;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.PodRestart;
import io.acko.domain.status.PodStatus;
import io.acko.domain.status.RestartReason;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes the list of recent pod restarts and their causes.
 *
 * <p>Restarts are detected by comparing the pods with those that the status recorded when the
 * cluster was last stable. This needs no extra write and also finds restarts that happened while
 * the operator was down.
 */
final class RestartHistory {
  static final int MAX_ENTRIES = 10;
  private static final int MAX_PATHS = 3;
  private static final int CAUSE_BYTES = 256;

  private final ClusterResource resource;
  private final ClusterStatus before;
  private final Instant now;

  private RestartHistory(StatusInput input) {
    this.resource = input.observed().resource();
    this.before = resource.status();
    this.now = input.now().truncatedTo(ChronoUnit.SECONDS);
  }

  static List<PodRestart> after(StatusInput input) {
    RestartHistory history = new RestartHistory(input);
    List<PodRestart> all = new ArrayList<>();
    // Hibernation recreates all pods, which would push the real restarts out of the list.
    if (history.before.operatorState().hibernation().isEmpty()) {
      for (ObservedPod pod : input.observed().pods()) {
        history.restart(pod).ifPresent(all::add);
      }
    }
    all.addAll(history.before.restarts());
    return all.stream().limit(MAX_ENTRIES).toList();
  }

  /**
   * Returns the pods that were lost a second time since the cluster was last stable. Such a pod
   * left the cluster, was recreated, and was then deleted outside the operator. A pod eviction does
   * not count.
   *
   * <p>This matters because the recreated pod may have accepted writes, and after a forced deletion
   * its server may still run.
   */
  static List<String> lostAgain(StatusInput input) {
    return input.before().restarts().stream()
        .filter(restart -> wasLostAgain(input, restart))
        .map(PodRestart::pod)
        .toList();
  }

  private static boolean wasLostAgain(StatusInput input, PodRestart restart) {
    DisruptionState state = input.operatorState().disruption();
    LostNode lost = state.lostNodes().get(restart.pod());
    if (lost == null || lost.pod().equals(restart.uid()) || state.lastStable().isEmpty()) {
      return false;
    }
    boolean isRecent =
        !restart.at().isBefore(state.lastStable().get().since().truncatedTo(ChronoUnit.SECONDS));
    boolean exists =
        input
            .observed()
            .pod(restart.pod())
            .filter(pod -> pod.uid().equals(restart.uid()))
            .isPresent();
    boolean wasPlanned =
        input.observed().wasEvicted(restart.uid())
            || state.journal().entries().stream()
                .anyMatch(entry -> entry.pods().containsValue(restart.uid()));
    return isRecent && !exists && !wasPlanned;
  }

  private Optional<PodRestart> restart(ObservedPod pod) {
    Optional<Uid> earlier =
        before
            .operatorState()
            .disruption()
            .lastStable()
            .map(StableClusterSnapshot::pods)
            .map(pods -> pods.get(pod.name()));
    if (earlier.isEmpty() || pod.terminating()) {
      return Optional.empty();
    }
    if (earlier.get().equals(pod.uid())) {
      return hasJustTerminated(pod) ? Optional.of(terminated(pod)) : Optional.empty();
    }
    return isUnrecorded(pod) ? Optional.of(replaced(pod)) : Optional.empty();
  }

  /** Returns whether the Aerospike container has terminated since the last status. */
  private boolean hasJustTerminated(ObservedPod pod) {
    return pod.server().isKnownToBeDown()
        && Optional.ofNullable(before.pods().get(pod.name()))
            .filter(PodStatus::runningAndReady)
            .isPresent();
  }

  private PodRestart terminated(ObservedPod pod) {
    return entry(
        now, pod, "Aerospike container terminated: " + pod.problem().orElse("unknown cause"));
  }

  private boolean isUnrecorded(ObservedPod pod) {
    return before.restarts().stream()
        .noneMatch(one -> one.pod().equals(pod.name()) && one.uid().equals(pod.uid()));
  }

  private PodRestart replaced(ObservedPod pod) {
    return before
        .operatorState()
        .journal()
        .current()
        .filter(one -> one.pods().containsKey(pod.name()))
        .flatMap(
            one -> reason(one.type()).map(reason -> entry(one.startTime(), pod, cause(reason))))
        .orElseGet(
            () ->
                entry(
                    now,
                    pod,
                    "deleted or evicted outside the operator, or its Kubernetes node failed"));
  }

  private static PodRestart entry(Instant at, ObservedPod pod, String cause) {
    return new PodRestart(
        at.truncatedTo(ChronoUnit.SECONDS),
        pod.name(),
        pod.uid(),
        TextTruncation.truncate(cause, CAUSE_BYTES));
  }

  static Optional<RestartReason> reason(DisruptionType type) {
    return switch (type) {
      case DisruptionType.Restart(var reason, var _) -> Optional.of(reason);
      case DisruptionType.Repair(var reason, var _) -> Optional.of(reason);
      case DisruptionType.ScaleDown _, DisruptionType.Hibernation _ -> Optional.empty();
    };
  }

  private String cause(RestartReason reason) {
    return switch (reason) {
      case IMAGE_CHANGED -> "image";
      case CONFIG_CHANGED -> changed(Stream.of("aerospikeConfig", "rackConfig"), reason.text());
      case POD_SPEC_CHANGED ->
          changed(
              // A new image has a restart reason of its own.
              PodSpecHash.sections().stream().filter(section -> !section.equals("image")),
              reason.text());
      case MANUAL_RESTART, WARM_RESTART -> operation(before.operatorState()).orElse(reason.text());
      case NODE_BLOCKED -> "k8sNodeBlockList";
      case NODE_LOST -> "replaceLostPodsAfter: its Kubernetes node was lost";
      case SERVER_OUTDATED -> "the cluster had recovered without its server";
      case NODE_GONE -> "its local volume was lost with its Kubernetes node";
    };
  }

  private static Optional<String> operation(PersistedOperatorState state) {
    return state.operation().map(OperationState::id).map(id -> "operation " + id);
  }

  /** Names the fields that differ from the last applied spec. */
  private String changed(Stream<String> sections, String fallback) {
    JsonObject applied = before.appliedSpec().orElse(JsonObject.EMPTY);
    JsonObject is = resource.spec().document();
    List<String> names = sections.toList();
    List<String> paths = JsonDiff.between(only(names, applied), only(names, is));
    String shown = String.join(", ", paths.stream().limit(MAX_PATHS).toList());
    int more = paths.size() - MAX_PATHS;
    return applied.isEmpty() || paths.isEmpty()
        ? fallback
        : more > 0 ? shown + " and " + more + " more" : shown;
  }

  private static JsonObject only(List<String> names, JsonObject spec) {
    JsonObject part = JsonObject.EMPTY;
    for (String name : names) {
      part = part.with(name, spec.get(name).orElse(JsonNull.NULL));
    }
    return part;
  }
}
