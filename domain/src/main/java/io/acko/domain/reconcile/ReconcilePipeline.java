package io.acko.domain.reconcile;

import static io.acko.domain.reconcile.Dependency.CONFIG_MAP;
import static io.acko.domain.reconcile.Dependency.FENCE;
import static io.acko.domain.reconcile.Dependency.FINALIZER;
import static io.acko.domain.reconcile.Dependency.NETWORK_CREATION;
import static io.acko.domain.reconcile.Dependency.PDB;
import static io.acko.domain.reconcile.Dependency.PVC_RESIZE;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.policy.lifecycle.BootstrapPolicy;
import io.acko.domain.policy.lifecycle.DeletionPolicy;
import io.acko.domain.policy.lifecycle.DeletionProtectionPolicy;
import io.acko.domain.policy.lifecycle.HibernationPolicy;
import io.acko.domain.policy.lifecycle.TemplateSnapshotPolicy;
import io.acko.domain.policy.preflight.AgentImageTrial;
import io.acko.domain.policy.preflight.PreflightCleanupPolicy;
import io.acko.domain.policy.preflight.PreflightPodPolicy;
import io.acko.domain.policy.preflight.PreflightResultPolicy;
import io.acko.domain.policy.resources.ConfigMapPolicy;
import io.acko.domain.policy.resources.MinClusterSizePolicy;
import io.acko.domain.policy.resources.MonitoringPolicy;
import io.acko.domain.policy.resources.NetworkIsolationPolicy;
import io.acko.domain.policy.resources.PodDependenciesPolicy;
import io.acko.domain.policy.resources.PodMetadataPolicy;
import io.acko.domain.policy.resources.PvcPolicy;
import io.acko.domain.policy.resources.RepairPolicy;
import io.acko.domain.policy.resources.ServicePolicy;
import io.acko.domain.policy.resources.StatefulSetPolicy;
import io.acko.domain.policy.resources.UnusedStorageSteps;
import io.acko.domain.policy.resources.VolumeCapacityPolicy;
import io.acko.domain.policy.rollout.LostPodPolicy;
import io.acko.domain.policy.rollout.NodeBlockListPolicy;
import io.acko.domain.policy.rollout.OnDemandRestartPolicy;
import io.acko.domain.policy.rollout.ResizePolicy;
import io.acko.domain.policy.rollout.RollingRestartPolicy;
import io.acko.domain.policy.rollout.ScaleDownPolicy;
import io.acko.domain.policy.rollout.ScaleDownVerificationPolicy;
import io.acko.domain.policy.rollout.ScaleUpWaitPolicy;
import io.acko.domain.policy.rollout.StalePvcPolicy;
import io.acko.domain.policy.rollout.SurplusPodPolicy;
import io.acko.domain.policy.runtime.DynamicConfigPolicy;
import io.acko.domain.policy.runtime.EvictionCutoffPolicy;
import io.acko.domain.policy.runtime.InheritedSettingsPolicy;
import io.acko.domain.policy.runtime.MigrationSpeedPolicy;
import io.acko.domain.policy.runtime.NamespaceDefaultsPolicy;
import io.acko.domain.policy.runtime.RemovedNamespacePolicy;
import io.acko.domain.policy.runtime.ReplicationFactorPolicy;
import io.acko.domain.policy.runtime.RestartedServerPolicy;
import io.acko.domain.policy.runtime.TruncationPolicy;
import io.acko.domain.policy.safety.CapacityGuardPolicy;
import io.acko.domain.policy.safety.DataLossGuardPolicy;
import io.acko.domain.policy.safety.LateWriteFencingPolicy;
import io.acko.domain.policy.safety.MigrationHoldPolicy;
import io.acko.domain.policy.safety.PdbPolicy;
import io.acko.domain.policy.safety.SpecValidationPolicy;
import io.acko.domain.policy.startup.AccessAddressPolicy;
import io.acko.domain.policy.startup.CopiedPodPolicy;
import io.acko.domain.policy.startup.ReadinessGatePolicy;
import io.acko.domain.policy.startup.RefillPolicy;
import io.acko.domain.policy.startup.ServerRejectionPolicy;
import io.acko.domain.policy.startup.VolumeInitPolicy;
import java.util.List;
import java.util.stream.Stream;

/** Lists what a reconcile does in each mode, in order. {@link PlanBuilder} merges the results. */
final class ReconcilePipeline {
  /**
   * The kinds of write that must have succeeded before a pod is removed, or a running node is
   * reconfigured.
   */
  private static final Dependency[] ALL_WRITES = Dependency.values();

