package io.acko.bootstrap.lifecycle;

import io.acko.adapters.kubernetes.informer.ChangeListener;
import io.acko.application.queue.ReconcileLoop;
import io.acko.domain.spec.ClusterKey;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Passes changes on to the loop while this process leads, and remembers the clusters until then.
 *
 * <p>A follower's caches are as warm as the leader's, so it can take over at once; but what it
 * heard of before must be looked at when it does, since no event will repeat it.
 */
public final class LeaderGatedQueue implements ChangeListener {
  private final ReconcileLoop loop;
  private final Predicate<ClusterKey> shard;
  private final Set<ClusterKey> known = new ConcurrentSkipListSet<>();
  private final AtomicBoolean leading = new AtomicBoolean();

  /**
   * @param shard whether a cluster is there and ours; what happens to others is not passed on
   */
  public LeaderGatedQueue(ReconcileLoop loop, Predicate<ClusterKey> shard) {
    this.loop = loop;
    this.shard = shard;
  }

  @Override
  public void changed(ClusterKey key) {
    if (isConcern(key) && leading.get()) {
      loop.changed(key);
    }
  }

  /**
   * One that is gone or was given away is a concern once more, so that it is forgotten. One
   * informer at a time, or an older answer could put it back.
   */
  private synchronized boolean isConcern(ClusterKey key) {
    if (shard.test(key)) {
      known.add(key);
      return true;
    }
    return known.remove(key);
  }

  /** This process leads from now on: every cluster heard of is looked at. */
  public void lead() {
    leading.set(true);
    known.forEach(loop::takeUp);
  }
}
