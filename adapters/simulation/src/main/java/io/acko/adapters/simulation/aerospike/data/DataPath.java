package io.acko.adapters.simulation.aerospike.data;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the reads, writes and deletes that a client sends to one Aerospike node.
 *
 * <p>The node forwards each request to the partition's current (acting) master. During migrations,
 * other nodes may have a different version of the record, so the master first selects the winning
 * version. This is called duplicate resolution. For a write, the master then updates every replica
 * and acknowledges.
 */
public final class DataPath {
  /** Separates the set from the key in a record name. */
  private static final char OF_SET = '\u0000';

  private final NodeNamespace asked;
  private final boolean masterCommits;
  private final long opened;
  private final Runnable onDeleteTimeout;

  /**
   * Creates a connection.
   *
   * @param asked the node that the client is connected to
   * @param masterCommits whether to acknowledge without waiting for replicas
   * @param opened the current time in milliseconds
   * @param onDeleteTimeout wakes the agents, which notice such a timeout
   */
  public DataPath(
      NodeNamespace asked, boolean masterCommits, long opened, Runnable onDeleteTimeout) {
    this.onDeleteTimeout = onDeleteTimeout;
    this.asked = asked;
    this.masterCommits = masterCommits;
    this.opened = opened;
  }

  /** Writes a record without a set. */
  public Write write(String key, String value, long now) {
    return write("", key, value, now);
  }

  /** Writes a record, creating its set if necessary. */
  public Write write(String set, String key, String value, long now) {
    return write(set, key, value, now, Duration.ZERO);
  }

  /**
   * Writes a record with a TTL. Zero means that the record never expires. Any other TTL is rejected
   * if the namespace's {@code nsup-period} is 0.
   */
  public Write write(String set, String key, String value, long now, Duration ttl) {
    return onMaster(set, key, partition -> write(partition, set, key, value, now, ttl));
  }

  private Write write(
      Partition partition, String set, String key, String value, long now, Duration ttl) {
    NodeNamespace master = partition.working();
    if (master.node().stopsWrites(master.namespace())
        || master.node().stopsWritesForClockSkew(master.namespace())
        || master.node().isOutOfBlocks(master.namespace())) {
      master.countWriteError();
      return new Write.Rejected(Write.STOPPED);
    }
    master.workload().served(RequestRates.Kind.WRITE, master.node().tick(now));
    String name = name(set, key);
    Optional<StoredRecord> previous = latest(partition, name);
    int generation = previous.map(StoredRecord::generation).orElse(0) + 1;
    // The last-update time of a record never goes back, even on a master with a slow clock.
    long time = Math.max(master.node().clock(now), previous.map(StoredRecord::at).orElse(0L));
    long expiresAt = ttl.isZero() ? StoredRecord.NEVER : now + ttl.toMillis();
    StoredRecord record = new StoredRecord(set, value, generation, time, expiresAt);
    boolean expires = master.node().setting(master.namespace(), "nsup-period") > 0;
    if (master.isTruncated(record) || !(ttl.isZero() || expires)) {
      master.countWriteError();
      return new Write.Rejected(Write.FORBIDDEN);
    }
    Write outcome = replicate(partition, generation, copy -> copy.put(name, record));
    if (outcome instanceof Write.Acked) {
      master.countWrite();
    } else {
      master.countWriteTimeout();
    }
    return outcome;
  }

  /**
   * Changes some bins of a record without a set, and keeps the other bins. If the cluster has no
   * copy of the record, the update creates a record with only the changed bins.
   */
  public Update update(String key, UnaryOperator<Bins> change, long now) {
    PartitionTable table = asked.partitionTable();
    if (table == null) {
      return new Update(new Write.Rejected(Write.UNAVAILABLE), Bins.NONE, Bins.NONE);
    }
    Partition partition = partition(table, "", key);
    if (!answers(partition.working()) || !partition.duplicates().stream().allMatch(this::answers)) {
      return new Update(
          new Write.InDoubt("a node with a copy does not answer"), Bins.NONE, Bins.NONE);
    }

    Bins before =
        latest(partition, key).map(record -> Bins.parse(record.value())).orElse(Bins.NONE);
    Bins after = change.apply(before);
    Write outcome = write(partition, "", key, after.text(), now, Duration.ZERO);
    return new Update(outcome, before, outcome instanceof Write.Rejected ? before : after);
  }

  /**
   * Deletes a record, even in stop-writes. Community Edition leaves no tombstone, and only the
   * acting master and the final replicas learn of the delete.
   *
   * @param set empty if the record has no set
   */
  public Write delete(String set, String key) {
    return onMaster(set, key, partition -> delete(partition, name(set, key)));
  }

  private Write delete(Partition partition, String name) {
    NodeNamespace master = partition.working();
    Optional<StoredRecord> record = latest(partition, name);
    if (record.isEmpty()) {
      return new Write.Rejected(Write.NOT_FOUND);
    }
    // Duplicate resolution stores the winning version on the master first.
    partition.copyOf(master).put(name, record.get());
    master.countDelete();
    Write outcome = replicate(partition, record.get().generation(), copy -> copy.remove(name));
    if (outcome instanceof Write.InDoubt) {
      master.countDeleteTimeout(opened);
      onDeleteTimeout.run();
    }
    return outcome;
  }