  private static final ReconcilePolicy VALIDATION = new SpecValidationPolicy();
  private static final ReconcilePolicy DELETION_PROTECTION = new DeletionProtectionPolicy();
  private static final ReconcilePolicy DELETION = new DeletionPolicy();
  private static final ReconcilePolicy DISRUPTION_BUDGET = new PdbPolicy();
  private static final ReconcilePolicy VOLUME_CAPACITY = new VolumeCapacityPolicy();
  private static final ReconcilePolicy HIBERNATION = new HibernationPolicy();
  private static final ReconcilePolicy TRUNCATIONS = new TruncationPolicy();
  private static final List<ReconcilePolicy> SPEC_GUARDS =
      List.of(
          new TemplateSnapshotPolicy(),
          new DataLossGuardPolicy(),
          new CapacityGuardPolicy(),
          RepairPolicy::awaitRepair);
  private static final List<ReconcilePolicy> PREFLIGHT =
      List.of(new PreflightPodPolicy(), new PreflightResultPolicy());

  /** The mode of a cluster. If several apply, the last one in this list wins. */
  enum Mode {
    /**
     * The operator applies the spec. If the spec is invalid, the operator only protects and repairs
     * the running cluster.
     */
    ACTIVE,
    /** All pods are stopped or are being stopped, so no policy may wait for an Aerospike node. */
    HIBERNATED,
    /**
     * The operator only protects and repairs what runs, and does not apply the spec. This mode
     * applies in three cases:
     *
     * <ul>
     *   <li>The circuit breaker is open.
     *   <li>A dry run was rejected.
     *   <li>The breaker is backing off, and the operator does not know which writes failed.
     * </ul>
     */
    BLOCKED,
    /** The spec is paused, or deletion protection holds up a deletion. Nothing is repaired. */
    SUSPENDED,
    /** The resource has a deletion timestamp, and its deletion proceeds. */
    DELETING
  }

  private ReconcilePipeline() {}

  static PlanBuilder evaluate(Mode mode, PlanBuilder plan) {
    plan.add(new PreflightCleanupPolicy());
    switch (mode) {
      case ACTIVE -> {
        validate(plan);
        // Its request comes first, because it would overwrite a request for a hold.
        plan.addProtective(new MigrationSpeedPolicy());
        protect(plan);
        plan.addProtective(TRUNCATIONS);
        // Later policies wait for migrations, which may be unable to end without this policy.
        plan.addProtective(new RemovedNamespacePolicy());
        // This runs before every policy that can wait for the lost pod.
        replaceLostPod(plan);
        // An orphan stalls the cluster, so the checks of a newer spec must not delay its repair.
        plan.addAccepted(ReplicationFactorPolicy::repairOutdatedOrphan, FINALIZER, PDB, FENCE);
        prepare(plan);
        converge(plan);
        if (plan.holdsUpStatefulSets()) {
          repair(plan);
        }
        publishMinimum(plan);
        // The next phase waits for pods, which may need the image that this policy tests.
        plan.addIndependent(AgentImageTrial::createPod, FINALIZER, NETWORK_CREATION);
        disrupt(plan);
      }
      case HIBERNATED -> {
        validate(plan);
        plan.addProtective(DISRUPTION_BUDGET);
        SPEC_GUARDS.forEach(plan::add);
        expandVolumes(plan);
        converge(plan);
        plan.add(HIBERNATION, ALL_WRITES);
      }
      case BLOCKED -> {
        plan.add(DELETION_PROTECTION);
        protect(plan);
        plan.addProtective(TRUNCATIONS);
        replaceLostPod(plan);
        repair(plan);
        publishMinimum(plan);
      }
      case SUSPENDED -> {
        plan.add(DELETION_PROTECTION);
        protect(plan);
        publishMinimum(plan);
      }
      case DELETING -> plan.add(DELETION);
    }
    return plan;
  }

  /** Validates the spec, and adds the finalizers and the state that the later phases rely on. */
  private static void validate(PlanBuilder plan) {
    plan.add(VALIDATION);
    // Without the webhook, only the finalizer enforces deletion protection.
    plan.add(DELETION_PROTECTION);
    plan.add(DELETION);
  }

  /** Lets pods start and keeps drains safe. Nothing blocks this phase (ADR 0060). */
  private static void protect(PlanBuilder plan) {
    plan.addProtective(MinClusterSizePolicy::servers);
    plan.addProtective(new RestartedServerPolicy());
    plan.addProtective(new InheritedSettingsPolicy());
    plan.addProtective(new NamespaceDefaultsPolicy());
    plan.addProtective(new CopiedPodPolicy());
    plan.addProtective(new VolumeInitPolicy());
    plan.addProtective(new RefillPolicy());
    plan.addProtective(new ReadinessGatePolicy());
    plan.addProtective(new PodDependenciesPolicy());
    plan.addProtective(new AccessAddressPolicy());
    plan.addProtective(NetworkIsolationPolicy::admitOperator);
    plan.addProtective(new MigrationHoldPolicy());
    plan.addProtective(DISRUPTION_BUDGET);
    // A delayed write of a cancelled disruption must fail before another disruption starts.
    plan.addProtective(new LateWriteFencingPolicy());
  }

  private static void replaceLostPod(PlanBuilder plan) {
    plan.addAccepted(new LostPodPolicy(), FINALIZER, PDB, FENCE);
  }

