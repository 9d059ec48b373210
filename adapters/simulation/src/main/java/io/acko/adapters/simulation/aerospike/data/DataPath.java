package io.acko.adapters.simulation.aerospike.data;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes of clients, as far as a ledger of acknowledged writes needs them.
 *
 * <p>A node that is asked forwards to the acting master of its map. The master asks nodes with
 * another history first, writes to every replica, and acknowledges when all of them have it.
 */
public final class DataPath {
  /** A set and a key are one name of a record; no key begins with this. */
  private static final char OF_SET = '\u0000';

  private final NodeNamespace asked;
  private final boolean masterCommits;
  private final long opened;

  /**
   * Through one node; with {@code masterCommits} no replica's answer is waited for.
   *
   * @param opened when, in milliseconds
   */
  public DataPath(NodeNamespace asked, boolean masterCommits, long opened) {
    this.asked = asked;
    this.masterCommits = masterCommits;
    this.opened = opened;
  }

  /** Writes a record in no set. */
  public Write write(String key, String value, long now) {
    return write("", key, value, now);
  }

  /** Writes a record of a set, which begins to exist with it. */
  public Write write(String set, String key, String value, long now) {
    PartitionTable territory = asked.territory();
    if (territory == null) {
      return new Write.Refused(Write.UNAVAILABLE);
    }
    Partition partition = partition(territory, set, key);
    NodeNamespace master = partition.working();
    if (!master.holder().isRunning()) {
      return new Write.InDoubt("the master does not answer");
    }
    if (master.holder().stopsWrites()) {
      return new Write.Refused(Write.STOPPED);
    }
    master.workload().served(RequestRates.Kind.WRITE, master.holder().tick(now));
    String name = name(set, key);
    int generation = latest(partition, name).map(StoredRecord::generation).orElse(0) + 1;
    StoredRecord record = new StoredRecord(set, value, generation, master.holder().clock(now));
    partition.copyOf(master).put(name, record);
    boolean all = true;
    for (NodeNamespace replica : partition.places()) {
      if (replica != master && replica.holder().isRunning()) {
        partition.copyOf(replica).put(name, record);
      }
      all &= replica.holder().isRunning();
    }
    return all || masterCommits
        ? new Write.Acked(generation)
        : new Write.InDoubt("a replica does not answer");
  }

  /** Reads a record in no set. */
  public Read read(String key) {
    return read("", key);
  }

  /** Reads a record of a set. */
  public Read read(String set, String key) {
    PartitionTable territory = asked.territory();
    if (territory == null) {
      return new Read.Unavailable("no partition map");
    }
    Partition partition = partition(territory, set, key);
    NodeNamespace master = partition.working();
    if (!master.holder().isRunning()) {
      return new Read.Unavailable("the master does not answer");
    }
    master.workload().served(RequestRates.Kind.READ, master.holder().tick(opened));
    return latest(partition, name(set, key))
        .<Read>map(record -> new Read.Found(record.value(), record.generation()))
        .orElseGet(Read.NotFound::new);
  }

  private static Partition partition(PartitionTable territory, String set, String key) {
    return territory.partition(Digest160.partition(set, key) % territory.partitions().size());
  }

  private static String name(String set, String key) {
    return set.isEmpty() ? key : set + OF_SET + key;
  }

  /** What the master knows, or learns from nodes with another history. */
  private static Optional<StoredRecord> latest(Partition partition, String name) {
    List<NodeNamespace> sources = new ArrayList<>(partition.duplicates());
    sources.add(partition.working());
    boolean latestWins = partition.working().holder().latestWins(partition.working().namespace());
    @Nullable StoredRecord best = null;
    for (NodeNamespace source : sources) {
      Optional<StoredRecord> found =
          source.holder().isRunning() ? partition.copyOf(source).get(name) : Optional.empty();
      if (found.isPresent() && (best == null || found.get().beats(best, latestWins))) {
        best = found.get();
      }
    }
    return Optional.ofNullable(best);
  }

  /** What became of a write. */
  public sealed interface Write {
    /** Result code of a node that has no partition map. */
    int UNAVAILABLE = 11;

    /** Result code of a node that has stopped writes. */
    int STOPPED = 8;

    /** Every replica has it, or the master if that was enough. */
    record Acked(int generation) implements Write {}

    /** It may have been written or not. */
    record InDoubt(String why) implements Write {}

    /** It was not written. */
    record Refused(int code) implements Write {}
  }

  /** What a read found. */
  public sealed interface Read {
    /** The record as the acting master has it. */
    record Found(String value, int generation) implements Read {}

    /** The acting master has no such record, which is no error even if it was lost. */
    record NotFound() implements Read {}

    /** Nobody could be asked. */
    record Unavailable(String why) implements Read {}
  }
}
