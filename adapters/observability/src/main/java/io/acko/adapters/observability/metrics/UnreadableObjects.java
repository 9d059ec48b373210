package io.acko.adapters.observability.metrics;

import java.util.List;

/** The cached objects of which a part could not be read. Read at every scrape. */
@FunctionalInterface
public interface UnreadableObjects {
  /** Returns the kind, namespace and name of each object. */
  List<List<String>> list();
}
