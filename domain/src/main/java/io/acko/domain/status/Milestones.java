package io.acko.domain.status;

import java.time.Instant;
import java.util.Optional;

/**
 * What later reconciles need to know about the cluster's past, so that none has to read a
 * condition.
 *
 * @param readinessChange when the cluster last became ready or unready
 * @param restartStart present from the first pod of a rolling restart until the cluster is stable
 *     after the last
 * @param stallStart since when no node has allowed migrations
 * @param noLossSince the last loss of records, or else when this status began. Backups compare it
 *     to find a loss between them
 * @param bootstrapEnded empty if the spec has no {@code bootstrap}
 * @param hasMonitoringObjects whether a ServiceMonitor or PrometheusRule may exist. They are not
 *     watched
 * @param acceptedSpecFails whether the last accepted spec has failed on a pod or has not reached
 *     the StatefulSets, while all serving pods run the applied spec. A deleted or scaled-down
 *     StatefulSet is then restored from the applied spec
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
          false,
          false);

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
