package io.acko.domain.reconcile.report;

import io.acko.domain.json.JsonDiff;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.PodSpecHash;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.OperatorState;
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
 * The latest restarts of pods with what caused each, whoever it was.
 *
 * <p>They are told by comparing what is seen with who was there at the last rest, so they cost no
 * write of their own, and one that happened while no operator ran is told too.
 */
final class RestartHistory {
  static final int LENGTH = 10;
  private static final int PLACES = 3;
  private static final int CAUSE_BYTES = 256;

  private final ClusterResource resource;
  private final ClusterStatus before;
  private final Instant now;

  private RestartHistory(StatusInput result) {
    this.resource = result.observed().resource();
    this.before = resource.status();
    this.now = result.now().truncatedTo(ChronoUnit.SECONDS);
  }

  static List<PodRestart> after(StatusInput result) {
    RestartHistory history = new RestartHistory(result);
    List<PodRestart> all = new ArrayList<>();
    // Who sleeps and wakes is not restarted: a whole cluster would push out what is worth knowing.
    if (history.before.ledger().hibernation().isEmpty()) {
      for (ObservedPod pod : result.observed().pods()) {
        history.restart(pod).ifPresent(all::add);
      }
    }
    all.addAll(history.before.restarts());
    return all.stream().limit(LENGTH).toList();
  }

  private Optional<PodRestart> restart(ObservedPod pod) {
    Optional<Uid> earlier =
        before
            .ledger()
            .disruption()
            .lastStable()
            .map(StableClusterSnapshot::pods)
            .map(pods -> pods.get(pod.name()));
    if (earlier.isEmpty() || pod.terminating()) {
      return Optional.empty();
    }
    return earlier.get().equals(pod.uid())
        ? Optional.of(pod).filter(this::hasJustEnded).map(this::ended)
        : Optional.of(pod).filter(this::isUntold).map(this::replaced);
  }

  /** Its server ended in its pod; the kubelet starts it again. */
  private boolean hasJustEnded(ObservedPod pod) {
    return pod.server().isKnownToBeDown()
        && Optional.ofNullable(before.pods().get(pod.name()))
            .filter(PodStatus::runningAndReady)
            .isPresent();
  }

  private PodRestart ended(ObservedPod pod) {

    return told(now, pod, "its server ended: " + pod.problem().orElse("nobody says why"));
  }

  private boolean isUntold(ObservedPod pod) {
    return before.restarts().stream()
        .noneMatch(one -> one.pod().equals(pod.name()) && one.uid().equals(pod.uid()));
  }

  private PodRestart replaced(ObservedPod pod) {
    return before
        .ledger()
        .disruption()
        .current()
        .filter(one -> one.pods().containsKey(pod.name()))
        .flatMap(one -> reason(one.type()).map(reason -> told(one.since(), pod, cause(reason))))
        .orElseGet(() -> told(now, pod, "deleted or evicted by somebody else, or its node failed"));
  }

  private static PodRestart told(Instant at, ObservedPod pod, String cause) {
    return new PodRestart(
        at.truncatedTo(ChronoUnit.SECONDS),
        pod.name(),
        pod.uid(),
        TextTruncation.cut(cause, CAUSE_BYTES));
  }

  static Optional<RestartReason> reason(DisruptionType purpose) {
    return switch (purpose) {
      case DisruptionType.Restart(var reason) -> Optional.of(reason);
      case DisruptionType.Repair(var reason) -> Optional.of(reason);
      case DisruptionType.ScaleDown _, DisruptionType.Hibernation _ -> Optional.empty();
    };
  }

  private String cause(RestartReason reason) {
    return switch (reason) {
      case IMAGE_CHANGED -> "image";
      case CONFIG_CHANGED ->
          changed(
              Stream.of("aerospikeConfig", "rackConfig"),
              "its server had started again with earlier settings");
      case POD_SPEC_CHANGED ->
          changed(
              // A new image has a restart reason of its own.
              PodSpecHash.sections().stream().filter(section -> !section.equals("image")),
              reason.text());
      case MANUAL_RESTART, WARM_RESTART -> operation(before.ledger()).orElse(reason.text());
      case NODE_BLOCKED -> "k8sNodeBlockList";
      case NODE_GONE -> "its volume went with its node";
    };
  }

  private static Optional<String> operation(OperatorState ledger) {
    return ledger.operation().map(OperationState::id).map(id -> "operation " + id);
  }

  /** What differs from the spec that was reached last. */
  private String changed(Stream<String> sections, String otherwise) {
    JsonObject was = before.appliedSpec().orElse(JsonObject.EMPTY);
    JsonObject is = resource.spec().document();
    List<String> names = sections.toList();
    List<String> places = JsonDiff.between(only(names, was), only(names, is));
    String told = String.join(", ", places.stream().limit(PLACES).toList());
    int more = places.size() - PLACES;
    return was.isEmpty() || places.isEmpty()
        ? otherwise
        : more > 0 ? told + " and " + more + " more" : told;
  }

  private static JsonObject only(List<String> names, JsonObject spec) {
    JsonObject part = JsonObject.EMPTY;
    for (String name : names) {
      part = part.with(name, spec.get(name).orElse(JsonNull.NULL));
    }
    return part;
  }
}
