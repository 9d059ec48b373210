package io.acko.domain.observation;

import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.json.ImmutableSortedMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * What a node reports about the requests of its clients, and the limits that apply to them.
 *
 * @param statistics the statistics by namespace. The key {@link #NODE} has the statistics of the
 *     whole node. A statistic with an unknown value has no entry
 */
public record ObservedService(
    SortedMap<String, Map<ServiceStatistic, Long>> statistics, RunningConfig config) {
  /** Stands for the whole node in place of a namespace. */
  public static final String NODE = "";

  public ObservedService {
    statistics = ImmutableSortedMap.copyOf(statistics);
  }

  /** Returns a statistic; empty if it is unknown. */
  public Optional<Long> value(String namespace, ServiceStatistic statistic) {
    return Optional.ofNullable(statistics.get(namespace)).map(all -> all.get(statistic));
  }
}
