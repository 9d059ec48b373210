package io.acko.domain.concern.recollection;

import io.acko.domain.cluster.Uid;
import io.acko.domain.concern.Concern;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Awaited;
import io.acko.domain.formation.Formation;
import io.acko.domain.formation.RackSet;
import io.acko.domain.ledger.Sleep;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Writes down again who sleeps, when the status was lost meanwhile, as in a restore from a backup.
 *
 * <p>The StatefulSets know how many pods they had. Without that the cluster would wake in the size
 * that is wanted by now, and its servers would not wait for each other.
 */
public final class RecollectionPolicy implements Concern {
  private static final Duration SOON = Duration.ofSeconds(1);

  /** Pods that sleep are no more: none that comes is one of them. */
  private static final Uid GONE = new Uid("gone");

  @Override
  public Verdict examine(Situation situation) {
    List<RackSet> asleep =
        Formation.of(situation.observed()).sets().stream().filter(set -> set.asleep() > 0).toList();
    return asleep.isEmpty() || situation.ledger().hibernation().isPresent()
        ? new Verdict.Satisfied()
        : new Verdict.Hold(
            new Awaited("Waking", "the status is to say again who sleeps", Optional.of(SOON)),
            Optional.of(
                situation.ledger().withHibernation(Optional.of(recalled(situation, asleep)))));
  }

  private static Sleep recalled(Situation situation, List<RackSet> asleep) {
    TreeMap<String, Integer> replicas = new TreeMap<>();
    TreeMap<String, Uid> served = new TreeMap<>();
    for (RackSet set : asleep) {
      replicas.put(set.name(), set.asleep());
      set.heldPods().forEach(pod -> served.put(pod, GONE));
    }
    return new Sleep(replicas, served, situation.now().truncatedTo(ChronoUnit.MILLIS));
  }
}
