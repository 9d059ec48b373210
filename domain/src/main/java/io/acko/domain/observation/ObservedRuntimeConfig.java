package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import java.util.Collections;
import java.util.SortedMap;

/**
 * The configuration values read from running nodes with {@code get-config}.
 *
 * @param byPod the values by pod name, and then by parameter. A parameter is identified by its
 *     {@code set-config} command without the value
 */
public record ObservedRuntimeConfig(SortedMap<String, SortedMap<String, Reading<String>>> byPod) {
  /** No node was queried. */
  public static final ObservedRuntimeConfig NOT_QUERIED =
      new ObservedRuntimeConfig(Collections.emptySortedMap());

  public ObservedRuntimeConfig {
    byPod = ImmutableSortedMap.mapValues(byPod, ImmutableSortedMap::copyOf);
  }

  /** Returns a node's value; unknown if it was not queried. */
  public Reading<String> of(String pod, String setting) {
    return byPod
        .getOrDefault(pod, Collections.emptySortedMap())
        .getOrDefault(setting, new Reading.Unknown<>("not queried"));
  }
}
