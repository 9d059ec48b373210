package io.acko.domain.disruption;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.OperatorState;
import io.acko.domain.status.PendingDisruption;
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
public sealed interface DisruptionApproval {
  /** Both phases have passed. The disruption is already recorded in the status. */
  record Granted() implements DisruptionApproval {}

  /** The first phase has passed. Store {@code ledger} and check again after {@code remaining}. */
  record AwaitingConfirmation(OperatorState ledger, Duration remaining)
      implements DisruptionApproval {}

  /** At least one safety check has failed. */
  record Denied(List<DisruptionBlocker> objections) implements DisruptionApproval {
    public Denied {
      objections = List.copyOf(objections);
    }
  }

  /** Runs the safety checks and compares the result with the recorded disruption. */
  static DisruptionApproval of(
      ObservedCluster observed,
      OperatorState ledger,
      DisruptionRequest request,
      Instant now,
      ReconcileDelays delays) {
    SafetyContext scene = SafetyContext.of(observed, ledger, request, now);
    return switch (DisruptionGuard.judge(scene, SafetyCheckProfile.of(request, scene))) {
      case SafetyResult.Unsafe(List<DisruptionBlocker> objections) -> new Denied(objections);
      case SafetyResult.Safe(String key) ->
          confirm(pending(scene, request, key), delay(request.type(), scene, delays), scene);
    };
  }

  private static DisruptionApproval confirm(
      PendingDisruption requested, Duration delay, SafetyContext scene) {
    OperatorState ledger = scene.ledger();
    Optional<PendingDisruption> recorded =
        ledger
            .disruption()
            .current()
            .filter(one -> one.isSameAs(requested))
            .filter(one -> !one.since().isAfter(scene.now()))
            .filter(one -> !DisruptionProgress.isBegun(one, scene.observed()));
    if (recorded.isEmpty()) {
      return new AwaitingConfirmation(
          ledger.withDisruption(state -> state.withCurrent(requested)), delay);
    }
    Duration remaining = delay.minus(Duration.between(recorded.get().since(), scene.now()));
    return remaining.isPositive() ? new AwaitingConfirmation(ledger, remaining) : new Granted();
  }

  private static PendingDisruption pending(
      SafetyContext scene, DisruptionRequest request, String key) {
    TreeMap<String, Uid> pods = new TreeMap<>();
    request.pods().forEach(name -> scene.pod(name).ifPresent(pod -> pods.put(name, pod.uid())));
    DisruptionType type =
        request.type() instanceof DisruptionType.ScaleDown(String set, int replicas, var _)
            ? new DisruptionType.ScaleDown(set, replicas, NamespaceHealthChecks.records(scene))
            : request.type();
    return new PendingDisruption(
        type, pods, !scene.apart(), key, scene.now().truncatedTo(ChronoUnit.MILLIS));
  }

  private static Duration delay(DisruptionType type, SafetyContext scene, ReconcileDelays delays) {
    return switch (type) {
      case DisruptionType.Restart _ ->
          StalledMigrations.isWhole(scene) ? StalledMigrations.FOR_GOOD : delays.stabilityWindow();
      case DisruptionType.Repair _, DisruptionType.Hibernation _ -> delays.stabilityWindow();
      case DisruptionType.ScaleDown _ -> delays.scaleDownDelay();
    };
  }
}
