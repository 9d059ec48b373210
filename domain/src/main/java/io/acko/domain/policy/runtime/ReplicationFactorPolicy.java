package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.capacity.Assessment;
import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.DeferredFactors;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.EphemeralStorage;
import io.acko.domain.disruption.facts.OrphanNodes;
import io.acko.domain.disruption.facts.ReplacementLoss;
import io.acko.domain.disruption.facts.StalledMigrations;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.failure.Obstacle;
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
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sets a changed replication factor on all running Aerospike nodes before any pod starts with it.
 *
 * <p>If the nodes have different factors, the cluster admits no new members and stops migrating
 * until one node leaves (server 8.1.2). Even a scale-up from one node to two can cause that. No
 * ConfigMap or StatefulSet therefore changes until every running node reports the new factor,
 * regardless of {@code enableDynamicConfigUpdate}.
 *
 * <p>The operator then sends {@code recluster}, and the change has ended when the nodes use the new
 * factor.
 *
 * <p>A server can still start with the old factor, because its pod's copy of the ConfigMap can be
 * late. That server cannot join, and its pod is recreated as soon as the members and the ConfigMaps
 * have the new factor.
 */
public final class ReplicationFactorPolicy implements ReconcilePolicy {
  private static final Duration SOON = Duration.ofSeconds(5);

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    if (!areFactorsKnown(context)) {
      return new PolicyResult.InSync();
    }
    ReplicationFactorComparison servers = compare(context);
    List<Obstacle> unknown = servers.unknown();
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

  /**
   * Ends the stall that a server with an old factor causes. Client writes can fail during that
   * stall, so this repair runs even while a newer spec waits.
   *
   * <p>While a safety check fails, the result is not a wait, because a wait would block the changes
   * that can make the check pass. {@link #evaluate} reports the check.
   */
  public static PolicyResult repairOutdatedOrphan(ReconcileContext context) {
    if (!areFactorsKnown(context)) {
      return new PolicyResult.InSync();
    }
    ReplicationFactorComparison servers = compare(context);
    List<ObservedPod> orphans = servers.outdatedOrphans();
    if (orphans.isEmpty() || !servers.isSetOnMembersAndConfigMaps()) {
      return new PolicyResult.InSync();
    }
    ObservedPod orphan = orphans.getFirst();
    return mustKeepRunning(context, orphan) || context.isSafe(replacement(orphan))
        ? repairOrphan(context, servers, orphan)
        : new PolicyResult.InSync();
  }

  /**
   * Reports a wait until the nodes use the desired factors, so that the phase is not {@code
   * Completed} before that.
   */
  public static PolicyResult awaitEffect(ReconcileContext context) {
    if (!areFactorsKnown(context)) {
      return new PolicyResult.InSync();
    }
    ReplicationFactorComparison servers = compare(context);
    Optional<String> notInEffect = servers.notInEffect();
    if (notInEffect.isEmpty()) {
      return awaitPods(context);
    }
    Obstacle cause =
        servers
            .obstacleToRecluster()
            .map(obstacle -> obstacle.after("which has to wait: "))
            .orElse(Obstacle.of("which the operator is requesting"));
    return PolicyResult.waitFor(
        Reason.REPLICATION_FACTOR_CHANGES,
        cause.after(notInEffect.get() + ". The new factor takes effect with a rebalance, "),
        SOON);
  }

  /** The template may set the replication factor, so the factor is unknown without the template. */
  private static boolean areFactorsKnown(ReconcileContext context) {
    return !(context.resource().template() instanceof TemplateResolution.Unavailable);
  }

  private static ReplicationFactorComparison compare(ReconcileContext context) {
    return new ReplicationFactorComparison(context, DeferredFactors.inEffect(context.safety()));
  }

