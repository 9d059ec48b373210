package io.acko.domain.disruption;

import io.acko.domain.cluster.Uid;
import io.acko.domain.ledger.Calm;
import io.acko.domain.ledger.Departure;
import io.acko.domain.ledger.DisruptionState;
import io.acko.domain.ledger.DisruptionType;
import io.acko.domain.ledger.Ledger;
import io.acko.domain.ledger.Undertaking;
import io.acko.domain.observation.ObservedCluster;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Updates the {@link DisruptionState} from each observation of the cluster. */
public final class Bookkeeping {
  private Bookkeeping() {}

  /** Returns the stored state, updated with what this observation shows. */
  public static Ledger follow(ObservedCluster observed, Instant time) {
    Ledger stored = observed.resource().status().ledger();
    Scene scene = Scene.atRest(observed, stored, time.truncatedTo(ChronoUnit.MILLIS));
    return stored
        .withDisruption(state -> trackMembership(state, scene))
        .withDisruption(state -> trackScaleDown(state, scene))
        .withDisruption(state -> expireRollback(state, scene))
        .withDisruption(
            state ->
                state.withCancelled(
                    state.cancelled().stream()
                        .filter(one -> mayYetHappen(one, observed))
                        .toList()));
  }

  private static DisruptionState trackMembership(DisruptionState state, Scene scene) {
    Optional<String> stableKey = Gate.calmKey(scene);
    if (stableKey.isPresent()) {
      return completeRestart(
          state.withStable(snapshot(state, scene, stableKey.get())), scene.observed());
    }
    // Hibernated nodes are not lost: they return with their data.
    return scene.ledger().hibernation().isPresent()
        ? state
        : state.withLostNodes(PastRules.found(scene));
  }

  private static Calm snapshot(DisruptionState state, Scene scene, String key) {
    TreeMap<String, Uid> pods = new TreeMap<>();
    scene.members().forEach(name -> scene.pod(name).ifPresent(pod -> pods.put(name, pod.uid())));
    Calm seen = new Calm(key, pods, scene.now());
    return state
        .lastStable()
        .filter(seen::isSameAs)
        // A time in the future means that the clock was set back. Start again from now.
        .filter(stable -> !stable.since().isAfter(scene.now()))
        .orElse(seen);
  }

  /** A restart that has started is complete once the cluster is stable. */
  private static DisruptionState completeRestart(DisruptionState state, ObservedCluster observed) {
    return state
            .current()
            .filter(one -> !(one.type() instanceof DisruptionType.ScaleDown))
            .filter(one -> Undertakings.isBegun(one, observed))
            .isPresent()
        ? state.withoutCurrent()
        : state;
  }

  /**
   * Starts tracking a scale-down once its StatefulSet has shrunk, even if it was cancelled and a
   * delayed write carried it out. Stops tracking it if the StatefulSet has grown back.
   */
  private static DisruptionState trackScaleDown(DisruptionState state, Scene scene) {
    Optional<Undertaking> begun =
        Stream.concat(state.current().stream(), state.cancelled().stream())
            .filter(one -> one.type() instanceof DisruptionType.ScaleDown)
            .filter(one -> Undertakings.isBegun(one, scene.observed()))
            .findFirst();
    if (begun.isPresent() && begun.get().type() instanceof DisruptionType.ScaleDown removal) {
      Undertaking started = begun.get();
      return state.withScaleDown(
          new Departure(
              removal, started.pods(), started.served(), started.clusterKey(), started.since()));
    }
    return state
            .scaleDown()
            .filter(one -> !isSmaller(scene, one.removal().statefulSet(), one.removal().replicas()))
            .isPresent()
        ? state.withoutScaleDown()
        : state;
  }

  /** A rollback is kept until the spec has changed and the StatefulSet has its pod back. */
  private static DisruptionState expireRollback(DisruptionState state, Scene scene) {
    long generation = scene.observed().resource().generation();
    return state.withScaleDownRollback(
        state
            .scaleDownRollback()
            .filter(
                rollback ->
                    rollback.generation() == generation
                        || isSmaller(scene, rollback.statefulSet(), rollback.replicas())));
  }

  /** A StatefulSet that no longer exists counts as smaller. */
  private static boolean isSmaller(Scene scene, String set, int replicas) {
    return scene.formation().named(set).filter(one -> one.held() >= replicas).isEmpty();
  }

  /** Drops the current disruption unless it has started. */
  public static Ledger withoutIdleWord(Ledger ledger, ObservedCluster observed) {
    return ledger
            .disruption()
            .current()
            .filter(one -> Undertakings.isBegun(one, observed))
            .isPresent()
        ? ledger
        : ledger.withDisruption(DisruptionState::withoutCurrent);
  }

  /** Lists the stored disruption as cancelled if {@code next} drops it before it has completed. */
  public static Ledger withWhatIsGivenUp(Ledger next, ObservedCluster observed) {
    DisruptionState state = next.disruption();
    return observed
        .resource()
        .status()
        .ledger()
        .disruption()
        .current()
        .filter(stored -> state.current().filter(stored::takesTheSameAs).isEmpty())
        .filter(stored -> mayYetHappen(stored, observed))
        .filter(stored -> state.cancelled().stream().noneMatch(stored::takesTheSameAs))
        .map(stored -> Stream.concat(state.cancelled().stream(), Stream.of(stored)).toList())
        .map(cancelled -> next.withDisruption(_ -> state.withCancelled(cancelled)))
        .orElse(next);
  }

  private static boolean mayYetHappen(Undertaking undertaking, ObservedCluster observed) {
    return !Undertakings.untouched(undertaking, observed).isEmpty();
  }
}