  /**
   * Restores deleted objects from an earlier spec. Normally {@link #converge} recreates them, but
   * it cannot do so while the current spec is not being applied.
   */
  private static void repair(PlanBuilder plan) {
    if (!plan.removesPod()) {
      plan.addProtective(RepairPolicy::dependencies);
      plan.addProtective(RepairPolicy::statefulSets, CONFIG_MAP, NETWORK_CREATION);
    }
  }

  /**
   * Writes min-cluster-size to the ConfigMaps. That is unnecessary if an earlier policy writes a
   * whole ConfigMap. In both cases, the pods whose servers wait for the value get it at once.
   */
  private static void publishMinimum(PlanBuilder plan) {
    if (!plan.removesPod() && !plan.writesConfigMap()) {
      plan.addProtective(MinClusterSizePolicy::configMaps);
    }
    if (!plan.removesPod() && plan.writesConfigMap()) {
      plan.addProtective(MinClusterSizePolicy::refreshWaitingPods, CONFIG_MAP);
    }
  }

  /**
   * Runs the checks and changes that must precede the ConfigMaps and StatefulSets. Once those are
   * written, any recreated pod uses the new spec.
   */
  private static void prepare(PlanBuilder plan) {
    plan.add(DynamicConfigPolicy::requireAllServers);
    SPEC_GUARDS.forEach(plan::add);
    PREFLIGHT.forEach(plan::add);
    plan.add(UnusedStorageSteps::replace, FINALIZER);
    // A pod that cannot join would block a new replication factor and every disruption.
    plan.add(new SurplusPodPolicy(), FINALIZER, PDB, FENCE);
    expandVolumes(plan);
    // Running nodes must have a new replication factor before any node starts with it.
    plan.add(new ReplicationFactorPolicy(), PDB, FENCE);
    plan.add(new EvictionCutoffPolicy());
  }

  private static void expandVolumes(PlanBuilder plan) {
    plan.addIndependent(PvcPolicy::expand);
    plan.add(VOLUME_CAPACITY);
  }

  /** Writes the Kubernetes objects. This stops no pod. */
  private static void converge(PlanBuilder plan) {
    plan.addIndependent(new ConfigMapPolicy());
    plan.addIndependent(new ServicePolicy());
    plan.addIndependent(new NetworkIsolationPolicy());
    plan.addIndependent(new PvcPolicy());

    // No pod may start without its configuration and network policy, and a rejected PVC resize
    // must change no pod.
    plan.addIndependent(
        new StatefulSetPolicy(), FINALIZER, CONFIG_MAP, NETWORK_CREATION, PVC_RESIZE);
    plan.addIndependent(new PodMetadataPolicy());
    plan.add(new BootstrapPolicy());
    plan.addMonitoring(new MonitoringPolicy());
  }

  /**
   * Reconfigures, restarts or removes running nodes. If several policies need to stop a pod, the
   * first one goes ahead.
   */
  private static void disrupt(PlanBuilder plan) {
    // This runs after the StatefulSets are written, so that other edits are still applied while the
    // server rejects its configuration.
    plan.add(new ServerRejectionPolicy());
    // This precedes every wait for the servers, because more memory can be what they need.
    plan.add(new ResizePolicy(), ALL_WRITES);
    plan.add(new ScaleDownVerificationPolicy(), ALL_WRITES);
    // This runs before restarts, because a dynamic change can make a restart unnecessary.
    plan.add(new DynamicConfigPolicy(), ALL_WRITES);
    plan.add(ScaleUpWaitPolicy::awaitFlush);
    plan.add(new RollingRestartPolicy(), ALL_WRITES);
    // This follows RollingRestartPolicy, because a resume from hibernation may need that policy to
    // repair pods. A hibernation starts only when the other changes have finished.
    plan.add(HIBERNATION, ALL_WRITES);
    plan.add(new ScaleDownPolicy(), ALL_WRITES);
    // A one-time operation must not delay a change of the spec.
    plan.add(new OnDemandRestartPolicy(), ALL_WRITES);
    // This comes late because it can wait for a long time. Any earlier restart also moves its pod
    // off a blocked node.
    plan.add(new NodeBlockListPolicy(), ALL_WRITES);
    plan.add(new StalePvcPolicy(), ALL_WRITES);
    plan.add(ScaleUpWaitPolicy::awaitMigrations);
    plan.add(ReplicationFactorPolicy::awaitEffect, ALL_WRITES);
  }

  /** Returns whether the spec is valid and complete, loses no data and awaits no preflight. */
  static boolean acceptsSpec(ReconcileContext context) {
    List<ReconcilePolicy> preflight = context.isHibernating() ? List.of() : PREFLIGHT;
    return Stream.of(List.of(VALIDATION), SPEC_GUARDS, preflight, List.of(VOLUME_CAPACITY))
        .flatMap(List::stream)
        .map(policy -> policy.evaluate(context))
        .noneMatch(
            result -> result instanceof PolicyResult.Fail || result instanceof PolicyResult.Wait);
  }
}
