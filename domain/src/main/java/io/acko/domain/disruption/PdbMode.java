package io.acko.domain.disruption;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.OperatorState;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Whether others, who ask nobody but Kubernetes, may evict a pod now.
 *
 * <p>They may under the same condition as this operator itself: all servers are one cluster at
 * rest, in two looks some seconds apart. Kubernetes counts ready pods, and a pod is ready while it
 * still fills.
 */
public enum PdbMode {
  /** As many as the spec says. */
  ALLOWED,
  /** Rest was seen for the first time: what was said before goes on until the second look. */
  UNDECIDED,
  /** None: a pod is taken or is about to be, data move, or nobody knows. */
  HELD;

  /** What holds for a cluster as it was seen and is remembered. */
  public static PdbMode of(
      ObservedCluster observed, OperatorState ledger, Instant now, ReconcileDelays delays) {
    SafetyContext scene = SafetyContext.atRest(observed, ledger, now);
    if (scene.isNew()) {
      return ALLOWED;
    }
    if (ledger.disruption().current().isPresent()
        || !ledger.disruption().cancelled().isEmpty()
        || ledger.disruption().scaleDown().isPresent()
        || ledger.hibernation().isPresent()
        // One of them may be the only one that has a namespace.
        || NamespacePresence.differ(scene)) {
      return HELD;
    }
    return DisruptionGuard.calmKey(scene)
        .map(key -> isSeenTwice(scene, key, delays) ? ALLOWED : UNDECIDED)
        .orElse(HELD);
  }

  private static boolean isSeenTwice(SafetyContext scene, String key, ReconcileDelays delays) {
    StableClusterSnapshot seen = new StableClusterSnapshot(key, pods(scene), scene.now());
    return scene
        .ledger()
        .disruption()
        .lastStable()
        .filter(seen::isSameAs)
        .filter(calm -> !confirmedAt(calm, delays).isAfter(scene.now()))
        .isPresent();
  }

  private static SortedMap<String, Uid> pods(SafetyContext scene) {
    TreeMap<String, Uid> pods = new TreeMap<>();
    scene.members().forEach(name -> scene.pod(name).ifPresent(pod -> pods.put(name, pod.uid())));
    return pods;
  }

  /** When rest is to be looked at a second time; absent once that time has come. */
  public static Optional<Duration> untilSecondLook(
      OperatorState ledger, Instant now, ReconcileDelays delays) {
    return ledger
        .disruption()
        .lastStable()
        .map(calm -> Duration.between(now, confirmedAt(calm, delays)))
        .filter(Duration::isPositive);
  }

  private static Instant confirmedAt(StableClusterSnapshot calm, ReconcileDelays delays) {
    return calm.since().plus(delays.stabilityWindow());
  }
}
