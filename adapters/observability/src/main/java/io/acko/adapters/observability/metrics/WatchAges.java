package io.acko.adapters.observability.metrics;

import java.time.Duration;
import java.util.SortedMap;

/** The time since each informer cache was last confirmed to be current. Read at every scrape. */
@FunctionalInterface
public interface WatchAges {

  /** Returns the age by kind name. */
  SortedMap<String, Duration> byKind();
}
