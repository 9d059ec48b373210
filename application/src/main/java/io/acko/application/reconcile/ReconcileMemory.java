package io.acko.application.reconcile;

import io.acko.domain.api.Provisional;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.FirstKeyReading;
import io.acko.domain.observation.MigrationReading;
import io.acko.domain.observation.ServiceState;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.policy.preflight.SchedulingRoomSurvey;
import io.acko.domain.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;

/**
 * The state that one reconcile of a cluster passes to the next. It is not persisted: a new process
 * lists all objects, and that list is newer than any earlier write.
 *
 * @param guard makes the next reconcile wait until the informer caches show the earlier writes
 * @param resource the cluster resource as it was when the backoff of its status writes began. It is
 *     kept to detect whether the user has edited the resource since then
 * @param usedTokens force-reconcile annotations that have already caused a retry, but could not be
 *     removed
 * @param spec the last observed spec, with the values that were derived from it
 * @param cache the validation result and the manifests of the last plan
 * @param retries the writes that are backing off
 * @param unsavedTrial the result of a trial (the single retry that an open circuit breaker allows),
 *     if it could not be written to the status
 * @param firstKeyReading since when all pods have reported the current Aerospike cluster key, which
 *     changes whenever a node joins or leaves
 * @param migrationReading since when the Aerospike nodes have reported the same migration counts
 * @param service the ways in which the Aerospike nodes refuse client requests or drop records. This
 *     is not a Kubernetes Service
 * @param survey whether more pods could be scheduled, and when that was last read
 */
@Provisional(only = {"EMPTY"})
public record ReconcileMemory(
    StaleCacheGuard guard,
    Optional<ClusterResource> resource,
    List<ForceRetryAnnotation> usedTokens,
    Optional<ClusterSpec> spec,
    ComputationCache cache,
    WriteRetries retries,
    Optional<UnsavedTrial> unsavedTrial,
    Optional<FirstKeyReading> firstKeyReading,
    Optional<MigrationReading> migrationReading,
    ServiceState service,
    SchedulingRoomSurvey survey) {
  /** The state before the first reconcile. */
  public static final ReconcileMemory EMPTY =
      new ReconcileMemory(
          StaleCacheGuard.NONE,
          Optional.empty(),
          List.of(),
          Optional.empty(),
          new ComputationCache(),
          WriteRetries.NONE,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          ServiceState.NONE,
          SchedulingRoomSurvey.NONE);

  public ReconcileMemory {
    usedTokens = List.copyOf(usedTokens);
  }
}
