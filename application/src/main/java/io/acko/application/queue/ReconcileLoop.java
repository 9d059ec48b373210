package io.acko.application.queue;

import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.reconcile.NodePoll;
import io.acko.application.reconcile.ReconcileMemory;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.plan.Requeue;
import io.acko.domain.spec.ClusterKey;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Starts reconciles when they are due, and polls the Aerospike nodes in between.
 *
 * <p>Clusters are reconciled independently, so a cluster with unresponsive nodes does not delay the
 * others.
 */
public final class ReconcileLoop extends WorkLoop<ClusterKey> {

  private final ReconcileCluster reconcile;

  private final ReconcileListener listener;

  private final Map<ClusterKey, ReconcileMemory> memories = new TreeMap<>();
  private final Map<ClusterKey, NodePoll> polls = new TreeMap<>();
  private final Set<ClusterKey> unfinishedPolls = new TreeSet<>();
  private Instant lastPoll = Instant.MIN;

  public ReconcileLoop(
      ReconcileCluster reconcile,
      ReconcileExecutor executor,
      TimeSource time,
      ReconcileListener listener,
      ReconcileDelays delays) {
    super(executor, time, delays.pollInterval());
    this.reconcile = reconcile;
    this.listener = listener;
  }

  /** Returns the state that the cluster's previous reconcile left. */
  public synchronized ReconcileMemory memoryOf(ClusterKey key) {
    return memories.getOrDefault(key, ReconcileMemory.EMPTY);
  }

  /** Handles the result of a reconcile and requeues the cluster. */
  public void ended(ClusterKey key, ReconcileRunResult end) {
    boolean gone = end.report().decision().isEmpty() && end.requeue().at().isEmpty();
    // A reconcile that is due soon queries the nodes itself.
    Instant nextPoll = pollTime(time.now()).plus(NodePoll.INTERVAL);
    Optional<NodePoll> poll =
        end.requeue().at().filter(at -> !at.isAfter(nextPoll)).isPresent()
            ? Optional.empty()
            : NodePoll.after(end.report());
    synchronized (this) {
      if (polls.isEmpty()) {
        lastPoll = pollTime(time.now());
      }
      poll.ifPresent(one -> polls.put(key, one));
      memories.put(key, end.memory());

      if (gone) {
        memories.remove(key);
      }
      requeue(key, end.requeue(), gone);
    }
    listener.onReconciled(end.report());
    if (gone) {
      listener.onRemoved(key);
    }
  }

  @Override
  void start(ClusterKey key) {
    polls.remove(key);
    // memoryOf needs the lock of this loop, so call it before the task starts. If the task had to
    // wait for the lock, executor.isSaturated() would not count that task.
    ReconcileMemory memory = memoryOf(key);
    executor.start(key, () -> ended(key, reconcile.run(key, memory)));
  }

  /**
   * Starts the polls of all clusters at the same moment, because waking the CPU separately for each
   * cluster would cost more than the polls themselves. A cluster whose last poll has not ended is
   * skipped. Otherwise polls would accumulate ahead of reconciles when CPU is short.
   */
  @Override
  Requeue startPolls(Instant now) {
    if (!pollTime(now).equals(lastPoll)) {
      lastPoll = pollTime(now);
      TreeMap<ClusterKey, NodePoll> due = new TreeMap<>(polls);
      due.keySet().removeIf(unfinishedPolls::contains);
      unfinishedPolls.addAll(due.keySet());
      due.forEach((key, poll) -> executor.poll(key, () -> runPoll(key, poll)));
    }
    return polls.isEmpty() ? Requeue.ON_CHANGE : Requeue.at(lastPoll.plus(NodePoll.INTERVAL));
  }

  private void runPoll(ClusterKey key, NodePoll poll) {
    try {
      if (reconcile.detectsChange(poll)) {
        changed(key);
      }
    } finally {
      synchronized (this) {
        unfinishedPolls.remove(key);
      }
    }
  }

  /** Rounds the time down to a multiple of the poll interval. */
  private static Instant pollTime(Instant now) {
    long second = now.getEpochSecond();
    return Instant.ofEpochSecond(second - Math.floorMod(second, NodePoll.INTERVAL.toSeconds()));
  }
}
