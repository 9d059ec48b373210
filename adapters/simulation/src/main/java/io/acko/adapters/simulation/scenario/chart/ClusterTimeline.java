package io.acko.adapters.simulation.scenario.chart;

import java.time.Duration;
import java.util.List;

/**
 * The history of the pods and the Aerospike cluster.
 *
 * @param lanes one timeline per pod name
 * @param levels the samples in chronological order
 */
public record ClusterTimeline(List<PodTimeline> lanes, List<ClusterSample> levels) {
  public ClusterTimeline {
    lanes = List.copyOf(lanes);
    levels = List.copyOf(levels);
  }

  /** Returns the last sample at or before a time. */
  public ClusterSample at(Duration time) {
    ClusterSample found = levels.isEmpty() ? ClusterSample.NONE : levels.getFirst();
    for (ClusterSample level : levels) {
      if (level.at().compareTo(time) > 0) {
        return found;
      }
      found = level;
    }
    return found;
  }

  public ClusterSample last() {
    return levels.isEmpty() ? ClusterSample.NONE : levels.getLast();
  }

  /** Returns the minimum number of available nodes since the cluster first reached its size. */
  public int fewestServing() {
    return levels.stream()
        .dropWhile(level -> level.wanted() == 0 || level.serving() < level.wanted())
        .takeWhile(level -> level.wanted() > 0)
        .mapToInt(ClusterSample::serving)
        .min()
        .orElse(0);
  }

  /** Returns an interval, with times relative to its start. */
  ClusterTimeline within(Duration begin, Duration end) {
    return new ClusterTimeline(
        lanes.stream()
            .map(lane -> within(lane, begin, end))
            .filter(lane -> !lane.stays().isEmpty())
            .toList(),
        levels.stream()
            .filter(level -> level.at().compareTo(begin) >= 0 && level.at().compareTo(end) <= 0)
            .map(level -> level.since(begin))
            .toList());
  }

  private static PodTimeline within(PodTimeline lane, Duration begin, Duration end) {
    return new PodTimeline(
        lane.pod(),
        lane.stays().stream()
            .filter(stay -> stay.touches(begin, end))
            .map(stay -> stay.within(begin, end))
            .toList());
  }
}
