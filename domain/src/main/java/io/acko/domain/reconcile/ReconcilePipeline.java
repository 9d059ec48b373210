package io.acko.domain.reconcile;

import static io.acko.domain.reconcile.Dependency.CONFIG_MAP;
import static io.acko.domain.reconcile.Dependency.FENCE;
import static io.acko.domain.reconcile.Dependency.FINALIZER;
import static io.acko.domain.reconcile.Dependency.NETWORK_CREATION;
import static io.acko.domain.reconcile.Dependency.PDB;
import static io.acko.domain.reconcile.Dependency.POD_SERVICE;
import static io.acko.domain.reconcile.Dependency.PVC_RESIZE;
import static io.acko.domain.reconcile.Dependency.STATEFUL_SET;
import static io.acko.domain.reconcile.PipelineStage.BlockedBy.INVALID_SPEC;
import static io.acko.domain.reconcile.PipelineStage.BlockedBy.WAIT;
import static io.acko.domain.reconcile.PipelineStage.Mode.ACTIVE;
import static io.acko.domain.reconcile.PipelineStage.Mode.BREAKER_OPEN;
import static io.acko.domain.reconcile.PipelineStage.Mode.DELETING;
import static io.acko.domain.reconcile.PipelineStage.Mode.HIBERNATED;
import static io.acko.domain.reconcile.PipelineStage.Mode.PAUSED;
import static io.acko.domain.reconcile.PipelineStage.Steps.INDEPENDENT;
import static io.acko.domain.reconcile.PipelineStage.Steps.MONITORING;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.lifecycle.BootstrapPolicy;
import io.acko.domain.policy.lifecycle.DeletionPolicy;
import io.acko.domain.policy.lifecycle.DeletionProtectionPolicy;
import io.acko.domain.policy.lifecycle.HibernationPolicy;
import io.acko.domain.policy.lifecycle.HibernationRecoveryPolicy;
import io.acko.domain.policy.lifecycle.TemplateSnapshotPolicy;
import io.acko.domain.policy.preflight.PreflightCleanupPolicy;
import io.acko.domain.policy.preflight.PreflightPodPolicy;
import io.acko.domain.policy.preflight.PreflightResultPolicy;
import io.acko.domain.policy.resources.ConfigMapPolicy;
import io.acko.domain.policy.resources.MonitoringPolicy;
import io.acko.domain.policy.resources.NetworkIsolationPolicy;
import io.acko.domain.policy.resources.PodDependenciesPolicy;
import io.acko.domain.policy.resources.PvcPolicy;
import io.acko.domain.policy.resources.ServicePolicy;
import io.acko.domain.policy.resources.StatefulSetPolicy;
import io.acko.domain.policy.rollout.LostPodPolicy;
import io.acko.domain.policy.rollout.NodeBlockListPolicy;
import io.acko.domain.policy.rollout.OnDemandRestartPolicy;
import io.acko.domain.policy.rollout.RollingRestartPolicy;
import io.acko.domain.policy.rollout.ScaleDownPolicy;
import io.acko.domain.policy.rollout.ScaleDownVerificationPolicy;
import io.acko.domain.policy.rollout.SingleNodeScaleDownPolicy;
import io.acko.domain.policy.rollout.StalePvcPolicy;
import io.acko.domain.policy.rollout.SurplusPodPolicy;
import io.acko.domain.policy.runtime.DynamicConfigPolicy;
import io.acko.domain.policy.runtime.ReplicationFactorPolicy;
import io.acko.domain.policy.safety.DataLossGuardPolicy;
import io.acko.domain.policy.safety.LateWriteFencingPolicy;
import io.acko.domain.policy.safety.PdbPolicy;
import io.acko.domain.policy.safety.SpecValidationPolicy;
import io.acko.domain.policy.startup.AccessAddressPolicy;
import io.acko.domain.policy.startup.ReadinessGatePolicy;
import io.acko.domain.policy.startup.RefillPolicy;
import io.acko.domain.policy.startup.ServerRejectionPolicy;
import io.acko.domain.policy.startup.VolumeInitPolicy;
import java.util.List;
import java.util.Set;

/**
 * Lists every reconcile policy, grouped into stages in evaluation order.
 *
 * <p>Each stage declares the modes it runs in, what blocks it and which writes it depends on.
 * {@link PipelineEvaluation} evaluates the stages and merges their results into one plan.
 */
final class ReconcilePipeline {

  /** What must be in place before a pod is removed, or a running node is reconfigured. */
  private static final Dependency[] BEFORE_DISRUPTION = {
    FINALIZER, PDB, FENCE, CONFIG_MAP, NETWORK_CREATION, POD_SERVICE, PVC_RESIZE, STATEFUL_SET
  };

