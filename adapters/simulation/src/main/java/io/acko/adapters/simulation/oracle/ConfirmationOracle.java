package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.OperatorClock;
import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.HibernationState;
import io.acko.domain.status.OperatorState;
import io.acko.domain.status.PendingDisruption;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Whoever is taken was named in the stored status before, and between the answers of servers that
 * the word rested on and those that the deed rests on is as long as servers may go on giving old
 * ones, whatever the status itself says of the time. Whose clock is set meanwhile cannot know how
 * long that was.
 *
 * <p>How long the writes of the word and of the deed take does not matter: neither makes a look any
 * older or younger.
 */
public final class ConfirmationOracle implements Oracle {
  /** Measured on 8.1.2. */
  private static final Duration LEAST = Duration.ofMillis(2_900);

  private final World world;
  private final ObjectStore store;
  private final OperatorClock clock;
  private final OracleViolations findings;
  private int settings;
  private final Map<String, Instant> named = new TreeMap<>();
  private Instant looked;

  /** Its looks were those of another process; what comes of it is for the other oracles. */
  private final DelayedWriteDetector late;

  /** How often the clock had been set at the last look: the word rests on that look. */
  private int settingsAtLook;

  public ConfirmationOracle(
      World world,
      ObjectStore store,
      OperatorClock clock,
      DelayedWriteDetector late,
      OracleViolations findings) {
    this.world = world;
    this.store = store;
    this.clock = clock;
    this.late = late;
    this.findings = findings;
    this.looked = world.now();
  }

  @Override
  public void answered(ClusterKey key, PortRequest call, PortResponse answer) {
    // Where there is no server to be asked the view is all there is to look at.
    if (answer instanceof PortResponse.Probed || answer instanceof PortResponse.Sighted) {
      looked = world.now();
      settingsAtLook = clock.settings();
    }
  }

  @Override
  public void changed(StoreChange change) {
    // A new cluster of the same name takes nothing back that was said of the former's pods.
    if (change.isOf(Kinds.CLUSTER) && change.kind() != StoreChange.Kind.ADDED) {
      named(change.after().clusterStatus().ledger());
    } else if (change.by() == StoreWriter.OPERATOR && change.kind() != StoreChange.Kind.ADDED) {
      if (change.isOf(Kinds.POD)) {
        boolean goes = change.after().terminating() || change.kind() == StoreChange.Kind.DELETED;
        if (goes && !change.before().terminating()) {
          taken(change.after());
        }
      } else if (change.isOf(Kinds.STATEFUL_SET)) {
        leaving(change).ifPresent(this::taken);
      }
    }
  }

  private void named(OperatorState ledger) {
    // Who is to sleep with all others is named first in an announcement and then as a sleeper.
    List<String> now =
        Stream.concat(
                ledger.disruption().current().map(PendingDisruption::pods).stream(),
                ledger.hibernation().map(HibernationState::served).stream())
            .map(Map::values)
            .flatMap(Collection::stream)
            .map(Uid::text)
            .toList();
    named.keySet().retainAll(now);
    if (named.isEmpty()) {
      settings = settingsAtLook;
    }
    // A late word rests on a look from before its process stood still for a whole lease.
    Instant since = late.isUnderWay() ? world.now().minus(LEAST) : looked;
    now.forEach(uid -> named.putIfAbsent(uid, since));
  }

  private Optional<StoredObject> leaving(StoreChange change) {
    int before = replicas(change.before());
    return replicas(change.after()) < before
        ? store.get(change.key().beside(Kinds.POD, change.key().name() + "-" + (before - 1)))
        : Optional.empty();
  }

  private void taken(StoredObject pod) {
    Instant since = named.getOrDefault(pod.uid().text(), looked);
    if (!late.isUnderWay() && looked.isBefore(since.plus(LEAST)) && clock.settings() == settings) {
      findings.report(
          this, pod.key() + " was taken with looks " + Duration.between(since, looked) + " apart");
    }
  }

  private static int replicas(StoredObject set) {
    return set.spec().get("replicas").flatMap(JsonValue::asInteger).orElse(0);
  }
}
