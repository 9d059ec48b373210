package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.decision.FaultScheduler;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.oracle.RepairOracle;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.json.JsonValue;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Simulates a second user mistake. While the operator cannot apply an edit of the spec, the user
 * deletes a StatefulSet or scales it down.
 */
final class StatefulSetRemoval {

  private static final String ACTOR = "removal";
  private static final double SHARE = 0.3;

  /** Long enough for transient failures to open a breaker that has the default settings. */
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(12);

  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  private final SimulationEnvironment env;
  private final FaultScheduler scheduler;
  private final ObjectStore store;
  private final RandomStream random;
  private final RepairOracle oracle;
  private final boolean isPlanned;

  StatefulSetRemoval(SimulationEnvironment env, RepairOracle oracle) {
    this.env = env;
    this.scheduler = env.faultScheduler();
    this.store = env.kubernetes().store();
    this.random = env.engine().seed().stream("statefulset-removal");
    this.oracle = oracle;
    this.isPlanned = scheduler.flag(ACTOR, "planned", random.happens(SHARE));
  }

  /** Returns whether this run removes pods if it gets the chance. */
  boolean isPlanned() {
    return isPlanned;
  }

  /** Waits until the edit is held up, removes pods and requires that they return. */
  void runOnceEditIsHeldUp() {
    if (!env.engine().runUntil(this::isHeldUp, LONGEST_WAIT)) {
      return;
    }
    Duration pause = random.between(Duration.ZERO, LONGEST_PAUSE);
    env.engine().run(scheduler.time(ACTOR, "after", pause, LONGEST_PAUSE));
    List<StoredObject> sets =
        store.list(Kinds.STATEFUL_SET).stream().filter(set -> set.replicas() > 0).toList();
    if (isHeldUp() && !sets.isEmpty()) {
      remove(sets.get(index("StatefulSet", sets.size())));
    }
  }

  private void remove(StoredObject set) {
    boolean deletes = scheduler.flag(ACTOR, "deletes", random.happens(0.5));
    int left = deletes ? 0 : index("replicas", set.replicas());
    List<StoredObject> serving =
        IntStream.range(left, set.replicas())
            .mapToObj(ordinal -> set.key().sibling(Kinds.POD, set.key().name() + "-" + ordinal))
            .flatMap(key -> store.get(key).stream())
            .filter(pod -> pod.pod().ready())
            .toList();

    env.engine().addTrace("user", "removes pods", set.key() + " keeps " + left);
    if (deletes) {
      env.user().delete(Kinds.STATEFUL_SET, set.key().name());
    } else {
      store.edit(
          StoreWriter.USER,
          set.key(),
          WriteCondition.ANY,
          whole -> whole.with("spec", whole.map("spec").with("replicas", JsonValue.of(left))));
    }
    oracle.requireReturn(serving);
  }

  /** An invalid spec opens the breaker. The other reasons are waits for consent or for room. */
  private boolean isHeldUp() {
    StoredObject cluster = env.user().cluster().orElseThrow();
    ClusterStatus status = cluster.clusterStatus();
    boolean waits =
        Stream.of(
                Reason.SPEC_WOULD_LOSE_DATA,
                Reason.INSUFFICIENT_CAPACITY,
                Reason.CHANGE_UNSCHEDULABLE)
            .map(status::problem)
            .anyMatch(Optional::isPresent);
    return status.observedGeneration() == cluster.generation()
        && (waits || status.breaker().state() instanceof BreakerOpenState);
  }

  private int index(String name, int count) {
    return scheduler.number(ACTOR, name, random.nextInt(count), 0) % count;
  }
}
