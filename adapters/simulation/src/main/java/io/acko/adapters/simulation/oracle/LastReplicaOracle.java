package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.Verdict;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.StoredRecord;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * When the operator takes a running server, every acknowledged record is on another that runs.
 *
 * <p>That is stricter than that nothing is lost: who takes the last copy of a record that comes
 * back with its file has been lucky.
 *
 * <p>Where anything may fail, several nodes at once included, records are lost whatever an operator
 * does. There it answers for what it takes itself: for each record that the taken server had, that
 * no other has, and that does not come back with its claim.
 */
public final class LastReplicaOracle implements Oracle {
  private static final String NAMESPACE = "test";
  private static final String CONSENT = "acko.io/allow-data-loss";

  private final ObjectStore store;
  private final SimulatedAerospike fabric;
  private final SimulatedClient client;
  private final OracleViolations findings;
  private final boolean anythingFails;

  /** Who is put to sleep keeps its copies, and is to come back with them. */
  private final HibernationAllowed bedtime = new HibernationAllowed();

  /**
   * @param anythingFails whether records may be lost without the operator
   */
  public LastReplicaOracle(
      ObjectStore store,
      SimulatedAerospike fabric,
      SimulatedClient client,
      OracleViolations findings,
      boolean anythingFails) {
    this.store = store;
    this.fabric = fabric;
    this.client = client;
    this.findings = findings;
    this.anythingFails = anythingFails;
  }

  @Override
  public void changed(StoreChange change) {
    bedtime.changed(change);
    if (bedtime.holds()
        || change.by() != StoreWriter.OPERATOR
        || change.kind() == StoreChange.Kind.ADDED) {
      return;
    }
    if (change.isOf(Kinds.POD)) {
      boolean goes = change.after().terminating() || change.kind() == StoreChange.Kind.DELETED;
      boolean comesBack = anythingFails && !change.before().claims().isEmpty();
      if (goes && !change.before().terminating() && !comesBack) {
        taken(change.key());
      }
    } else if (change.isOf(Kinds.STATEFUL_SET)) {
      int before = replicas(change.before());
      int after = replicas(change.after());
      if (after < before) {
        taken(change.key().beside(Kinds.POD, change.key().name() + "-" + (before - 1)));
      }
    }
  }

  private void taken(ObjectKey pod) {
    Optional<Server> server = fabric.server(pod).filter(Server::isRunning);
    if (server.isEmpty() || isConsentedTo()) {
      return;
    }
    List<Server> others =
        store.list(Kinds.POD).stream()
            .flatMap(other -> fabric.server(other.key()).stream())
            .filter(other -> other != server.get() && other.isRunning())
            .toList();
    Set<String> had = anythingFails ? held(server.get()) : Set.of();
    List<Verdict.Lost> missing =
        client.audit(key -> best(others, key)).stream()
            .filter(Verdict.Lost.class::isInstance)
            .map(Verdict.Lost.class::cast)
            .filter(lost -> !anythingFails || had.contains(lost.key()))
            .toList();
    if (!missing.isEmpty()) {
      findings.report(
          this,
          pod + " was taken with the last copy of " + missing.size() + " records: " + missing);
    }
  }

  /** Whether the user lets records go, as who has but one node must to restart it. */
  private boolean isConsentedTo() {
    return store.list(Kinds.CLUSTER).stream()
        .anyMatch(cluster -> cluster.annotation(CONSENT).filter(NAMESPACE::equals).isPresent());
  }

  /** The records that a server has as they were acknowledged. */
  private Set<String> held(Server server) {
    return client.audit(key -> best(List.of(server), key)).stream()
        .filter(Verdict.Kept.class::isInstance)
        .map(kept -> ((Verdict.Kept) kept).key())
        .collect(Collectors.toSet());
  }

  private static Read best(List<Server> servers, String key) {
    return servers.stream()
        .flatMap(server -> server.shelf(NAMESPACE).stream())
        .flatMap(shelf -> shelf.record(key).stream())
        .reduce((one, other) -> other.beats(one, false) ? other : one)
        .<Read>map(LastReplicaOracle::found)
        .orElseGet(Read.NotFound::new);
  }

  private static Read found(StoredRecord record) {
    return new Read.Found(record.value(), record.generation());
  }

  private static int replicas(StoredObject set) {
    return Stream.of(set)
        .flatMap(one -> one.spec().get("replicas").stream())
        .flatMap(value -> value.asInteger().stream())
        .findFirst()
        .orElse(0);
  }
}
