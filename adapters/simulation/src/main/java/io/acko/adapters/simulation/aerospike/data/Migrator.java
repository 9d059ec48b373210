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
 *
 * <p>When both stages have ended, the final master notifies other nodes. Each notification is
 * called a signal, and the notified nodes are the witnesses of the partition.
 *
 * <p>Migrations also update the {@link PartitionVersion} of a replica. A replica is complete if it
 * is marked neither {@code subset} (it may lack records) nor {@code evade} (it was created empty
 * and never filled).
 */
public final class Migrator {
  /** Milliseconds until a sender retries when the receiver is busy. */
  private static final long BUSY_RETRY_MILLIS = 1_000;

  /** Milliseconds until a sender retries when the receiver has no free storage blocks. */
  private static final long FULL_RETRY_MILLIS = 5_000;

  /** Milliseconds from the last migration of a partition until all nodes know that it has ended. */
  private static final long SIGNAL_MILLIS = 3;

  private static final long MICROS_PER_MILLI = 1_000;

  private final TimerQueue time;
  private final MigrationRate pace;
  private final long key;
  private final TreeMap<NodeId, NodeMigrations> byNode = new TreeMap<>();
  private final List<PartitionTable> ownTables = new ArrayList<>();
  private boolean stopped;

  /** The queue of one node's outgoing migrations, and its numbers of running migrations. */
  private static final class NodeMigrations {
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
          planPartition(partition);
        }
      }
    }
    List.copyOf(byNode.keySet()).forEach(this::resume);
  }

  /** Cancels all migrations. */
  public void stop() {
    stopped = true;
  }

  /** Starts more migrations if the node has free threads. */
  public void resume(NodeId sender) {
    NodeMigrations ofSender = migrationsOf(sender);
    while (!stopped && !ofSender.ready.isEmpty()) {
      Migration next = ofSender.ready.first();
      if (ofSender.sending >= next.from().node().migrateThreads()) {
        return;
      }
      ofSender.ready.pollFirst();
      ofSender.sending++;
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

  private NodeMigrations migrationsOf(NodeId node) {
    return byNode.computeIfAbsent(node, _ -> new NodeMigrations());
  }

  /**
   * Counts the migrations and signals that a partition needs, and queues the lead migrations. A
   * lead migration is one that does not have to wait for another migration.
   */
  private void planPartition(Partition partition) {
    NodeNamespace master = partition.finalMaster();
    for (NodeNamespace source : partition.awaited()) {
      source.counters().mustSend();
      master.counters().mustReceive();
      enqueue(Migration.of(partition, source, master, /* lead= */ true));
    }
    for (NodeNamespace replica : partition.filling()) {
      master.counters().mustSend();
      replica.counters().mustReceive();
      if (partition.awaited().isEmpty()) {
        enqueue(Migration.of(partition, master, replica, /* lead= */ true));
      }
    }
    master.counters().signals += partition.witnesses();
  }

  /** Adds a migration that is ready to start to the queue of its sender. */
  private void enqueue(Migration migration) {
    migration.from().counters().sendLead++;
    migrationsOf(migration.from().node().id()).ready.add(migration);
  }

  /**
   * Starts a migration. Retries later if the receiver lacks storage for it, or has reached {@code
   * migrate-max-num-incoming}.
   */
  private void offer(Migration migration) {
    if (stopped || !takesPart(migration.from()) || !takesPart(migration.to())) {
      return;
    }
    NodeMigrations receiver = migrationsOf(migration.to().node().id());
    // A node without free blocks acknowledges no new record, so the sender retransmits it.
    if (migration.to().node().isOutOfBlocks(migration.to().namespace())
        && (migration.to().bulk().awaitsRecords()
            || migration.partition().copyOf(migration.from()).size()
                > migration.partition().copyOf(migration.to()).size())) {
      time.at(time.now() + FULL_RETRY_MILLIS, () -> offer(migration));
      return;
    }
    if (receiver.receiving >= migration.to().node().migrateMaxIncoming()) {
      time.at(time.now() + BUSY_RETRY_MILLIS, () -> offer(migration));
      return;
    }
    receiver.receiving++;
    migration.to().counters().receiveActive++;
    migration.to().counters().queue.begin(migration.from(), time.now());
    time.at(time.now() + duration(migration), () -> finish(migration));
  }

  private long duration(Migration migration) {
    NodeMigrations sender = migrationsOf(migration.from().node().id());
    long sleep = migration.from().node().setting(migration.from().namespace(), "migrate-sleep");
    int records = migration.partition().copyOf(migration.from()).size();
    long micros = pace.micros(records, sleep, sender.sending) + sender.carriedMicros;
    sender.carriedMicros = micros % MICROS_PER_MILLI;
    return micros / MICROS_PER_MILLI;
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
        .takeOver(
            partition.copyOf(from),
            to.node().latestWins(to.namespace()),
            to::isTruncated,
            time.now());
    from.counters().sent(partition.copyOf(from).size());
    to.counters().received(partition.copyOf(from).size());
    to.counters().queue.end(from, time.now());
    migrationsOf(from.node().id()).sending--;
    migrationsOf(to.node().id()).receiving--;
    if (to == partition.finalMaster()) {
      received(partition, from);
    } else {
      partition.filling().remove(to);
      partition
          .copyOf(to)
          .version(
              new PartitionVersion(
                  key, 0, /* master= */ false, /* subset= */ false, /* evade= */ false));
      to.node().mapChanged();
    }
    if (partition.isDone()) {
      time.at(time.now() + SIGNAL_MILLIS, () -> allDone(partition));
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
      partition
          .copyOf(master)
          .version(
              new PartitionVersion(
                  key, 0, /* master= */ true, /* subset= */ false, /* evade= */ false));
      partition
          .filling()
          .forEach(to -> enqueue(Migration.of(partition, master, to, /* lead= */ false)));
    }
  }

  /** Moves the master role from the node that has served clients so far to the final master. */
  private static void handOver(Partition partition, NodeNamespace from, NodeNamespace master) {
    partition.working(master);
    partition.duplicates().remove(master);
    PartitionVersion ofOldMaster = partition.copyOf(from).version();
    PartitionVersion ofNewMaster = partition.copyOf(master).version();
    if (ofOldMaster != null && ofNewMaster != null) {
      partition
          .copyOf(from)
          .version(
              new PartitionVersion(
                  ofOldMaster.key(),
                  ofOldMaster.family(),
                  /* master= */ false,
                  ofOldMaster.subset(),
                  ofOldMaster.evade()));
      partition
          .copyOf(master)
          .version(
              new PartitionVersion(
                  ofNewMaster.key(),
                  ofNewMaster.family(),
                  /* master= */ true,
                  /* subset= */ false,
                  /* evade= */ false));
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
