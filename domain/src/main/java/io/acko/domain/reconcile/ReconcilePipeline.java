package io.acko.domain.reconcile;

import static io.acko.domain.reconcile.PipelineStage.BlockedBy.FAILED_STEP;
import static io.acko.domain.reconcile.PipelineStage.BlockedBy.INVALID_SPEC;
import static io.acko.domain.reconcile.PipelineStage.BlockedBy.WAIT;
import static io.acko.domain.reconcile.PipelineStage.Mode.ACTIVE;
import static io.acko.domain.reconcile.PipelineStage.Mode.BREAKER_OPEN;
import static io.acko.domain.reconcile.PipelineStage.Mode.DELETING;
import static io.acko.domain.reconcile.PipelineStage.Mode.HIBERNATED;
import static io.acko.domain.reconcile.PipelineStage.Mode.PAUSED;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.lifecycle.DeletionPolicy;
import io.acko.domain.policy.lifecycle.DeletionProtectionPolicy;
import io.acko.domain.policy.lifecycle.HibernationPolicy;
import io.acko.domain.policy.lifecycle.HibernationRecoveryPolicy;
import io.acko.domain.policy.lifecycle.TemplateSnapshotPolicy;
import io.acko.domain.policy.resources.ConfigMapPolicy;
import io.acko.domain.policy.resources.MonitoringPolicy;
import io.acko.domain.policy.resources.NetworkIsolationPolicy;
import io.acko.domain.policy.resources.PodDependenciesPolicy;
import io.acko.domain.policy.resources.PvcPolicy;
import io.acko.domain.policy.resources.ServicePolicy;
import io.acko.domain.policy.resources.StatefulSetPolicy;
import io.acko.domain.policy.rollout.NodeBlockListPolicy;
import io.acko.domain.policy.rollout.OnDemandRestartPolicy;
import io.acko.domain.policy.rollout.RollingRestartPolicy;
import io.acko.domain.policy.rollout.ScaleDownPolicy;
import io.acko.domain.policy.rollout.ScaleDownVerificationPolicy;
import io.acko.domain.policy.rollout.StalePvcPolicy;
import io.acko.domain.policy.runtime.DynamicConfigPolicy;
import io.acko.domain.policy.runtime.ReplicationFactorPolicy;
import io.acko.domain.policy.safety.DataLossGuardPolicy;
import io.acko.domain.policy.safety.LateWriteFencingPolicy;
import io.acko.domain.policy.safety.PdbPolicy;
import io.acko.domain.policy.safety.SpecValidationPolicy;
import io.acko.domain.policy.startup.AccessAddressPolicy;
import io.acko.domain.policy.startup.ReadinessGatePolicy;
import io.acko.domain.policy.startup.VolumeInitPolicy;
import java.util.List;
import java.util.Set;

/**
 * Lists every reconcile policy, grouped into stages in evaluation order.
 *
 * <p>Each stage declares the modes it runs in, then what blocks it. {@link PipelineEvaluation}
 * evaluates the stages and merges their results into one plan.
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
              new HibernationRecoveryPolicy()),
          // Later stages wait for pods to become ready, so they must not block this one.
          PipelineStage.protecting(
              "PodStartup",
              Set.of(ACTIVE, BREAKER_OPEN, PAUSED),
              new VolumeInitPolicy(),
              new ReadinessGatePolicy(),
              new PodDependenciesPolicy(),
              new AccessAddressPolicy()),
          // The PDB must block evictions before the operator disrupts a pod itself.
          PipelineStage.protecting(
              "PodDisruptionBudget",
              Set.of(ACTIVE, HIBERNATED, BREAKER_OPEN, PAUSED),
              new PdbPolicy()),
          // A delayed write of a cancelled disruption must fail before another disruption starts.
          PipelineStage.protecting(
              "Fencing", Set.of(ACTIVE, BREAKER_OPEN, PAUSED), new LateWriteFencingPolicy()),
          // Blocks a spec that is incomplete or would lose data. Any recreated pod would use it.
          new PipelineStage(
              "SpecGuards",
              Set.of(ACTIVE, HIBERNATED),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new TemplateSnapshotPolicy(),
              new DataLossGuardPolicy()),
          // Running nodes must have a new replication factor before any node starts with it.
          new PipelineStage(
              "ReplicationFactor",
              Set.of(ACTIVE),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new ReplicationFactorPolicy()),
          new PipelineStage(
              "Resources",
              Set.of(ACTIVE, HIBERNATED),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new ConfigMapPolicy(),
              new ServicePolicy(),
              // Before the StatefulSets, so that no pod starts without its NetworkPolicy.
              new NetworkIsolationPolicy(),
              // Before the StatefulSets, so that a rejected PVC resize changes no pod.
              new PvcPolicy(),
              new StatefulSetPolicy(),
              new MonitoringPolicy()),
          new PipelineStage(
              "Rollout",
              Set.of(ACTIVE),
              Set.of(INVALID_SPEC, WAIT, FAILED_STEP),
              new ScaleDownVerificationPolicy(),
              // Before restarts, because a dynamic change can make a restart unnecessary.
              new DynamicConfigPolicy(),
              new RollingRestartPolicy()),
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
              new ScaleDownPolicy(),
              // A one-time operation must not delay a change of the spec.
              new OnDemandRestartPolicy(),
              // Every restart also moves a pod off a blocked node, and this wait can be long.
              new NodeBlockListPolicy(),
              new StalePvcPolicy()));

  private static final Set<String> SPEC_CHECKS = Set.of("Validation", "SpecGuards");

  private ReconcilePipeline() {}

  /** Returns whether the spec is valid, complete and loses no data. */
  static boolean acceptsSpec(ReconcileContext context) {
    return STAGES.stream()
        .filter(stage -> SPEC_CHECKS.contains(stage.name()))
        .flatMap(stage -> stage.policies().stream())
        .map(policy -> policy.evaluate(context))
        .noneMatch(
            result -> result instanceof PolicyResult.Fail || result instanceof PolicyResult.Wait);
  }
}
