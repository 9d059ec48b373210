package io.acko.adapters.observability;

import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.spec.ClusterKey;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Notifies several listeners. An exception in one affects neither the others nor the caller. */
final class CompositeListener implements ReconcileListener {
  private static final Logger LOG = LoggerFactory.getLogger(CompositeListener.class);

  private final List<ReconcileListener> listeners;

  CompositeListener(List<ReconcileListener> listeners) {
    this.listeners = List.copyOf(listeners);
  }

  @Override
  public void onReconciled(ReconcileReport report) {
    each(listener -> listener.onReconciled(report));
  }

  @Override
  public void onRemoved(ClusterKey key) {
    each(listener -> listener.onRemoved(key));
  }

  private void each(Consumer<ReconcileListener> notification) {
    for (ReconcileListener listener : listeners) {
      try {
        notification.accept(listener);
      } catch (RuntimeException e) {
        LOG.warn("A reconcile listener failed", e);
      }
    }
  }
}
