package io.acko.domain.disruption;

import io.acko.domain.cluster.Uid;
import io.acko.domain.ledger.DisruptionType;
import io.acko.domain.ledger.Ledger;
import io.acko.domain.ledger.Undertaking;
import io.acko.domain.observation.ObservedCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The result of the two-phase check of a disruption. {@code DisruptionPlanner} describes the
 * protocol.
 */
public sealed interface Approval {
  /** Both phases have passed. The disruption is already recorded in the status. */
  record Granted() implements Approval {}

  /** The first phase has passed. Store {@code ledger} and check again after {@code remaining}. */
  record AwaitingConfirmation(Ledger ledger, Duration remaining) implements Approval {}

  /** At least one safety check has failed. */
  record Denied(List<Objection> objections) implements Approval {
    public Denied {
      objections = List.copyOf(objections);
    }
  }

  /** Runs the safety checks and compares the result with the recorded disruption. */
  static Approval of(
      ObservedCluster observed,
      Ledger ledger,
      DisruptionRequest request,
      Instant now,
      Delays delays) {
    Scene scene = Scene.of(observed, ledger, request, now);
    return switch (Gate.judge(scene, Occasion.of(request, scene))) {
      case GateState.Shut(List<Objection> objections) -> new Denied(objections);
      case GateState.Open(String key) ->
          confirm(pending(scene, request, key), delay(request.type(), scene, delays), scene);
    };
  }

  private static Approval confirm(Undertaking requested, Duration delay, Scene scene) {
    Ledger ledger = scene.ledger();
    Optional<Undertaking> recorded =
        ledger
            .disruption()
            .current()
            .filter(one -> one.isSameAs(requested))
            .filter(one -> !one.since().isAfter(scene.now()))
            .filter(one -> !Undertakings.isBegun(one, scene.observed()));
    if (recorded.isEmpty()) {
      return new AwaitingConfirmation(
          ledger.withDisruption(state -> state.withCurrent(requested)), delay);
    }
    Duration remaining = delay.minus(Duration.between(recorded.get().since(), scene.now()));
    return remaining.isPositive() ? new AwaitingConfirmation(ledger, remaining) : new Granted();
  }

  private static Undertaking pending(Scene scene, DisruptionRequest request, String key) {
    TreeMap<String, Uid> pods = new TreeMap<>();
    request.pods().forEach(name -> scene.pod(name).ifPresent(pod -> pods.put(name, pod.uid())));
    DisruptionType type =
        request.type() instanceof DisruptionType.ScaleDown(String set, int replicas, var _)
            ? new DisruptionType.ScaleDown(set, replicas, NamespaceRules.records(scene))
            : request.type();
    return new Undertaking(
        type, pods, !scene.apart(), key, scene.now().truncatedTo(ChronoUnit.MILLIS));
  }

  private static Duration delay(DisruptionType type, Scene scene, Delays delays) {
    return switch (type) {
      case DisruptionType.Restart _ ->
          Frozen.isWhole(scene) ? Frozen.FOR_GOOD : delays.stabilityWindow();
      case DisruptionType.Repair _, DisruptionType.Hibernation _ -> delays.stabilityWindow();
      case DisruptionType.ScaleDown _ -> delays.scaleDownDelay();
    };
  }
}
