package io.acko.adapters.cli.output;

import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;

/**
 * The result of applying a spec to a simulated cluster.
 *
 * @param status the final status
 * @param complete whether the cluster reached the desired state
 */
public record SimulatedChange(List<Event> events, ClusterStatus status, boolean complete) {
  public SimulatedChange {
    events = List.copyOf(events);
  }

  /**
   * One timeline entry.
   *
   * @param at the simulated time since the spec was applied
   * @param byOperator whether the operator caused it, as opposed to Kubernetes or Aerospike
   */
  public record Event(Duration at, boolean byOperator, String text) {}
}
