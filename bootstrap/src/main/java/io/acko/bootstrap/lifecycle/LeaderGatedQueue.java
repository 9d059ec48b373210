package io.acko.bootstrap.lifecycle;

import io.acko.adapters.kubernetes.informer.ChangeListener;
import io.acko.application.queue.ReconcileLoop;
import io.acko.domain.spec.ClusterKey;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/**
 * Forwards change notifications to the reconcile loop while this process is the leader.
 *
 * <p>A follower only remembers the cluster keys. It enqueues them all when it becomes the leader,
 * because the informers do not repeat earlier events.
 */
public final class LeaderGatedQueue implements ChangeListener {
  private final ReconcileLoop loop;
  private final Predicate<ClusterKey> exists;
  private final Set<ClusterKey> known = new ConcurrentSkipListSet<>();
  private final AtomicBoolean leading = new AtomicBoolean();

  /**
   * @param exists whether a cluster is in the cache
   */
  public LeaderGatedQueue(ReconcileLoop loop, Predicate<ClusterKey> exists) {
    this.loop = loop;
    this.exists = exists;
  }

  @Override
  public void changed(ClusterKey key) {
    if (shouldForward(key) && leading.get()) {
      loop.changed(key);
    }
  }

  /**
   * Returns whether to forward a change of this cluster. A deleted cluster is forwarded one last
   * time, so that its state is released. The method is synchronized, so that another informer
   * thread with an outdated result cannot add the deleted cluster back.
   */
  private synchronized boolean shouldForward(ClusterKey key) {
    if (exists.test(key)) {
      known.add(key);
      return true;
    }
    return known.remove(key);
  }

  /** Starts forwarding and enqueues every known cluster. */
  public void onLeadershipAcquired() {
    leading.set(true);
    known.forEach(loop::enqueueNow);
  }
}
