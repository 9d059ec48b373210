package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.OperatorClock;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.HibernationState;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks that the operator records every disruption in the status first, and confirms it with a
 * second observation. Aerospike can return stale data for 2.9 seconds, so the two observations must
 * be at least that far apart.
 *
 * <p>Normally, the first observation is the one that led to the entry in the status. An earlier
 * observation also counts if all nodes have reported the entry's cluster key ever since. The check
 * is skipped if the operator's clock changed between the observations.
 */
public final class ConfirmationOracle implements Oracle {
  /** How long Aerospike can return stale data, measured on 8.1.2. */
  private static final Duration MIN_INTERVAL = Duration.ofMillis(2_900);

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final OperatorClock clock;
  private final OracleViolations violations;

  /** The number of clock changes at the observation on which the recorded disruption is based. */
  private int settings;

  /** For each pod UID that the status lists for a disruption, the time of the first observation. */
  private final Map<String, Instant> recorded = new TreeMap<>();

  private Instant observedAt;

  /** The cluster key of the recorded disruption. */
  private String recordedKey = "";

  private final Map<ClusterKey, Agreement> agreements = new TreeMap<>();

  /** The cluster key that all nodes have reported in every response since the given time. */
  private record Agreement(String key, Instant since, int clockChanges) {}

  /**
   * Active while the current write is a delayed write from a former leader. Delayed writes are
   * based on a former leader's observations; other oracles check them.
   */
  private final DelayedWriteDetector delayedWrite;

  /** The number of clock changes at the last observation. */
  private int clockChangesAtObservation;

  public ConfirmationOracle(
      SimulationEngine engine,
      ObjectStore store,
      OperatorClock clock,
      DelayedWriteDetector delayedWrite,
      OracleViolations violations) {
    this.engine = engine;
    this.store = store;
    this.clock = clock;
    this.delayedWrite = delayedWrite;
    this.violations = violations;
    this.observedAt = engine.now();
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    // Without Aerospike nodes to query, the Kubernetes read is the only observation.
    if (response instanceof IoResponse.NodesRead || response instanceof IoResponse.Observed) {
      observedAt = engine.now();
      clockChangesAtObservation = clock.changeCount();
    }
    if (response instanceof IoResponse.NodesRead(var nodes)) {
      List<Optional<String>> keys =
          nodes.values().stream()
              .map(node -> node.flatMap(one -> one.membership().key()).known())
              .distinct()
              .toList();
      if (keys.size() != 1 || keys.getFirst().isEmpty()) {
        agreements.remove(key);
      } else {
        agreements.merge(
            key,
            new Agreement(keys.getFirst().get(), observedAt, clock.changeCount()),
            (before, now) -> before.key().equals(now.key()) ? before : now);
      }
    }
  }

  @Override
  public void changed(StoreChange change) {
    // Recreating the cluster does not cancel what was recorded for the old pods.
    if (change.isOf(Kinds.CLUSTER) && change.kind() != StoreChange.Kind.ADDED) {
      recorded(change.after().clusterStatus().operatorState());
    } else if (change.by() == StoreWriter.OPERATOR && change.kind() != StoreChange.Kind.ADDED) {
      if (change.isOfDatabasePod()) {
        if (change.isRemoved() && !change.before().terminating()) {
          disrupted(change.after());
        }
      } else if (change.isOf(Kinds.STATEFUL_SET)) {
        leaving(change).ifPresent(this::disrupted);
      }
    }
  }

  private void recorded(PersistedOperatorState operatorState) {
    // A hibernating pod is listed first in the pending disruption, then in the hibernation state.
    List<String> now =
        Stream.concat(
                operatorState.journal().current().map(Disruption::pods).stream(),
                operatorState.hibernation().map(HibernationState::memberPods).stream())
            .map(Map::values)
            .flatMap(Collection::stream)
            .map(Uid::text)
            .toList();
    recorded.keySet().retainAll(now);
    recordedKey = operatorState.journal().current().map(Disruption::clusterKey).orElse("");
    if (recorded.isEmpty()) {
      settings = clockChangesAtObservation;
    }
    // A delayed write is based on an observation that is at least one lease duration old.
    Instant since = delayedWrite.isActive() ? engine.now().minus(MIN_INTERVAL) : observedAt;
    now.forEach(uid -> recorded.putIfAbsent(uid, since));
  }

  private Optional<StoredObject> leaving(StoreChange change) {
    int before = change.before().replicas();
    return change.after().replicas() < before
        ? store
            .get(change.key().sibling(Kinds.POD, change.key().name() + "-" + (before - 1)))
            // The pod of a deleted StatefulSet can keep the name while it terminates.
            .filter(
                pod -> !pod.terminating() || pod.owner().equals(Optional.of(change.after().uid())))
        : Optional.empty();
  }

  private void disrupted(StoredObject pod) {
    Instant since = recorded.getOrDefault(pod.uid().text(), observedAt);
    if (!delayedWrite.isActive()
        && observedAt.isBefore(since.plus(MIN_INTERVAL))
        && clock.changeCount() == settings
        && !(recorded.containsKey(pod.uid().text()) && hasKeyLasted())) {
      violations.reportBlocking(
          this,
          pod.key()
              + " was disrupted with observations only "
              + Duration.between(since, observedAt)
              + " apart");
    }
  }

  private boolean hasKeyLasted() {
    return agreements.values().stream()
        .filter(one -> one.key().equals(recordedKey))
        .anyMatch(
            one ->
                !observedAt.isBefore(one.since().plus(MIN_INTERVAL))
                    || one.clockChanges() != clock.changeCount());
  }
}
