package io.acko.adapters.simulation.aerospike.data;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Runs the migrations of one rebalance until they finish or the cluster key changes.
 *
 * <p>Each partition migrates in two stages. First its final master, the node that is the master
 * after the rebalance, receives the records that it lacks. That node then fills the other replicas.
 */
public final class Migrator {
  /** Milliseconds until a sender retries when the receiver is busy. */
  private static final long AGAIN = 1_000;

  /** Milliseconds from the last migration of a partition until all nodes know that it has ended. */
  private static final long SIGNAL = 3;

  private static final long MICROS = 1_000;

  private final TimerQueue time;
  private final MigrationRate pace;
  private final long key;
  private final TreeMap<NodeId, Sender> senders = new TreeMap<>();
  private final List<PartitionTable> ownTables = new ArrayList<>();
  private boolean stopped;

  /** The queue of one node's outgoing migrations, and its numbers of running migrations. */
  private static final class Sender {
    private final TreeSet<Migration> ready = new TreeSet<>();
    private int sending;
    private int receiving;

    /**
     * The remainder below one millisecond, which is added to the duration of the next migration.
     */
    private long carriedMicros;
  }

  public Migrator(TimerQueue time, MigrationRate pace, long key) {
    this.time = time;
    this.pace = pace;
    this.key = key;
  }

  /** Queues the migrations. Each node starts as many as it has migration threads. */
  public void begin(Collection<PartitionTable> tables) {
    ownTables.addAll(tables);
    for (PartitionTable table : tables) {
      for (Partition partition : table.partitions()) {
        if (!partition.isDone()) {
          queue(partition);
        }
      }
    }
    List.copyOf(senders.keySet()).forEach(this::resume);
  }

  /** Cancels all migrations. */
  public void stop() {
    stopped = true;
  }

  /** Starts more migrations if the node has free threads. */
  public void resume(NodeId sender) {
    Sender handler = handler(sender);
    while (!stopped && !handler.ready.isEmpty()) {
      Migration next = handler.ready.first();
      if (handler.sending >= next.from().node().migrateThreads()) {
        return;
      }
      handler.ready.pollFirst();
      handler.sending++;
      next.from().counters().sendActive++;
      offer(next);
    }
  }

  private boolean takesPart(NodeNamespace member) {
    return member.node().isRunning() && !hasOtherKey(member);
  }

  /**
   * Returns whether a member now belongs to another cluster. An isolated node can form its own
   * cluster before the old cluster notices, and then ignores the old cluster.
   */
  private boolean hasOtherKey(NodeNamespace member) {
    return member.node().isRunning() && !ownTables.contains(member.partitionTable());
  }

  private Sender handler(NodeId node) {
    return senders.computeIfAbsent(node, _ -> new Sender());
  }

  private void queue(Partition partition) {
    NodeNamespace master = partition.finalMaster();
    for (NodeNamespace source : partition.awaited()) {
      source.counters().mustSend();
      master.counters().mustReceive();
      lead(Migration.of(partition, source, master, true));
    }
    for (NodeNamespace replica : partition.filling()) {
      master.counters().mustSend();
      replica.counters().mustReceive();
      if (partition.awaited().isEmpty()) {
        lead(Migration.of(partition, master, replica, true));
      }
    }
    master.counters().signals += partition.witnesses();
  }

  /** Adds a migration that is ready to start to the queue of its sender. */
  private void lead(Migration migration) {
    migration.from().counters().sendLead++;
    handler(migration.from().node().id()).ready.add(migration);
  }

  /**
   * Starts a migration. Retries later if the receiver lacks storage for it, or has reached {@code
   * migrate-max-num-incoming}.
   */
  private void offer(Migration migration) {
    if (stopped || !takesPart(migration.from()) || !takesPart(migration.to())) {
      return;
    }
    Sender receiver = handler(migration.to().node().id());
    // A node without free blocks acknowledges no new record, so the sender retransmits it.
    if (migration.to().node().isOutOfBlocks(migration.to().namespace())
        && migration.partition().copyOf(migration.from()).size()
            > migration.partition().copyOf(migration.to()).size()) {
      time.at(time.now() + 5_000, () -> offer(migration));
      return;
    }
    if (receiver.receiving >= migration.to().node().migrateMaxIncoming()) {
      time.at(time.now() + AGAIN, () -> offer(migration));
      return;
    }
    receiver.receiving++;
    migration.to().counters().receiveActive++;
    time.at(time.now() + duration(migration), () -> finish(migration));
  }

  private long duration(Migration migration) {
    Sender sender = handler(migration.from().node().id());
    long sleep = migration.from().node().setting(migration.from().namespace(), "migrate-sleep");
    int records = migration.partition().copyOf(migration.from()).size();
    long micros = pace.micros(records, sleep, sender.sending) + sender.carriedMicros;
    sender.carriedMicros = micros % MICROS;
    return micros / MICROS;
  }

  private void finish(Migration migration) {
    NodeNamespace from = migration.from();
    NodeNamespace to = migration.to();
    if (stopped || !takesPart(from) || !takesPart(to)) {
      return;
    }
    Partition partition = migration.partition();
    partition
        .copyOf(to)
        .takeOver(partition.copyOf(from), to.node().latestWins(to.namespace()), to::isTruncated);
    from.counters().sent(partition.copyOf(from).size());
    to.counters().received(partition.copyOf(from).size());
    handler(from.node().id()).sending--;
    handler(to.node().id()).receiving--;
    if (to == partition.finalMaster()) {
      received(partition, from);
    } else {
      partition.filling().remove(to);
      partition.copyOf(to).version(new PartitionVersion(key, 0, false, false, false));
      to.node().mapChanged();
    }
    if (partition.isDone()) {
      time.at(time.now() + SIGNAL, () -> allDone(partition));
    }
    resume(from.node().id());
    resume(to.node().id());
  }

  /**
   * Handles a finished migration to the final master. After the last one, queues the second stage.
   */
  private void received(Partition partition, NodeNamespace from) {
    NodeNamespace master = partition.finalMaster();
    partition.awaited().remove(from);
    partition.duplicates().remove(from);
    if (from == partition.working()) {
      handOver(partition, from, master);
    }
    if (partition.awaited().isEmpty()) {
      partition.copyOf(master).version(new PartitionVersion(key, 0, true, false, false));
      partition.filling().forEach(to -> lead(Migration.of(partition, master, to, false)));
    }
  }

  /** Moves the master role from the node that has served clients so far to the final master. */
  private static void handOver(Partition partition, NodeNamespace from, NodeNamespace master) {
    partition.working(master);
    partition.duplicates().remove(master);
    PartitionVersion left = partition.copyOf(from).version();
    PartitionVersion mine = partition.copyOf(master).version();
    if (left != null && mine != null) {
      partition
          .copyOf(from)
          .version(
              new PartitionVersion(left.key(), left.family(), false, left.subset(), left.evade()));
      partition
          .copyOf(master)
          .version(new PartitionVersion(mine.key(), mine.family(), true, false, false));
    }
    from.node().mapChanged();
    master.node().mapChanged();
  }

  private void allDone(Partition partition) {
    if (!stopped
        && partition.isDone()
        && partition.sequence().stream().noneMatch(this::hasOtherKey)) {
      partition.finalMaster().counters().signals -= partition.witnesses();
      Rebalance.settle(partition, key);
    }
  }
}
