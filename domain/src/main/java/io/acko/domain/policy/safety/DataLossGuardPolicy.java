package io.acko.domain.policy.safety;

import io.acko.domain.api.Provisional;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DepartingPods;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.InheritedPvcs;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.storage.RevertedStorage;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RemovedMembers;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Blocks a spec that would lose data in one of these ways:
 *
 * <ul>
 *   <li>It removes an Aerospike namespace that has records.
 *   <li>It moves the storage of a namespace that has only one replica.
 *   <li>It reverts an edit that added or enlarged data files, although a pod may already use them.
 *   <li>It creates a cluster again without a rack or the volumes that hold its records.
 * </ul>
 *
 * <p>The spec must be blocked before it reaches a ConfigMap. The safety checks of a restart are not
 * enough, because they cover only pods that the operator stops. Once the ConfigMap has changed, any
 * pod recreated by a drain or a user starts with the new configuration.
 */
@Provisional(only = {"new", "evaluate"})
public final class DataLossGuardPolicy implements ReconcilePolicy {
  private static final String DROPPED = "may hold data but was removed from the spec. Add it back";
  private static final String ONLY_REPLICA_MOVED =
      "has replication factor 1, and a pod that restarts with the new storage settings would not "
          + "find its records. Revert those settings until the cluster is Ready with two replicas";

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    if (context.resource().template() instanceof TemplateResolution.Unavailable) {
      return new PolicyResult.InSync();
    }
    return unlessOverridden(context, dropped(context), DROPPED)
        .or(() -> unlessOverridden(context, movedWithOneReplica(context), ONLY_REPLICA_MOVED))
        .or(() -> reverted(context))
        .or(() -> unusedPvcs(context))
        .orElseGet(PolicyResult.InSync::new);
  }

  /**
   * Blocks a recreated cluster that would serve without the records on some of its old PVCs.
   * Consent does not end this wait, because the PVCs would remain and look current to the next
   * cluster.
   */
  private static Optional<PolicyResult> unusedPvcs(ReconcileContext context) {
    List<Pvc> unused = InheritedPvcs.of(context.observed()).unused();
    if (unused.isEmpty()) {
      return Optional.empty();
    }
    String names =
        unused.stream().map(pvc -> pvc.object().ref().name()).collect(Collectors.joining(", "));
    String racks =
        unused.stream()
            .map(Pvc::rack)
            .distinct()
            .sorted()
            .map(id -> id == Rack.IMPLICIT.id() ? "rack 0 (no spec.rackConfig)" : "rack " + id)
            .collect(Collectors.joining(", "));
    String message =
        "The spec is not applied: no pod would use the PVCs %s, which may hold the only copy of some records"
            .formatted(names);
    Advice advice =
        Advice.of(
                "put %s back into the spec with the former storage settings, and remove racks only when the cluster is Ready"
                    .formatted(racks))
            .or(new LastResort("delete the PVCs " + names, LastResort.LOSES_ONLY_COPIES));
    Problem problem = new Problem(Reason.SPEC_WOULD_LOSE_DATA, "", message, advice);
    return Optional.of(new PolicyResult.Wait(new WaitReason(problem, Optional.empty())));
  }

  /**
   * Blocks the revert of added or enlarged data files. This also applies if the operator empties
   * each pod that it restarts, because a pod that a drain or a user recreates keeps its files.
   */
  private static Optional<PolicyResult> reverted(ReconcileContext context) {
    return RevertedStorage.find(context.observed(), DepartingPods.mayHoldOnlyCopy(context.safety()))
        .flatMap(
            one -> unlessOverridden(context, Stream.of(one.namespace()), one.problem()).stream())
        .findFirst();
  }

  private static Optional<PolicyResult> unlessOverridden(
      ReconcileContext context, Stream<String> namespaces, String why) {
    DataLossOverride consent = DataLossOverride.of(context.resource());
    return namespaces
        .filter(name -> !consent.covers(name, Loss.RECORDS))
        .findFirst()
        .map(
            name ->
                Obstacle.of(
                    "The spec is not applied: namespace %s %s".formatted(name, why),
                    consent.offer(List.of(name), Loss.RECORDS)))
        .map(obstacle -> PolicyResult.waitFor(Reason.SPEC_WOULD_LOSE_DATA, obstacle));
  }

  /** Returns the non-empty namespaces that are in a ConfigMap but not in the spec. */
  private static Stream<String> dropped(ReconcileContext context) {
    Set<String> desired = names(context.spec());
    return files(context)
        .flatMap(file -> file.namespaces().stream())
        .filter(name -> !desired.contains(name) && mayHaveRecords(context, name));
  }

  /**
   * Returns the namespaces and factors in the ConfigMap of each rack. A rack whose StatefulSet was
   * deleted is included, because its PVCs still have records.
   */
  private static Stream<ReplicationFactors> files(ReconcileContext context) {
    return Stream.concat(
            context.topology().statefulSets().stream().map(RackStatefulSet::id),
            RemovedMembers.of(context.observed()).stream().map(RemovedMembers::rack))
        .flatMap(
            rack ->
                context
                    .owned(context.names().configMap(rack))
                    .map(context::replicationFactorsIn)
                    .filter(file -> !file.namespaces().isEmpty())
                    .or(() -> lastValidFactors(context))
                    .stream());
  }

  /**
   * Returns the namespaces and factors of the last valid spec. They are used if a ConfigMap was
   * deleted, or edited so that it cannot be parsed.
   */
  private static Optional<ReplicationFactors> lastValidFactors(ReconcileContext context) {
    return context
        .resource()
        .status()
        .lastValidSpec()
        .map(context.spec()::version)
        .map(ReplicationFactors::of);
  }

  /**
   * Returns whether the namespace may have records. If the record count is unknown, a namespace
   * that is in the applied spec counts as non-empty.
   */
  private static boolean mayHaveRecords(ReconcileContext context, String name) {
    ObservedCluster observed = context.observed();
    List<Optional<Long>> counts =
        observed.servers().stream()
            .map(
                server ->
                    observed.node(server.pod()).flatMap(node -> node.masterObjects(name)).known())
            .toList();
    if (counts.stream().anyMatch(count -> count.orElse(0L) > 0)) {
      return true;
    }

    boolean unknown = counts.isEmpty() || counts.stream().anyMatch(Optional::isEmpty);
    if (!unknown) {
      return false;
    }
    Optional<ClusterSpec> applied = context.resource().appliedSpec();
    return applied.isPresent() && names(applied.get()).contains(name);
  }

  /**
   * Returns the namespaces with one replica whose records the storage change would lose. A
   * namespace that loses its records in any restart is omitted, because the change adds no risk for
   * it.
   */
  private static Stream<String> movedWithOneReplica(ReconcileContext context) {
    ClusterSpec spec = context.spec();
    Optional<ClusterSpec> applied = context.resource().appliedSpec();
    if (applied.isEmpty() || applied.get().equals(spec)) {
      return Stream.empty();
    }

    ClusterSpec before = applied.get();
    return names(before).stream()
        .filter(name -> hasOneReplica(before, name) || hasOneReplica(spec, name))
        .filter(name -> lostByChange(context, before).contains(name))
        .filter(name -> mayHaveRecords(context, name));
  }

  private static Set<String> lostByChange(ReconcileContext context, ClusterSpec before) {
    return NonPersistentNamespaces.compare(
            before, context.spec(), context.names(), DataLossGuardPolicy::addedLoss)
        .keySet();
  }

  private static Optional<String> addedLoss(NamespaceStorage old, NamespaceStorage now) {
    Optional<String> loss = old.lossOnChangeTo(now);
    if (loss.isEmpty() || old.lossOnRestart().isPresent()) {
      return Optional.empty();
    }
    return loss;
  }

  private static boolean hasOneReplica(ClusterSpec spec, String name) {
    return spec.size() == 1 || ReplicationFactors.of(spec).byNamespace().getOrDefault(name, 0) == 1;
  }

  private static Set<String> names(ClusterSpec spec) {
    return ReplicationFactors.of(spec).namespaces();
  }
}
