package io.acko.adapters.simulation.scenario.chart;

import java.time.Duration;
import java.util.List;

/**
 * The pods and the servers over a time.
 *
 * @param lanes one for each pod there ever was, by name
 * @param levels in the order of time
 */
public record ClusterTimeline(List<PodTimeline> lanes, List<ClusterSample> levels) {
  public ClusterTimeline {
    lanes = List.copyOf(lanes);
    levels = List.copyOf(levels);
  }

  /** How the servers stood at a time: as they were last looked at before it. */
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

  /** How the servers stood in the end. */
  public ClusterSample last() {
    return levels.isEmpty() ? ClusterSample.NONE : levels.getLast();
  }

  /** The fewest servers that clients could connect to at once, since all that are wanted served. */
  public int fewestServing() {
    return levels.stream()
        .dropWhile(level -> level.wanted() == 0 || level.serving() < level.wanted())
        .takeWhile(level -> level.wanted() > 0)
        .mapToInt(ClusterSample::serving)
        .min()
        .orElse(0);
  }

  /** The part between two times, counted from the first. */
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
