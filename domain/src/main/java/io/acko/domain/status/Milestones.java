package io.acko.domain.status;

import java.time.Instant;
import java.util.Optional;

/**
 * Times and facts from the cluster's past that later reconciles need. They have their own status
 * fields, so that the operator does not have to derive them from the conditions.
 *
 * @param readinessChange when the cluster last became ready or unready
 * @param restartStart when the rolling restart began with its first pod. The time is kept until the
 *     cluster is stable after the last pod
 * @param stallStart since when migrations have been stalled: the serving Aerospike nodes are
 *     connected, but none allows migrations. The time is reset whenever an attempt to end the stall
 *     is due
 * @param noLossSince when records were last lost, or else when this status was first written. If
 *     the value differs between two backups, records may have been lost in between
 * @param bootstrapEnded whether the initial restore of {@code spec.bootstrap} has ended; empty if
 *     the spec requests no bootstrap
 * @param hasMonitoringObjects whether a ServiceMonitor or PrometheusRule may exist. The operator
 *     does not watch these objects, so it must remember to read them, even if only to delete them
 * @param acceptedSpecFails whether the spec that is being rolled out is known not to work: it fails
 *     on a pod, or has not reached the StatefulSets. The value is true only while all serving pods
 *     still run the last fully applied spec. If a StatefulSet is then deleted or scaled down, the
 *     operator restores it from that applied spec
 */
public record Milestones(
    Optional<Instant> readinessChange,
    Optional<Instant> restartStart,
    Optional<Instant> stallStart,
    Optional<Instant> noLossSince,
    Optional<Boolean> bootstrapEnded,
    boolean hasMonitoringObjects,
    boolean acceptedSpecFails) {
  /** Nothing is recorded. */
  public static final Milestones NONE =
      new Milestones(
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          /* hasMonitoringObjects= */ false,
          /* acceptedSpecFails= */ false);

  /** Returns a copy that records a bootstrap that has not ended. */
  public Milestones withUnfinishedBootstrap() {
    return new Milestones(
        readinessChange,
        restartStart,
        stallStart,
        noLossSince,
        Optional.of(false),
        hasMonitoringObjects,
        acceptedSpecFails);
  }
}
