package io.acko.domain.reconciliation;

import static io.acko.domain.reconciliation.PipelineStage.BlockedBy.FAILED_STEP;
import static io.acko.domain.reconciliation.PipelineStage.BlockedBy.INVALID_SPEC;
import static io.acko.domain.reconciliation.PipelineStage.BlockedBy.WAIT;
import static io.acko.domain.reconciliation.PipelineStage.Mode.ACTIVE;
import static io.acko.domain.reconciliation.PipelineStage.Mode.BREAKER_OPEN;
import static io.acko.domain.reconciliation.PipelineStage.Mode.DELETING;
import static io.acko.domain.reconciliation.PipelineStage.Mode.HIBERNATED;
import static io.acko.domain.reconciliation.PipelineStage.Mode.PAUSED;

import io.acko.domain.concern.address.AddressPolicy;
import io.acko.domain.concern.blocklist.BlockListPolicy;
import io.acko.domain.concern.claim.ClaimPolicy;
import io.acko.domain.concern.configuration.ConfigMapPolicy;
import io.acko.domain.concern.custody.CustodyPolicy;
import io.acko.domain.concern.deletion.DeletionPolicy;
import io.acko.domain.concern.deletion.DeletionProtectionPolicy;
import io.acko.domain.concern.departure.DeparturePolicy;
import io.acko.domain.concern.dynamicconfig.DynamicConfigPolicy;
import io.acko.domain.concern.eviction.EvictionPolicy;
import io.acko.domain.concern.growth.GrowthPolicy;
import io.acko.domain.concern.hibernation.HibernationPolicy;
import io.acko.domain.concern.isolation.IsolationPolicy;
import io.acko.domain.concern.monitoring.MonitoringPolicy;
import io.acko.domain.concern.network.NetworkPolicy;
import io.acko.domain.concern.operation.OperationPolicy;
import io.acko.domain.concern.preparation.PreparationPolicy;
import io.acko.domain.concern.readiness.ReadinessPolicy;
import io.acko.domain.concern.recollection.RecollectionPolicy;
import io.acko.domain.concern.replication.ReplicationPolicy;
import io.acko.domain.concern.restart.RestartPolicy;
import io.acko.domain.concern.revocation.RevocationPolicy;
import io.acko.domain.concern.scaling.ScalingPolicy;
import io.acko.domain.concern.template.TemplatePolicy;
import io.acko.domain.concern.validation.SpecValidationPolicy;
import io.acko.domain.concern.workload.WorkloadPolicy;
import java.util.List;
import java.util.Set;

/**
 * Lists every reconcile policy, grouped into stages in evaluation order.
 *
 * <p>Each stage declares the modes it runs in, then what blocks it. {@link PolicyResults} evaluates
 * the stages and merges their results into one plan.
 */
final class ReconcilePipeline {

  static final List<PipelineStage> STAGES =
      List.of(
          new PipelineStage(
              "Validation", Set.of(ACTIVE, HIBERNATED), Set.of(), new SpecValidationPolicy()),
          // Without the webhook, only the finalizer enforces deletion protection.
          new PipelineStage(
              "DeletionProtection",
              Set.of(ACTIVE, HIBERNATED, BREAKER_OPEN, PAUSED),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new DeletionProtectionPolicy()),
          new PipelineStage(
              "Finalizer",
              Set.of(ACTIVE, HIBERNATED, DELETING),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new DeletionPolicy()),
          // ConfigMaps and StatefulSets depend on the hibernation state in the status.
          new PipelineStage(
              "StatusRecovery",
              Set.of(ACTIVE, HIBERNATED),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new RecollectionPolicy()),
          // Later stages wait for pods to become ready, so they must not block this one.
          new PipelineStage(
              "PodStartup",
              Set.of(ACTIVE, BREAKER_OPEN, PAUSED),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new PreparationPolicy(),
              new ReadinessPolicy()),
          // The PDB must block evictions before the operator disrupts a pod itself.
          new PipelineStage(
              "PodDisruptionBudget",
              Set.of(ACTIVE, HIBERNATED),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new EvictionPolicy()),
          // A delayed write of a cancelled disruption must fail before another disruption starts.
          new PipelineStage(
              "Fencing",
              Set.of(ACTIVE),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new RevocationPolicy()),
          // Blocks a spec that is incomplete or would lose data. Any recreated pod would use it.
          new PipelineStage(
              "SpecGuards",
              Set.of(ACTIVE, HIBERNATED),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new TemplatePolicy(),
              new CustodyPolicy()),
          // Running nodes must have a new replication factor before any node starts with it.
          new PipelineStage(
              "ReplicationFactor",
              Set.of(ACTIVE),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new ReplicationPolicy()),
          new PipelineStage(
              "Resources",
              Set.of(ACTIVE, HIBERNATED),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new ConfigMapPolicy(),
              new NetworkPolicy(),
              // Before the StatefulSets, so that no pod starts without its NetworkPolicy.
              new IsolationPolicy(),
              // Before the StatefulSets, so that a rejected PVC resize changes no pod.
              new ClaimPolicy(),
              new WorkloadPolicy(),
              new MonitoringPolicy()),
          // A pod cannot start without its address, and an earlier wait can last indefinitely.
          new PipelineStage(
              "PodAddresses",
              Set.of(ACTIVE),
              Set.of(INVALID_SPEC, FAILED_STEP),
              new AddressPolicy()),
          new PipelineStage(
              "Rollout",
              Set.of(ACTIVE),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new DeparturePolicy(),
              // Before restarts, because a dynamic change can make a restart unnecessary.
              new DynamicConfigPolicy(),
              new RestartPolicy()),
          // After Rollout, which repairs pods that hibernation waits for. The rest can follow
          // resume.
          new PipelineStage(
              "Hibernation",
              Set.of(ACTIVE, HIBERNATED),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new HibernationPolicy()),
          new PipelineStage(
              "ScalingAndOperations",
              Set.of(ACTIVE),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new ScalingPolicy(),
              // A one-time operation must not delay a change of the spec.
              new OperationPolicy(),
              // Every restart also moves a pod off a blocked node, and this wait can be long.
              new BlockListPolicy(),
              new GrowthPolicy()));

  private ReconcilePipeline() {}
}