  static final List<PipelineStage> STAGES =
      List.of(
          new PipelineStage(
              "Validation", Set.of(ACTIVE, HIBERNATED), Set.of(), new SpecValidationPolicy()),
          new PipelineStage(
              "PreflightCleanup",
              Set.of(ACTIVE, HIBERNATED, BREAKER_OPEN, PAUSED, DELETING),
              Set.of(),
              new PreflightCleanupPolicy()),
          // Without the webhook, only the finalizer enforces deletion protection.
          new PipelineStage(
              "DeletionProtection",
              Set.of(ACTIVE, HIBERNATED, BREAKER_OPEN, PAUSED),
              Set.of(INVALID_SPEC, WAIT),
              new DeletionProtectionPolicy()),
          new PipelineStage(
              "Finalizer",
              Set.of(ACTIVE, HIBERNATED, DELETING),
              Set.of(INVALID_SPEC, WAIT),
              new DeletionPolicy()),
          // ConfigMaps and StatefulSets depend on the hibernation state in the status.
          new PipelineStage(
              "StatusRecovery",
              Set.of(ACTIVE, HIBERNATED),
              Set.of(INVALID_SPEC, WAIT),
              new HibernationRecoveryPolicy()),
          // Later stages wait for pods to become ready, so they must not block this one.
          PipelineStage.protecting(
              "PodStartup",
              Set.of(ACTIVE, BREAKER_OPEN, PAUSED),
              new VolumeInitPolicy(),
              new RefillPolicy(),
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
          // Before every stage that can wait for the lost pod. The StatefulSet recreates it as it
          // is.
          new PipelineStage(
                  "LostPod", Set.of(ACTIVE), Set.of(INVALID_SPEC, WAIT), new LostPodPolicy())
              .dependingOn(FINALIZER, PDB, FENCE),
          // Blocks a spec that is incomplete or would lose data. Any recreated pod would use it.
          new PipelineStage(
              "SpecGuards",
              Set.of(ACTIVE, HIBERNATED),
              Set.of(INVALID_SPEC, WAIT),
              new TemplateSnapshotPolicy(),
              new DataLossGuardPolicy()),
          // Before anything changes on the running nodes or for a pod that is recreated.
          new PipelineStage(
              "Preflight",
              Set.of(ACTIVE),
              Set.of(INVALID_SPEC, WAIT),
              new PreflightPodPolicy(),
              new PreflightResultPolicy()),
          // A pod that cannot join would block a new replication factor and every disruption.
          new PipelineStage(
                  "SurplusPod", Set.of(ACTIVE), Set.of(INVALID_SPEC, WAIT), new SurplusPodPolicy())
              .dependingOn(FINALIZER, PDB, FENCE),
          // The remaining node must keep both replicas' records until the other one has left.
          new PipelineStage(
                  "SingleNodeScaleDown",
                  Set.of(ACTIVE),
                  Set.of(INVALID_SPEC, WAIT),
                  new SingleNodeScaleDownPolicy())
              .dependingOn(FINALIZER, PDB, FENCE),
          // Running nodes must have a new replication factor before any node starts with it.
          new PipelineStage(
                  "ReplicationFactor",
                  Set.of(ACTIVE),
                  Set.of(INVALID_SPEC, WAIT),
                  new ReplicationFactorPolicy())
              .dependingOn(PDB, FENCE),
          new PipelineStage(
                  "Resources",
                  Set.of(ACTIVE, HIBERNATED),
                  Set.of(INVALID_SPEC, WAIT),
                  new ConfigMapPolicy(),
                  new ServicePolicy(),
                  new NetworkIsolationPolicy(),
                  new PvcPolicy())
              .with(INDEPENDENT),
          // No pod may start without its configuration and network policy, and a rejected PVC
          // resize must change no pod.
          new PipelineStage(
                  "StatefulSets",
                  Set.of(ACTIVE, HIBERNATED),
                  Set.of(INVALID_SPEC, WAIT),
                  new StatefulSetPolicy())
              .dependingOn(FINALIZER, CONFIG_MAP, NETWORK_CREATION, PVC_RESIZE)
              .with(INDEPENDENT),
          new PipelineStage(
              "Bootstrap",
              Set.of(ACTIVE, HIBERNATED),
              Set.of(INVALID_SPEC, WAIT),
              new BootstrapPolicy()),
          new PipelineStage(
                  "Monitoring",
                  Set.of(ACTIVE, HIBERNATED),
                  Set.of(INVALID_SPEC, WAIT),
                  new MonitoringPolicy())
              .with(MONITORING),
          // After StatefulSets, so that a change that is not the correction is still applied.
          new PipelineStage(
              "ServerRejection",
              Set.of(ACTIVE),
              Set.of(INVALID_SPEC, WAIT),
              new ServerRejectionPolicy()),
          new PipelineStage(
                  "Rollout",
                  Set.of(ACTIVE),
                  Set.of(INVALID_SPEC, WAIT),
                  new ScaleDownVerificationPolicy(),
                  // Before restarts, because a dynamic change can make a restart unnecessary.
                  new DynamicConfigPolicy(),
                  new RollingRestartPolicy())
              .dependingOn(BEFORE_DISRUPTION),
          // After Rollout, which repairs pods that hibernation waits for. The rest can follow
          // resume.
          new PipelineStage(
                  "Hibernation",
                  Set.of(ACTIVE, HIBERNATED),
                  Set.of(INVALID_SPEC, WAIT),
                  new HibernationPolicy())
              .dependingOn(BEFORE_DISRUPTION),
          new PipelineStage(
                  "ScalingAndOperations",
                  Set.of(ACTIVE),
                  Set.of(INVALID_SPEC, WAIT),
                  new ScaleDownPolicy(),
                  // A one-time operation must not delay a change of the spec.
                  new OnDemandRestartPolicy(),
                  // Every restart also moves a pod off a blocked node, and this wait can be long.
                  new NodeBlockListPolicy(),
                  new StalePvcPolicy())
              .dependingOn(BEFORE_DISRUPTION));

  private static final Set<String> SPEC_CHECKS = Set.of("Validation", "SpecGuards", "Preflight");

  private ReconcilePipeline() {}

  /** Returns whether the spec is valid and complete, loses no data and awaits no preflight. */
  static boolean acceptsSpec(ReconcileContext context, PipelineStage.Mode mode) {
    return STAGES.stream()
        .filter(stage -> SPEC_CHECKS.contains(stage.name()) && stage.modes().contains(mode))
        .flatMap(stage -> stage.policies().stream())
        .map(policy -> policy.evaluate(context))
        .noneMatch(
            result -> result instanceof PolicyResult.Fail || result instanceof PolicyResult.Wait);
  }
}
