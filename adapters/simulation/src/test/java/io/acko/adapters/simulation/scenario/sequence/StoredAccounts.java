package io.acko.adapters.simulation.scenario.sequence;

import static io.acko.adapters.simulation.oracle.PartialUpdateOracle.BALANCE;
import static io.acko.adapters.simulation.oracle.PartialUpdateOracle.OWNER;

import io.acko.adapters.simulation.aerospike.data.Bins;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.data.Digest160;
import io.acko.adapters.simulation.aerospike.data.NodeNamespace;
import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.Server;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The acknowledged records of a sequence, and the client that does the most harm to them.
 *
 * <p>Each record is an account with an owner and a balance. Whenever the members of a cluster
 * change, the client opens a new account in every partition, so every absent pod misses writes. It
 * also increments the balance of each account that this cluster lacks. That creates a record
 * without an owner, which later replaces the real one. The client leaves the other accounts alone,
 * because an update would copy them to the running servers, and so hide a later danger.
 *
 * <p>Before the first event, the client also deletes one record in every partition, so the files of
 * every pod have deleted records.
 */
final class StoredAccounts {
  static final String NAMESPACE = "test";

  private static final Bins NEW_ACCOUNT = Bins.NONE.with(OWNER, 1).with(BALANCE, 1_000);

  private static final String EXPIRING = "expiring-";

  private final Mesh mesh;

  /** The accounts that were acknowledged, and are not known to be destroyed. */
  private final List<String> intact = new ArrayList<>();

  /** The accounts that were opened since the cluster was last stable. */
  private final Set<String> recent = new HashSet<>();

  /** The records whose delete was acknowledged. */
  private final List<String> deleted = new ArrayList<>();

  private int nextNumber;
  private boolean hasRecentLoss;

  StoredAccounts(Mesh mesh) {
    this.mesh = mesh;
  }

  /** Opens an account in each partition, and returns whether all of them were acknowledged. */
  boolean open(Server server) {
    int partitions = server.nodeNamespace(NAMESPACE).orElseThrow().partitions();
    int before = intact.size();
    BitSet written = new BitSet();
    while (written.cardinality() < partitions) {
      String key = "account-" + nextNumber++;
      int partition = Digest160.partition("", key) % partitions;
      if (!written.get(partition)
          && path(server).write(key, NEW_ACCOUNT.text(), now()) instanceof DataPath.Write.Acked) {
        intact.add(key);
        recent.add(key);
      }
      written.set(partition);
    }
    return intact.size() == before + partitions;
  }

  /** Opens accounts with a TTL. They outlast every run, unless the servers evict them. */
  void openExpiring(Server server, int count) {
    for (int i = 0; i < count; i++) {
      String key = EXPIRING + i;
      Duration ttl = Duration.ofDays(1).plusHours(i);
      if (!(path(server).write("", key, NEW_ACCOUNT.text(), now(), ttl)
          instanceof DataPath.Write.Acked)) {
        throw new IllegalStateException("the cluster refuses " + key);
      }
      intact.add(key);
    }
  }

  /** Writes and deletes a record in each partition. The cluster must be stable. */
  void openAndDelete(Server server) {
    int partitions = server.nodeNamespace(NAMESPACE).orElseThrow().partitions();
    BitSet written = new BitSet();
    for (int i = 0; written.cardinality() < partitions; i++) {
      String key = "closed-" + i;
      int partition = Digest160.partition("", key) % partitions;
      if (!written.get(partition)) {
        DataPath path = path(server);
        if (!(path.write(key, NEW_ACCOUNT.text(), now()) instanceof DataPath.Write.Acked
            && path.delete("", key) instanceof DataPath.Write.Acked)) {
          throw new IllegalStateException("the cluster refuses " + key);
        }
        deleted.add(key);
        written.set(partition);
      }
    }
  }

  /** Returns how many of the deleted records these servers have. */
  long deletedOn(List<Server> servers) {
    List<NodeNamespace> data =
        servers.stream().flatMap(server -> server.nodeNamespace(NAMESPACE).stream()).toList();
    return deleted.stream().filter(key -> isIn(data, key)).count();
  }

  /** Stops checking the accounts that have a TTL. */
  void removeExpiring() {
    intact.removeIf(key -> key.startsWith(EXPIRING));
  }

  /** Stops checking all accounts that were opened so far. */
  void removeAll() {
    intact.clear();
  }

  /** Updates the accounts that no member of a cluster has, and returns how many it destroyed. */
  int overwriteMissing(List<Server> members) {
    DataPath path = path(members.getFirst());
    List<NodeNamespace> data = members.stream().flatMap(one -> one.namespaces().stream()).toList();
    return remove(
        key -> {
          if (isIn(data, key)) {
            return false;
          }
          Bins after = path.update(key, bins -> bins.increment(BALANCE), now()).after();
          return after.has(BALANCE) && !after.has(OWNER);
        });
  }

  /**
   * Stops checking the accounts that no server and no volume has, and returns their number.
   *
   * @param ignored copies that do not count
   */
  int removeLost(List<NodeNamespace> ignored) {
    List<NodeNamespace> all = mesh.data().stream().filter(one -> !ignored.contains(one)).toList();
    return remove(key -> !isIn(all, key));
  }

  /** Like {@link #removeLost}, for the accounts that were opened since {@link #settle}. */
  int removeLostRecent() {
    List<NodeNamespace> all = mesh.data();
    return remove(key -> recent.contains(key) && !isIn(all, key));
  }

  /** Records that the cluster is stable, so that no account is a recent write any more. */
  void settle() {
    recent.clear();
    hasRecentLoss = false;
  }

  /** Returns false too if an account was destroyed since {@link #settle}. */
  boolean areAllIn(List<NodeNamespace> data) {
    return !hasRecentLoss && intact.stream().allMatch(key -> isIn(data, key));
  }

  private static boolean isIn(List<NodeNamespace> data, String key) {
    return data.stream()
        .flatMap(one -> one.record(key).stream())
        .anyMatch(record -> record.value().contains(OWNER));
  }

  private int remove(Predicate<String> destroyed) {
    int before = intact.size();
    hasRecentLoss |= intact.removeIf(destroyed);
    return before - intact.size();
  }

  private DataPath path(Server server) {
    return mesh.through(server, NAMESPACE, now()).orElseThrow();
  }

  private long now() {
    return mesh.time().now();
  }
}
