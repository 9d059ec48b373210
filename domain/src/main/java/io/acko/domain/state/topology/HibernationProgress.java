package io.acko.domain.state.topology;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.HibernationState;
import java.util.Collections;
import java.util.SortedMap;

/**
 * Whether a cluster sleeps, or has begun to fall asleep.
 *
 * <p>Once some have stopped no other takes clients any more, so the rest follow them without
 * another look at servers that cannot be at rest. Who was made since has been woken: those are
 * taken as any that run are, once they are whole.
 */
public final class HibernationProgress {
  private HibernationProgress() {}

  public static boolean hasBegun(ObservedCluster observed) {
    RackTopology formation = RackTopology.of(observed);
    return observed.resource().lifecycle().isHibernated()
        && (formation.pods().isEmpty() || (anyStopped(formation) && restSlept(observed)));
  }

  private static boolean anyStopped(RackTopology formation) {
    return formation.sets().stream().anyMatch(set -> set.replicas() < set.held());
  }

  /** Whether all that are still to run are the very pods that were to stop with the others. */
  private static boolean restSlept(ObservedCluster observed) {
    SortedMap<String, Uid> slept =
        observed
            .resource()
            .status()
            .ledger()
            .hibernation()
            .map(HibernationState::served)
            .orElse(Collections.emptySortedMap());
    return RackTopology.of(observed).pods().stream()
        .allMatch(
            name ->
                observed.pod(name).filter(pod -> pod.uid().equals(slept.get(name))).isPresent());
  }
}