  /**
   * Lets a delete that has timed out reach the replicas only now. They do not compare times, so
   * they also drop a newer record ({@code replica_write.c}).
   */
  public void deliverLateDelete(String set, String key) {
    Partition partition = partition(Objects.requireNonNull(asked.partitionTable()), set, key);
    partition.places().stream()
        .filter(replica -> replica != partition.working())
        .forEach(replica -> partition.copyOf(replica).remove(name(set, key)));
  }

  /** Runs a change on the record's partition if its master can be reached. */
  private Write onMaster(String set, String key, Function<Partition, Write> change) {
    PartitionTable table = asked.partitionTable();
    if (table == null) {
      return new Write.Rejected(Write.UNAVAILABLE);
    }
    Partition partition = partition(table, set, key);
    return answers(partition.working()) && !partition.working().node().isStalled(opened)
        ? change.apply(partition)
        : new Write.InDoubt("the master does not answer");
  }

  private Write replicate(Partition partition, int generation, Consumer<PartitionReplica> change) {
    NodeNamespace master = partition.working();
    change.accept(partition.copyOf(master));
    boolean all = true;
    for (NodeNamespace replica : partition.places()) {
      if (replica != master
          && (master.node().losesLargePackets() || replica.node().losesLargePackets())) {
        all = false;
        continue;
      }
      // The master acknowledges a write even if a replica has no block for it.
      if (replica != master
          && answers(replica)
          && !replica.node().isOutOfBlocks(replica.namespace())) {
        change.accept(partition.copyOf(replica));
      }
      all &= answers(replica) && !replica.node().isStalled(opened);
    }
    return all || masterCommits
        ? new Write.Acked(generation)
        : new Write.InDoubt("a replica does not answer");
  }

  /** Reads a record without a set. */
  public Read read(String key) {
    return read("", key);
  }

  /** Returns when the TTL of a record without a set ends; empty without a record or a TTL. */
  public Optional<Instant> expiration(String key) {
    return Optional.ofNullable(asked.partitionTable())
        .flatMap(table -> latest(partition(table, "", key), key))
        .map(StoredRecord::expiresAt)
        .filter(time -> time != StoredRecord.NEVER)
        .map(Instant::ofEpochMilli);
  }

  public Read read(String set, String key) {
    PartitionTable table = asked.partitionTable();
    if (table == null) {
      return new Read.Unavailable("no partition map");
    }
    Partition partition = partition(table, set, key);
    NodeNamespace master = partition.working();
    if (!answers(master)) {
      return new Read.Unavailable("the master does not answer");
    }
    master.workload().served(RequestRates.Kind.READ, master.node().tick(opened));
    return latest(partition, name(set, key))
        .<Read>map(record -> new Read.Found(record.value(), record.generation()))
        .orElseGet(Read.NotFound::new);
  }

  /**
   * Returns whether a member is running and has the same partition table as the client's node. The
   * two sides of a network partition rebalance at different times, so a table can still list a node
   * that has already rebalanced and is unreachable.
   */
  private boolean answers(NodeNamespace member) {
    return member.node().isRunning() && member.partitionTable() == asked.partitionTable();
  }

  private static Partition partition(PartitionTable table, String set, String key) {
    return table.partition(Digest160.partition(set, key) % table.partitions().size());
  }

  static String name(String set, String key) {
    return set.isEmpty() ? key : set + OF_SET + key;
  }

  /** Returns the master's record after duplicate resolution. */
  private Optional<StoredRecord> latest(Partition partition, String name) {
    List<NodeNamespace> sources = new ArrayList<>(partition.duplicates());
    sources.add(partition.working());
    boolean latestWins = partition.working().node().latestWins(partition.working().namespace());
    @Nullable StoredRecord best = null;
    for (NodeNamespace source : sources) {
      Optional<StoredRecord> found =
          answers(source) ? partition.copyOf(source).get(name) : Optional.empty();
      if (found.isPresent() && (best == null || found.get().beats(best, latestWins))) {
        best = found.get();
      }
    }
    return Optional.ofNullable(best);
  }

  /** The outcome of a write or a delete. */
  public sealed interface Write {
    /** The result code for a delete of a missing record. */
    int NOT_FOUND = 2;

    /** The result code for a write that is older than a truncation mark, or has a forbidden TTL. */
    int FORBIDDEN = 22;

    /** The result code for an unavailable partition. */
    int UNAVAILABLE = 11;

    /** The result code for stop-writes. */
    int STOPPED = 8;

    /** The write was acknowledged. */
    record Acked(int generation) implements Write {}

    /** The write may or may not have been applied. */
    record InDoubt(String why) implements Write {}

    /** The write was not applied. */
    record Rejected(int code) implements Write {}
  }

  /**
   * The outcome of an update, with the master's bins before and after it. If nothing was written,
   * {@code before} equals {@code after}.
   */
  public record Update(Write outcome, Bins before, Bins after) {}

  /** The outcome of a read. */
  public sealed interface Read {
    /** The acting master's record. */
    record Found(String value, int generation) implements Read {}

    /** The record does not exist, or was lost. */
    record NotFound() implements Read {}

    /** No node could serve the read. */
    record Unavailable(String why) implements Read {}
  }
}
