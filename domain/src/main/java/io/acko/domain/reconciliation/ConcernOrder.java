package io.acko.domain.reconciliation;

import io.acko.domain.concern.Concern;
import io.acko.domain.concern.address.AddressPolicy;
import io.acko.domain.concern.blocklist.BlockListPolicy;
import io.acko.domain.concern.claim.ClaimPolicy;
import io.acko.domain.concern.configuration.ConfigurationPolicy;
import io.acko.domain.concern.custody.CustodyPolicy;
import io.acko.domain.concern.deletion.DeletionPolicy;
import io.acko.domain.concern.departure.DeparturePolicy;
import io.acko.domain.concern.dynamicconfig.DynamicConfigPolicy;
import io.acko.domain.concern.eviction.EvictionPolicy;
import io.acko.domain.concern.growth.GrowthPolicy;
import io.acko.domain.concern.hibernation.HibernationPolicy;
import io.acko.domain.concern.isolation.IsolationPolicy;
import io.acko.domain.concern.monitoring.MonitoringPolicy;
import io.acko.domain.concern.network.NetworkPolicy;
import io.acko.domain.concern.operation.OperationPolicy;
import io.acko.domain.concern.pause.PausePolicy;
import io.acko.domain.concern.preparation.PreparationPolicy;
import io.acko.domain.concern.readiness.ReadinessPolicy;
import io.acko.domain.concern.recollection.RecollectionPolicy;
import io.acko.domain.concern.replication.ReplicationPolicy;
import io.acko.domain.concern.restart.RestartPolicy;
import io.acko.domain.concern.revocation.RevocationPolicy;
import io.acko.domain.concern.scaling.ScalingPolicy;
import io.acko.domain.concern.template.TemplatePolicy;
import io.acko.domain.concern.workload.WorkloadPolicy;
import java.util.List;

/**
 * Every concern in the order in which it is served: the table of contents of the operator.
 *
 * <p>Growing comes before restarting, and restarting before shrinking: new pods are born as wanted
 * and awaited, and broken ones are mended before anything else may leave.
 */
public final class ConcernOrder {

  /** Served even while the breaker is open. */
  static final Concern DELETION = new DeletionPolicy();

  /** Asked before the breaker: a paused cluster is not tried. */
  static final Concern PAUSE = new PausePolicy();

  /**
   * Served even while the cluster is paused or the breaker open: a pod that Kubernetes makes anew
   * then is to come up as it would without the operator.
   */
  static final Concern PREPARATION = new PreparationPolicy();

  /**
   * Served while the cluster is paused or the breaker open too: it reports, and disrupts nobody.
   */
  static final Concern READINESS = new ReadinessPolicy();

  private static final Concern TEMPLATE = new TemplatePolicy();
  private static final Concern EVICTION = new EvictionPolicy();
  private static final Concern CUSTODY = new CustodyPolicy();
  private static final Concern CONFIGURATION = new ConfigurationPolicy();
  private static final Concern NETWORK = new NetworkPolicy();
  private static final Concern ISOLATION = new IsolationPolicy();
  private static final Concern CLAIM = new ClaimPolicy();
  private static final Concern WORKLOAD = new WorkloadPolicy();
  private static final Concern MONITORING = new MonitoringPolicy();
  private static final Concern RECOLLECTION = new RecollectionPolicy();
  private static final Concern HIBERNATION = new HibernationPolicy();

  /** Served only when the breaker permits. */
  static final List<Concern> PERMITTED =
      List.of(
          DELETION,
          // Before all that makes files or pods: both depend on who sleeps.
          RECOLLECTION,
          // Before all that may hold: a pod that waits for its volumes is what others wait for.
          PREPARATION,
          // Before all that may hold: whoever came back is not to wait for what others wait for.
          READINESS,
          TEMPLATE,
          // Before all that holds or disrupts: others are kept off before a pod is taken.
          EVICTION,
          // Before all that holds or disrupts: a late write is not to take a second pod.
          new RevocationPolicy(),
          // Before files and pods: whoever makes a pod anew, it starts with what they say.
          CUSTODY,
          // Before files and pods: what no server may start with before the running ones have it.
          new ReplicationPolicy(),
          CONFIGURATION,
          NETWORK,
          // Before pods: no server is to be open for a moment.
          ISOLATION,
          // Before sets and pods: what no storage class allows is to be refused before they change.
          CLAIM,
          WORKLOAD,
          // Before all that may hold: a pod that starts is to be waited for, not to wait.
          new AddressPolicy(),
          // Before all that may hold: what only watches is not to wait either.
          MONITORING,
          new DeparturePolicy(),
          // Before restarts: what servers take without one, and what they must have before one.
          new DynamicConfigPolicy(),
          new RestartPolicy(),
          // After repairs, which it may wait for, and before all that may as well be done on
          // waking.
          HIBERNATION,
          new ScalingPolicy(),
          // Last: what a person asks for once is to hold up nothing that the spec asks for.
          new OperationPolicy(),
          // After all that makes pods anew, which leaves listed nodes as well; where there is
          // nowhere to go it holds for long.
          new BlockListPolicy(),
          new GrowthPolicy());

  /**
   * Served instead while all pods sleep or are about to: what keeps objects as they are wanted, so
   * that pods wake as they are to be. Nothing that waits for a server may keep others awake.
   */
  static final List<Concern> ASLEEP =
      List.of(
          DELETION,
          RECOLLECTION,
          TEMPLATE,
          EVICTION,
          CUSTODY,
          CONFIGURATION,
          NETWORK,
          ISOLATION,
          CLAIM,
          WORKLOAD,
          MONITORING,
          HIBERNATION);

  private ConcernOrder() {}
}
