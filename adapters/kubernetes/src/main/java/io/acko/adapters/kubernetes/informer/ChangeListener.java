package io.acko.adapters.kubernetes.informer;

import io.acko.domain.spec.ClusterKey;

/** Hears that something about a cluster changed; called on the informers' threads, so be quick. */
@FunctionalInterface
public interface ChangeListener {
  void changed(ClusterKey key);
}
