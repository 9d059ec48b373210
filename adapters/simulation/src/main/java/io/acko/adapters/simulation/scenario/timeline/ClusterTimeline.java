package io.acko.adapters.simulation.scenario.timeline;

import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;

/**
 * The history of the pods, the Aerospike cluster and the circuit breaker.
 *
 * @param pods one timeline per pod name
 * @param samples the samples in chronological order
 */
public record ClusterTimeline(
    List<PodTimeline> pods,
    List<ClusterSample> samples,
    List<Attempt> attempts,
    List<StatusSample> statuses) {
  public ClusterTimeline {
    pods = List.copyOf(pods);
    samples = List.copyOf(samples);
    attempts = List.copyOf(attempts);
    statuses = List.copyOf(statuses);
  }

  /** Returns the last sample at or before a time. */
  public ClusterSample at(Duration time) {
    ClusterSample found = samples.isEmpty() ? ClusterSample.NONE : samples.getFirst();
    for (ClusterSample level : samples) {
      if (level.at().compareTo(time) > 0) {
        return found;
      }
      found = level;
    }
    return found;
  }

  /** Returns the last status that was written at or before a time. */
  public ClusterStatus statusAt(Duration time) {
    return statuses.stream()
        .takeWhile(sample -> sample.at().compareTo(time) <= 0)
        .map(StatusSample::status)
        .reduce(ClusterStatus.NONE, (_, later) -> later);
  }

  public ClusterStatus lastStatus() {
    return statuses.isEmpty() ? ClusterStatus.NONE : statuses.getLast().status();
  }

  public ClusterSample last() {
    return samples.isEmpty() ? ClusterSample.NONE : samples.getLast();
  }

  /** Returns the minimum number of available nodes since the cluster first reached its size. */
  public int minAvailable() {
    return samples.stream()
        .dropWhile(level -> level.desired() == 0 || level.available() < level.desired())
        .takeWhile(level -> level.desired() > 0)
        .mapToInt(ClusterSample::available)
        .min()
        .orElse(0);
  }

  /**
   * Returns the part of this timeline from {@code begin} to {@code end}, with times relative to
   * {@code begin}. Attempts and statuses after {@code end} are kept.
   */
  ClusterTimeline within(Duration begin, Duration end) {
    return new ClusterTimeline(
        pods.stream()
            .map(podTimeline -> within(podTimeline, begin, end))
            .filter(podTimeline -> !podTimeline.intervals().isEmpty())
            .toList(),
        samples.stream()
            .filter(level -> level.at().compareTo(begin) >= 0 && level.at().compareTo(end) <= 0)
            .map(level -> level.since(begin))
            .toList(),
        attempts.stream()
            .filter(attempt -> attempt.at().compareTo(begin) >= 0)
            .map(attempt -> attempt.since(begin))
            .toList(),
        statuses.stream()
            .filter(sample -> sample.at().compareTo(begin) >= 0)
            .map(sample -> new StatusSample(sample.at().minus(begin), sample.status()))
            .toList());
  }

  private static PodTimeline within(PodTimeline podTimeline, Duration begin, Duration end) {
    return new PodTimeline(
        podTimeline.pod(),
        podTimeline.intervals().stream()
            .filter(stay -> stay.touches(begin, end))
            .map(stay -> stay.within(begin, end))
            .toList());
  }
}
