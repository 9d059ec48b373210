package io.acko.domain.sleep;

import io.acko.domain.cluster.Uid;
import io.acko.domain.formation.Formation;
import io.acko.domain.ledger.Sleep;
import io.acko.domain.observation.ObservedCluster;
import java.util.Collections;
import java.util.SortedMap;

/**
 * Whether a cluster sleeps, or has begun to fall asleep.
 *
 * <p>Once some have stopped no other takes clients any more, so the rest follow them without
 * another look at servers that cannot be at rest. Who was made since has been woken: those are
 * taken as any that run are, once they are whole.
 */
public final class Slumber {
  private Slumber() {}

  public static boolean hasBegun(ObservedCluster observed) {
    Formation formation = Formation.of(observed);
    return observed.resource().lifecycle().isHibernated()
        && (formation.pods().isEmpty() || (anyStopped(formation) && restSlept(observed)));
  }

  private static boolean anyStopped(Formation formation) {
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
            .map(Sleep::served)
            .orElse(Collections.emptySortedMap());
    return Formation.of(observed).pods().stream()
        .allMatch(
            name ->
                observed.pod(name).filter(pod -> pod.uid().equals(slept.get(name))).isPresent());
  }
}
