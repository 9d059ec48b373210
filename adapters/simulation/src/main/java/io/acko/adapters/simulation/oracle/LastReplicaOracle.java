package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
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
import io.acko.domain.disruption.DataLossOverride;
import io.acko.domain.spec.Uid;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that every acknowledged record has a replica on a different running node whenever the
 * operator disrupts a running node.
 *
 * <p>With concurrent failures, records can be lost regardless of the operator. Then only records
 * that existed solely on the disrupted node and are not kept on a PVC count.
 */
public final class LastReplicaOracle implements Oracle {
  private static final String NAMESPACE = "test";
  private static final String ALLOW_DATA_LOSS = "acko.io/allow-data-loss";

  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final SimulatedClient client;
  private final OracleViolations violations;
  private final boolean concurrentFailures;

  /** A hibernating pod keeps its data on its PVC. */
  private final HibernationTracker hibernation = new HibernationTracker();

  private List<Uid> allowedPods = List.of();
  private Optional<StoredObject> allowedChange = Optional.empty();

  /**
   * Creates the oracle.
   *
   * @param concurrentFailures whether faults alone may lose records
   */
  public LastReplicaOracle(
      ObjectStore store,
      SimulatedAerospike aerospike,
      SimulatedClient client,
      OracleViolations violations,
      boolean concurrentFailures) {
    this.store = store;
    this.aerospike = aerospike;
    this.client = client;
    this.violations = violations;
    this.concurrentFailures = concurrentFailures;
  }

  @Override
  public void changed(StoreChange change) {
    hibernation.changed(change);
    trackAllowedLoss(change);
    if (hibernation.isAllowed()
        || change.by() != StoreWriter.OPERATOR
        || change.kind() == StoreChange.Kind.ADDED) {
      return;
    }
    if (change.isOfDatabasePod()) {
      boolean comesBack = concurrentFailures && !change.before().pvcNames().isEmpty();
      if (change.isRemoved() && !change.before().terminating() && !comesBack) {
        disrupted(change.key());
      }
    } else if (change.isOf(Kinds.STATEFUL_SET)) {
      int before = change.before().replicas();
      int after = change.after().replicas();
      if (after < before) {
        disrupted(change.key().sibling(Kinds.POD, change.key().name() + "-" + (before - 1)));
      }
    }
  }

  private void disrupted(ObjectKey pod) {
    List<AuditResult.Lost> missing = lastReplicasOn(pod);
    if (!missing.isEmpty()) {
      violations.report(
          this,
          pod
              + " was disrupted with the last replica of "
              + missing.size()
              + " records: "
              + missing);
    }
  }

  /** Returns the acknowledged records that no other running node has. */
  List<AuditResult.Lost> lastReplicasOn(ObjectKey pod) {
    Optional<Server> server = aerospike.server(pod).filter(Server::isRunning);
    if (server.isEmpty() || isDataLossAllowed(pod)) {
      return List.of();
    }
    List<Server> others =
        store.list(Kinds.POD).stream()
            .flatMap(other -> aerospike.server(other.key()).stream())
            .filter(other -> other != server.get() && other.isRunning())
            .toList();
    Set<String> had = concurrentFailures ? held(server.get()) : Set.of();
    return client.audit(key -> best(others, key)).stream()
        .filter(AuditResult.Lost.class::isInstance)
        .map(AuditResult.Lost.class::cast)
        .filter(lost -> !concurrentFailures || had.contains(lost.key()))
        .toList();
  }

  /** The user's consent covers the spec and the pods of the moment at which it is given. */
  private void trackAllowedLoss(StoreChange change) {
    Optional<String> value = change.after().annotation(ALLOW_DATA_LOSS);
    if (change.isOf(Kinds.CLUSTER) && !value.equals(change.before().annotation(ALLOW_DATA_LOSS))) {
      boolean listed =
          value.filter(text -> DataLossOverride.namespacesIn(text).contains(NAMESPACE)).isPresent();
      allowedPods =
          listed ? store.list(Kinds.POD).stream().map(StoredObject::uid).toList() : List.of();
      allowedChange = Optional.of(change.after()).filter(_ -> listed);
    }
  }

  private boolean isDataLossAllowed(ObjectKey pod) {
    return store.get(pod).filter(one -> allowedPods.contains(one.uid())).isPresent()
        || allowedChange
            .flatMap(
                then ->
                    store
                        .get(then.key())
                        .filter(
                            now ->
                                now.uid().equals(then.uid())
                                    && now.generation() == then.generation()))
            .isPresent();
  }

  /** Returns the keys for which the server has the acknowledged value. */
  private Set<String> held(Server server) {
    return client.audit(key -> best(List.of(server), key)).stream()
        .filter(AuditResult.Kept.class::isInstance)
        .map(kept -> ((AuditResult.Kept) kept).key())
        .collect(Collectors.toSet());
  }

  private static Read best(List<Server> servers, String key) {
    return servers.stream()
        .flatMap(server -> server.nodeNamespace(NAMESPACE).stream())
        .flatMap(nodeNamespace -> nodeNamespace.record(key).stream())
        .reduce((one, other) -> other.beats(one, false) ? other : one)
        .<Read>map(LastReplicaOracle::found)
        .orElseGet(Read.NotFound::new);
  }

  private static Read found(StoredRecord record) {
    return new Read.Found(record.value(), record.generation());
  }
}
