package io.acko.adapters.observability.metrics;

import java.util.List;

/**
 * Lists the watched objects that are too large or malformed to be read completely. Called at every
 * scrape.
 */
@FunctionalInterface
public interface UnreadableObjects {
  /** Returns the kind, namespace and name of each object. */
  List<List<String>> list();
}
