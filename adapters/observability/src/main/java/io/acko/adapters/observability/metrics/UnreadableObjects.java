package io.acko.adapters.observability.metrics;

import java.util.List;

/** The cached objects of which a part could not be read. Read at every scrape. */
@FunctionalInterface
/**
 * Lists the watched objects that are too large or malformed to be read completely. Called at every
 * scrape.
 */
public interface UnreadableObjects {
  /** Returns the kind, namespace and name of each object. */
  List<List<String>> list();
}
