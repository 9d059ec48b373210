package io.acko.adapters.observability;

import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.domain.spec.ClusterKey;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells several journals; one that makes a mistake keeps nothing from the others or the loop. */
final class CompositeListener implements ReconcileListener {
  private static final Logger LOG = LoggerFactory.getLogger(CompositeListener.class);

  private final List<ReconcileListener> journals;

  CompositeListener(List<ReconcileListener> journals) {
    this.journals = List.copyOf(journals);
  }

  @Override
  public void passed(ReconcileReport report) {
    each(journal -> journal.passed(report));
  }

  @Override
  public void forgotten(ClusterKey key) {
    each(journal -> journal.forgotten(key));
  }

  private void each(Consumer<ReconcileListener> telling) {
    for (ReconcileListener journal : journals) {
      try {
        telling.accept(journal);
      } catch (RuntimeException mistake) {
        LOG.warn("A journal could not keep account of a pass", mistake);
      }
    }
  }
}