  /** Names the pods for which a change to a lower factor waits, except during a scale-down. */
  private static PolicyResult awaitPods(ReconcileContext context) {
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

  private static PolicyResult waiting(List<Obstacle> unknown) {
    return PolicyResult.waitFor(
        Reason.REPLICATION_FACTOR_UNKNOWN,
        Obstacle.joined(unknown.stream().limit(3).toList())
            .after(
                "No pod is started until every running Aerospike node has the new replication factor: "),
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
              .map(
                  breach ->
                      notApplied(
                          Reason.INSUFFICIENT_CAPACITY,
                          Obstacle.of(replicas.describe(breach))
                              .withAction(
                                  replicas.advice(context.observed().schedulingRoom())
                                      + ", or revert the change")));
    };
  }

  private static PolicyResult notApplied(Reason reason, String why) {
    return notApplied(reason, Obstacle.of(why));
  }

  private static PolicyResult notApplied(Reason reason, Obstacle obstacle) {
    return PolicyResult.waitFor(reason, obstacle.after("The spec is not applied: "), SOON);
  }

  /**
   * Sends the new factors. No later policy writes in this reconcile, because only the next read
   * shows whether the commands took effect.
   *
   * <p>If these commands give an orphan the same factor as all other nodes, one node also has to
   * rejoin. Equal factors alone do not end the stall, and the orphan would no longer be recognized.
   */
  private static PolicyResult setFactors(
      ReconcileContext context,
      ReplicationFactorComparison servers,
      List<AerospikeEndpoint> others) {
    List<WriteStep> steps = new ArrayList<>();
    for (AerospikeEndpoint node : others) {
      steps.add(send(context, List.of(node), servers.commands(node.pod())));
    }
    boolean leavesOutdatedOrphan =
        servers.outdatedOrphans().stream()
            .flatMap(pod -> pod.node().stream())
            .anyMatch(node -> !others.contains(node));
    if (!servers.orphans().isEmpty() && !leavesOutdatedOrphan) {
      steps.add(rejoin(context));
    }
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
    // Two policies must not request different replacements, so an outdated orphan comes first here
    // too.
    Optional<ObservedPod> orphan =
        Stream.concat(servers.outdatedOrphans().stream(), servers.orphans().stream()).findFirst();
    Optional<PolicyResult> repair =
        resumeMigrations(context).or(() -> orphan.map(pod -> repairOrphan(context, servers, pod)));
    if (repair.isPresent()) {
      return repair.get();
    }
    if (servers.notInEffect().isEmpty() || servers.obstacleToRecluster().isPresent()) {
      return new PolicyResult.InSync();
    }
    return new PolicyResult.Apply(
        List.of(
            send(context, context.observed().servers(), List.of(new AdminCommand.Recluster()))));
  }

  /** Ends stalled migrations once they have lasted too long for an ordinary rebalance. */
  private static Optional<PolicyResult> resumeMigrations(ReconcileContext context) {
    Instant start = context.resource().status().milestones().stallStart().orElse(context.now());
    if (context.now().isBefore(start.plus(StalledMigrations.STALL_THRESHOLD))
        || !StalledMigrations.isStalled(context.observed())) {
      return Optional.empty();
    }
    return Optional.of(new PolicyResult.Apply(List.of(rejoin(context))));
  }

  /**
   * Makes one node leave and rejoin the cluster, which ends a stall and stops no server. The node
   * with the lowest ID is chosen, because this does not work with the principal node, which has the
   * highest ID. A node that only starts is not chosen, because the cluster does not count it yet.
   */
  private static WriteStep rejoin(ReconcileContext context) {
    ObservedCluster observed = context.observed();
    List<AerospikeEndpoint> nodes =
        observed.startedServers().stream()
            .filter(node -> observed.node(node.pod()).known().isPresent())
            .filter(
                node ->
                    observed.servers().contains(node) || OrphanNodes.isOrphan(observed, node.pod()))
            .toList();
    Function<AerospikeEndpoint, String> id =
        server -> observed.node(server.pod()).flatMap(AerospikeNodeInfo::nodeId).known().orElse("");
    AerospikeEndpoint lowest =
        Collections.min(nodes, Comparator.comparing(id.andThen(String::length)).thenComparing(id));
    return send(context, List.of(lowest), List.of(AdminCommand.resetHeartbeat()));
  }

  private static WriteStep send(
      ReconcileContext context, List<AerospikeEndpoint> nodes, List<AdminCommand> commands) {
    return new WriteStep.SendInfoCommands(context.names().self(), nodes, commands);
  }

  private static DisruptionRequest replacement(ObservedPod orphan) {
    return DisruptionRequest.repair(orphan.name(), RestartReason.CONFIG_CHANGED);
  }

  /**
   * Returns whether a new pod would lose the records on an emptyDir volume, or the last copy of any
   * record.
   */
  private static boolean mustKeepRunning(ReconcileContext context, ObservedPod orphan) {
    return !EphemeralStorage.volumesAtRisk(context.safety(), orphan.name()).isEmpty()
        || ReplacementLoss.of(context.safety(), orphan.name()).isPresent();
  }

  private static PolicyResult repairOrphan(
      ReconcileContext context, ReplicationFactorComparison servers, ObservedPod pod) {
    List<ObservedPod> outdated = servers.outdatedOrphans();
    if (outdated.contains(pod) && mustKeepRunning(context, pod)) {
      return setFactors(
          context, servers, outdated.stream().flatMap(one -> one.node().stream()).toList());
    }
    return DisruptionPlanner.plan(
        context,
        replacement(pod),
        "Replacement of " + pod.name(),
        List.of(
            WriteStep.Delete.of(
                pod, "it could not join the cluster because replication factors differed")));
  }
}
