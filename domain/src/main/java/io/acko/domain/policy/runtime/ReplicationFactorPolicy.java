package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.capacity.Assessment;
import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.DeferredFactors;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.FormedCluster;
import io.acko.domain.disruption.facts.OrphanNodes;
import io.acko.domain.disruption.facts.StalledMigrations;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.policy.rollout.DisruptionPlanner;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sets a changed replication factor on all running Aerospike nodes before any pod starts with it.
 *
 * <p>If the nodes have different factors, the cluster admits no new members and stops migrating
 * until one node leaves (server 8.1.2). Even a scale-up from one node to two can cause that. No
 * ConfigMap or StatefulSet therefore changes until every running node reports the new factor,
 * regardless of {@code enableDynamicConfigUpdate}.
 *
 * <p>If a node failed to join while the factors differed, its pod is recreated once the factors are
 * equal.
 */
public final class ReplicationFactorPolicy implements ReconcilePolicy {
  private static final Duration SOON = Duration.ofSeconds(5);

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    // The template may set the replication factor, so no factor is applied while the template is
    // unavailable.
    if (context.resource().template() instanceof TemplateResolution.Unavailable) {
      return new PolicyResult.InSync();
    }
    ReplicationFactorComparison servers =
        new ReplicationFactorComparison(context, DeferredFactors.inEffect(context.safety()));
    List<String> unknown = servers.unknown();
    List<AerospikeEndpoint> others = servers.outdatedNodes();
    boolean changes = servers.configMapsDiffer();
    if (changes && !unknown.isEmpty()) {
      return waiting(unknown);
    }

    if (!others.isEmpty()) {
      // If the nodes have not formed one cluster, and one node already has at least the desired
      // factors, the capacity check is skipped. It would wait forever. The nodes report their usage
      // only in a cluster, and they cannot form one until their factors are equal.
      if (FormedCluster.allOf(context.observed()).isEmpty() && servers.addsNoReplicas()) {
        return setFactors(context, servers, others);
      }
      return lackOfRoom(context).orElseGet(() -> setFactors(context, servers, others));
    }
    return changes || !unknown.isEmpty() ? new PolicyResult.InSync() : recover(context, servers);
  }

  /** Names the pods for which a change to a lower factor waits, except during a scale-down. */
  public static PolicyResult awaitPods(ReconcileContext context) {
    if (DeferredFactors.of(context.safety()).isEmpty()
        || context.operatorState().journal().scaleDown().isPresent()) {
      return new PolicyResult.InSync();
    }
    List<String> pods = DeferredFactors.awaitedPods(context.safety());
    return pods.isEmpty()
        ? new PolicyResult.InSync()
        : PolicyResult.waitFor(
            Reason.AWAITING_STABLE_CLUSTER,
            "The replication factor is lowered once the cluster is stable again with "
                + String.join(", ", pods),
            SOON);
  }

  private static PolicyResult waiting(List<String> unknown) {
    return PolicyResult.waitFor(
        Reason.REPLICATION_FACTOR_UNKNOWN,
        "No pod is started until every running Aerospike node has the new replication"
            + " factor: "
            + String.join("; ", unknown.stream().limit(3).toList()),
        SOON);
  }

  /**
   * Returns a wait unless the new replicas are known to fit. Migrations ignore the stop-writes
   * limit, so they would fill a node and never finish.
   */
  private static Optional<PolicyResult> lackOfRoom(ReconcileContext context) {
    if (context.observed().servers().isEmpty()) {
      return Optional.empty();
    }
    return switch (CapacityFacts.of(context.safety()).map(CapacityFacts::ofReplicas)) {
      case Reading.Unknown<Assessment>(String why) ->
          Optional.of(notApplied(Reason.USAGE_UNKNOWN, why));
      case Reading.Known<Assessment>(Assessment replicas) ->
          replicas.breaches().stream()
              .findFirst()
              .map(breach -> notApplied(Reason.INSUFFICIENT_CAPACITY, replicas.explain(breach)));
    };
  }

  private static PolicyResult notApplied(Reason reason, String why) {
    return PolicyResult.waitFor(reason, "The spec is not applied: " + why, SOON);
  }

  /**
   * Sends the new factors. No later policy writes in this reconcile, because only the next read
   * shows whether the commands took effect.
   */
  private static PolicyResult setFactors(
      ReconcileContext context,
      ReplicationFactorComparison servers,
      List<AerospikeEndpoint> others) {
    List<WriteStep> steps =
        others.stream()
            .<WriteStep>map(
                node ->
                    new WriteStep.SendInfoCommands(
                        context.names().self(), List.of(node), servers.commands(node.pod())))
            .toList();
    Optional<PersistedOperatorState> same = Optional.of(context.withRecordedCancelled());
    return new PolicyResult.Apply(steps, same, same);
  }

  /**
   * Completes the change once all nodes and ConfigMaps have the desired factors. It takes the first
   * of these actions that is needed:
   *
   * <ol>
   *   <li>End stalled migrations.
   *   <li>Replace an orphan, which is a pod whose server could not join the cluster.
   *   <li>Send {@code recluster}, so that the new factors take effect.
   * </ol>
   */
  private static PolicyResult recover(
      ReconcileContext context, ReplicationFactorComparison servers) {
    Optional<ObservedPod> orphan =
        context.observed().pods().stream()
            .filter(pod -> pod.isServerStarted() && !pod.terminating())
            .filter(pod -> OrphanNodes.isOrphan(context.observed(), pod.name()))
            .findFirst();
    Optional<PolicyResult> repair =
        resumeMigrations(context).or(() -> orphan.map(pod -> replaceOrphan(context, pod)));
    if (repair.isPresent()) {
      return repair.get();
    }
    return servers.needsRecluster()
        ? new PolicyResult.Apply(
            List.of(
                new WriteStep.SendInfoCommands(
                    context.names().self(),
                    context.observed().servers(),
                    List.of(new AdminCommand.Recluster()))))
        : new PolicyResult.InSync();
  }

  /**
   * Ends stalled migrations by making one node leave and rejoin the cluster, which stops no server.
   * The node with the lowest ID is chosen, because this does not work with the principal node,
   * which has the highest ID.
   */
  private static Optional<PolicyResult> resumeMigrations(ReconcileContext context) {
    ObservedCluster observed = context.observed();
    Instant start = context.resource().status().milestones().stallStart().orElse(context.now());
    if (context.now().isBefore(start.plus(StalledMigrations.STALL_THRESHOLD))
        || !StalledMigrations.isStalled(observed)) {
      return Optional.empty();
    }
    Function<AerospikeEndpoint, String> id =
        server -> observed.node(server.pod()).flatMap(AerospikeNodeInfo::nodeId).known().orElse("");
    AerospikeEndpoint lowest =
        Collections.min(
            observed.servers(), Comparator.comparing(id.andThen(String::length)).thenComparing(id));
    return Optional.of(
        new PolicyResult.Apply(
            List.of(
                new WriteStep.SendInfoCommands(
                    context.names().self(),
                    List.of(lowest),
                    List.of(AdminCommand.resetHeartbeat())))));
  }

  private static PolicyResult replaceOrphan(ReconcileContext context, ObservedPod pod) {
    return DisruptionPlanner.plan(
        context,
        DisruptionRequest.repair(pod.name(), RestartReason.CONFIG_CHANGED),
        "Replacement of " + pod.name(),
        List.of(
            WriteStep.Delete.of(
                pod, "it could not join the cluster because replication factors differed")));
  }
}
