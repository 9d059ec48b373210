package io.acko.domain.policy.resources;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.OrderedPodCreation;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RemovedMembers;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.Milestones;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Keeps the database running while the spec cannot be applied.
 *
 * <p>Normally the policies that apply the spec also undo the deletion of an object, or a manual
 * scale-down of a StatefulSet. Those policies do not run while the circuit breaker is open, the
 * spec is invalid or a change waits. This policy then restores what ran before, so that a mistake
 * in the spec and a deleted StatefulSet do not together cause an outage.
 *
 * <p>The policy builds the objects from the accepted spec, which is the last one that passed all
 * checks. If that spec is known not to work ({@link Milestones#acceptedSpecFails}), it uses the
 * applied spec, which is the last one that was rolled out completely. It never adds a pod that the
 * cluster did not have.
 */
public final class RepairPolicy {
  private static final Duration RECHECK = Duration.ofSeconds(10);

  /** A pod whose server container has not started after this time counts as unable to start. */
  private static final Duration LONGEST_START = Duration.ofMinutes(5);

  private RepairPolicy() {}

  /**
   * Restores the ConfigMaps, Services and network policy. A StatefulSet depends on these writes.
   */
  public static PolicyResult dependencies(ReconcileContext accepted) {
    if (!isRepairable(accepted)) {
      return new PolicyResult.InSync();
    }
    // Restore only objects that the applied spec had. An object that is new in the accepted spec
    // may never have existed, and its creation may be the write that keeps failing.
    List<ObjectRef> existedBefore =
        accepted.withAppliedSpec().stream()
            .flatMap(RepairPolicy::missingObjects)
            .map(WriteStep::target)
            .toList();
    ReconcileContext source = source(accepted);
    List<WriteStep> steps = new ArrayList<>(revertedConfigMaps(accepted));
    if (!existedBefore.isEmpty()) {
      missingObjects(source)
          .filter(step -> existedBefore.contains(step.target()))
          .forEach(steps::add);
    }
    return PolicyResult.of(steps);
  }

  /**
   * Restores the StatefulSets that were deleted or scaled down manually, or have a rejected value.
   */
  public static PolicyResult statefulSets(ReconcileContext accepted) {
    if (!isRepairable(accepted) || StatefulSetPolicy.mustNotAddPods(accepted)) {
      return new PolicyResult.InSync();
    }
    ReconcileContext source = source(accepted);
    List<WriteStep> steps = new ArrayList<>();
    for (RemovedMembers removed : RemovedMembers.of(source.observed())) {
      Optional<RackStatefulSet> set = source.topology().forRack(removed.rack());
      if (set.isPresent() && !reverts(accepted, removed)) {
        steps.add(
            set.get().scaleTo(set.get().retainedReplicas(), "its removed pods may hold records"));
        continue;
      }
      Rack rack = source.resource().rack(removed.rack());
      int replicas = ScaleUpCalculator.formerReplicas(accepted.observed(), rack);
      if (replicas > 0) {
        steps.addAll(source.apply(StatefulSetPolicy.statefulSet(source, rack, replicas)));
      }
    }
    for (RackStatefulSet set : withRejectedValue(accepted)) {
      steps.addAll(
          source.apply(
              StatefulSetPolicy.statefulSet(
                  source, source.resource().rack(set.id()), set.replicas())));
    }
    return PolicyResult.of(steps);
  }

  /**
   * Returns the racks that still have a value that the running servers have rejected. Their
   * StatefulSets and ConfigMaps return to the applied spec, because a pod that a drain recreates
   * would probably not start with that value.
   */
  private static List<RackStatefulSet> withRejectedValue(ReconcileContext accepted) {
    if (!hasFailed(accepted)
        || accepted
            .operatorState()
            .dynamicConfig()
            .filter(DynamicConfigRollout::isRolledBack)
            .isEmpty()) {
      return List.of();
    }
    ClusterResource source = source(accepted).resource();
    return accepted.topology().statefulSets().stream()
        .filter(
            set ->
                set.replicas() == set.retainedReplicas()
                    && source.spec().rack(set.id()).isPresent())
        .filter(set -> !set.hasTemplateOf(source) || !hasConfigMapOf(source, set.id(), accepted))
        .toList();
  }

  private static boolean hasConfigMapOf(
      ClusterResource source, int rack, ReconcileContext context) {
    String hash = ServerConfig.of(source.spec(), source.rack(rack)).hash(source.names());
    return context
        .owned(source.names().configMap(rack))
        .flatMap(configMap -> ConfigHash.sealedIn(configMap.body().map("data")))
        .equals(Optional.of(hash));
  }

  /**
   * Makes an untested or failed spec wait until the missing pods are restored from the previous
   * spec.
   */
  public static PolicyResult awaitRepair(ReconcileContext context) {
    if (!isRepairable(context)) {
      return new PolicyResult.InSync();
    }
    if (hasFailed(context) && restoresAppliedSpec(context.withLastValidSpec())) {
      return PolicyResult.waitFor(
          Reason.RESTORING_PODS,
          "The last attempt to apply the spec has failed, so the missing pods start with the previous spec first",
          RECHECK);
    }
    return awaitsStatefulSet(context)
        ? PolicyResult.waitFor(
            Reason.RESTORING_PODS,
            Obstacle.of(
                "The spec is not applied yet: a StatefulSet was deleted, and is restored from the previous spec first",
                new LastResort(
                    "if the API server rejects the previous spec, set spec.lifecycle.preflight to false",
                    LastResort.SKIP_PREFLIGHT.cost())),
            RECHECK)
        : new PolicyResult.InSync();
  }

  /**
   * Returns whether a deleted StatefulSet must be restored before the current spec is applied. The
   * preflight and the data loss checks compare a new spec with the StatefulSet, so without a
   * StatefulSet the pods would start with an unchecked spec. A rack that the spec no longer lists
   * is restored too, because it may hold the only copy of a record.
   */
  private static boolean awaitsStatefulSet(ReconcileContext context) {
    // If the operator's repair keeps failing, the user can end the wait by disabling the preflight.
    boolean isOverridden =
        !context.resource().lifecycle().hasPreflight()
            && context.observed().status().problem(Reason.PROTECTION_DEGRADED).isPresent();
    if (isOverridden || context.resource().status().lastValidSpec().isEmpty()) {
      return false;
    }
    ObservedCluster accepted = context.observed().withLastValidSpec();
    return RemovedMembers.of(accepted).stream()
        .filter(RemovedMembers::deleted)
        .filter(
            removed ->
                !context.resource().isSpecAccepted()
                    || context.spec().rack(removed.rack()).isEmpty())
        .anyMatch(
            removed ->
                ScaleUpCalculator.formerReplicas(accepted, accepted.resource().rack(removed.rack()))
                    > 0);
  }

  /**
   * Returns whether pods are still being restored from the applied spec. If the failed spec were
   * written again meanwhile, they would all start with it.
   */
  private static boolean restoresAppliedSpec(ReconcileContext accepted) {
    ReconcileContext source = source(accepted);
    return RemovedMembers.of(source.observed()).stream().anyMatch(one -> reverts(accepted, one))
        || accepted.topology().statefulSets().stream()
            .filter(set -> set.hasTemplateOf(source.resource()))
            .anyMatch(set -> set.pods().stream().anyMatch(pod -> isStarting(accepted, set, pod)));
  }

  /**
   * Returns whether the pod is still expected to start. The operator does not wait for a pod that
   * cannot start, because the new spec may fix that pod.
   */
  private static boolean isStarting(ReconcileContext context, RackStatefulSet set, String name) {
    Optional<ObservedPod> pod = context.observed().pod(name);
    if (pod.isEmpty()) {
      // A pod that fails in another rack does not keep this StatefulSet from creating its pods.
      return !awaitsStuckPod(context, set, name)
          && new PendingPods(context.observed())
              .problems(context.now()).stream()
                  .filter(problem -> set.pods().contains(problem.subject()))
                  .noneMatch(Problem::needsPerson);
    }
    if (context.observed().isOnLostNode(pod.get())) {
      // No kubelet starts this pod, or finishes its termination.
      return false;
    }
    if (pod.get().terminating()) {
      // A terminating pod will be replaced.
      return true;
    }
    return !pod.get().isServerStarted()
        && pod.get().problem().isEmpty()
        && pod.get()
            .creationTime()
            .filter(created -> context.now().isAfter(created.plus(LONGEST_START)))
            .isEmpty();
  }

  /** With {@code OrderedReady}, a pod is not created while an earlier one stays unready. */
  private static boolean awaitsStuckPod(
      ReconcileContext context, RackStatefulSet set, String name) {
    return OrderedPodCreation.applies(context.observed())
        && set.pods().stream()
            .takeWhile(earlier -> !earlier.equals(name))
            .flatMap(earlier -> context.observed().pod(earlier).stream())
            .filter(pod -> !pod.ready())
            .flatMap(pod -> pod.readiness().notReadySince().stream())
            .anyMatch(since -> context.now().isAfter(since.plus(LONGEST_START)));
  }

  /**
   * Returns whether this policy may restore anything. That requires an accepted spec and a cluster
   * that has formed before. A hibernated cluster has no pods to restore, and its resume is left to
   * the policies that apply the spec.
   */
  private static boolean isRepairable(ReconcileContext accepted) {
    return !accepted.specUnverified()
        && accepted.hasEverFormed()
        && !accepted.resource().hasStoppedForHibernation()
        && !accepted.isHibernating();
  }

  private static boolean hasFailed(ReconcileContext accepted) {
    return accepted.observed().status().milestones().acceptedSpecFails();
  }

  /** Returns whether the rack must get the template and configuration of the applied spec. */
  private static boolean reverts(ReconcileContext accepted, RemovedMembers removed) {
    return hasFailed(accepted) && source(accepted).spec().rack(removed.rack()).isPresent();
  }

  /**
   * Returns the context from which objects are restored. It has the accepted spec, unless that spec
   * is known to fail and an applied spec exists.
   */
  private static ReconcileContext source(ReconcileContext accepted) {
    return hasFailed(accepted) ? accepted.withAppliedSpec().orElse(accepted) : accepted;
  }

  private static List<WriteStep> revertedConfigMaps(ReconcileContext accepted) {
    ReconcileContext source = source(accepted);
    Stream<Integer> restored =
        RemovedMembers.of(source.observed()).stream()
            .filter(removed -> reverts(accepted, removed))
            .map(RemovedMembers::rack);
    List<ObjectRef> configMaps =
        Stream.concat(restored, withRejectedValue(accepted).stream().map(RackStatefulSet::id))
            .map(source.names()::configMap)
            .toList();
    return configMaps.isEmpty()
        ? List.of()
        : ConfigMapSteps.of(source, presentFactors(source)).stream()
            .filter(step -> configMaps.contains(step.target()))
            .toList();
  }

  /**
   * Returns the replication factors that the ConfigMaps have now, which a revert must keep. The
   * running nodes already use these factors, so a node that started with the previous ones could
   * not join them.
   */
  private static SortedMap<String, Integer> presentFactors(ReconcileContext source) {
    TreeMap<String, Integer> factors = new TreeMap<>();
    for (Rack rack : source.spec().racks()) {
      source
          .owned(source.names().configMap(rack.id()))
          .map(source::replicationFactorsIn)
          .ifPresent(file -> file.byNamespace().forEach(factors::putIfAbsent));
    }
    factors.keySet().retainAll(ReplicationFactors.of(source.spec()).namespaces());
    return factors;
  }

  /** Returns the steps that create the objects that the spec asks for and that do not exist. */
  private static Stream<WriteStep> missingObjects(ReconcileContext context) {
    return Stream.of(
            ConfigMapSteps.of(context),
            ServiceSteps.of(context),
            NetworkIsolationPolicy.steps(context))
        .flatMap(List::stream)
        .filter(step -> context.observed().object(step.target()).isEmpty());
  }
}
