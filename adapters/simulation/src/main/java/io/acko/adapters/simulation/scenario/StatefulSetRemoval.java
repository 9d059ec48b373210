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
 * Simulates a user who deletes a StatefulSet, or scales it down, while the operator cannot apply an
 * earlier edit of the spec. The operator must still bring back the pods that were ready.
 */
final class StatefulSetRemoval {

  private static final String ACTOR = "removal";
  private static final double SHARE = 0.3;

  /** Long enough for transient failures to open a breaker that has the default settings. */
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(12);

  private static final Duration LONGEST_PAUSE = Duration.ofMinutes(1);

  private final SimulationEnvironment env;

  /**
   * Records the random values that pass through it, so that a failing run can be replayed and
   * simplified. It normally returns the drawn value, and in a replay the value from the script. If
   * the script has none, the {@code fallback} applies, or false for a flag.
   */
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

  /**
   * Returns whether this run was chosen for a removal. The removal happens only if an edit is
   * blocked.
   */
  boolean isPlanned() {
    return isPlanned;
  }

  /**
   * Waits until the spec edit is blocked. Then deletes or scales down a StatefulSet, and checks
   * that its ready pods return.
   */
  void runOnceEditIsHeldUp() {
    if (!env.engine().runUntil(this::isHeldUp, LONGEST_WAIT)) {
      return;
    }
    Duration pause = random.between(Duration.ZERO, LONGEST_PAUSE);
    env.engine().run(scheduler.time(ACTOR, "after", pause, /* fallback= */ LONGEST_PAUSE));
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

  /**
   * Returns whether the current spec is blocked. Either the circuit breaker is open, as after an
   * invalid spec, or the operator waits for consent to a data loss, for capacity or for schedulable
   * pods.
   */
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
    return scheduler.number(ACTOR, name, random.nextInt(count), /* fallback= */ 0) % count;
  }
}
