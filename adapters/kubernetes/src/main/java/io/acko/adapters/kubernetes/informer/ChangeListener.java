package io.acko.adapters.kubernetes.informer;

import io.acko.domain.spec.ClusterKey;

/**
 * Is notified when a cluster or one of its objects changes. Runs on informer threads and must not
 * block.
 */
@FunctionalInterface
public interface ChangeListener {
  void changed(ClusterKey key);
}
