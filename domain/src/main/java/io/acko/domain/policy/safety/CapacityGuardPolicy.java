package io.acko.domain.policy.safety;

import io.acko.domain.api.Provisional;
import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.Usage;
import io.acko.domain.disruption.checks.CapacityChecks;
import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.storage.OversizedStorage;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Makes a spec wait if its storage sizes or limits leave too little room for the existing records.
 * The check runs before the ConfigMaps or the running nodes change, because any recreated pod would
 * start with the new values.
 */
@Provisional(only = {"new", "evaluate"})
public final class CapacityGuardPolicy implements ReconcilePolicy {
  private static final String NOT_APPLIED = "The spec is not applied: ";
  private static final Duration RECHECK = Duration.ofSeconds(10);

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    if (context.resource().isSpecAccepted()
        || context.resource().template() instanceof TemplateResolution.Unavailable) {
      return new PolicyResult.InSync();
    }
    Optional<Obstacle> oversized = newlyOversized(context);
    if (oversized.isPresent()) {
      return PolicyResult.waitFor(Reason.DATA_LIMIT_PREVENTS_START, oversized.get());
    }
    return switch (CapacityFacts.of(context.safety())) {
      case Reading.Known<CapacityFacts>(CapacityFacts facts) ->
          RoomReduction.beforeAccepting(context, inEffect(context))
              .orElseGet(() -> byForecast(context, facts));
      case Reading.Unknown<CapacityFacts>(String why) -> withoutUsage(context, why);
    };
  }

  /**
   * Describes the pods that can start now, but could not with the spec. Validation misses them if
   * their raw devices are larger than the spec says.
   */
  private static Optional<Obstacle> newlyOversized(ReconcileContext context) {
    OversizedStorage before = OversizedStorage.now(context.observed());
    return OversizedStorage.withSpec(context.observed())
        .among(context.topology().pods().stream().filter(pod -> !before.includes(pod)).toList())
        .obstacle(context.spec().size())
        .map(obstacle -> obstacle.after(NOT_APPLIED + "with it, ").withAction("revert the change"));
  }

  /**
   * Waits if the new limits would stop writes or evict records. The user can accept either outcome
   * with {@code acko.io/allow-data-loss}. A namespace that the user has listed as a cache may lose
   * records without this annotation, but still needs it for a limit that would stop writes.
   */
  private static PolicyResult byForecast(ReconcileContext context, CapacityFacts facts) {
    DataLossOverride consent = DataLossOverride.of(context.resource());
    for (Assessment rack : facts.ofLimits()) {
      List<Usage> breaches = rack.breaches().stream().filter(one -> !consent.covers(one)).toList();
      if (breaches.isEmpty()) {
        continue;
      }
      Usage breach = breaches.getFirst();
      if (CapacityChecks.awaitsTtlCount(context.safety(), breach)) {
        return PolicyResult.waitFor(
            Reason.USAGE_UNKNOWN, NOT_APPLIED + CapacityChecks.RECOUNTING, RECHECK);
      }
      // No consent lets the operator raise a replication factor whose replicas do not fit.
      boolean replicasFit = facts.ofReplicas().breaches(Limit.Outcome.STOPS_WRITES).isEmpty();
      return PolicyResult.waitFor(
          breach.evicts() ? Reason.SPEC_WOULD_LOSE_DATA : Reason.INSUFFICIENT_CAPACITY,
          new Obstacle(
              NOT_APPLIED + rack.describe(breach),
              Optional.of(
                  rack.advice(context.observed().schedulingRoom()) + ", or revert the change"),
              replicasFit ? consent.offer(breaches) : List.of()),
          RECHECK);
    }
    return new PolicyResult.InSync();
  }

  /**
   * Decides whether the spec must wait when the usage is unknown, for example because the operator
   * cannot reach the servers. An accepted spec is not checked again, so a spec that reduces room
   * waits until the servers report their usage.
   *
   * <p>Broken pods do not end that wait. An edit that only adds room never waits, so the user can
   * always apply a cure by itself.
   */
  private static PolicyResult withoutUsage(ReconcileContext context, String why) {
    List<Usage> tightened = tightenedLimits(context);
    DataLossOverride consent = DataLossOverride.of(context.resource());
    List<String> evicting =
        tightened.stream().filter(Usage::evicts).map(Usage::namespace).limit(1).toList();
    if (!evicting.isEmpty()) {
      return PolicyResult.waitFor(
          Reason.SPEC_WOULD_LOSE_DATA,
          Obstacle.of(
              NOT_APPLIED
                  + "namespace %s may evict records with the new size, threshold or replication factor. The operator cannot check this, because %s. Revert that edit until the cluster runs"
                      .formatted(evicting.getFirst(), why),
              consent.offer(evicting, Loss.EVICTED_RECORDS)));
    }
    if (tightened.isEmpty() || podsMayNeedSpec(context)) {
      return new PolicyResult.InSync();
    }
    Usage first = tightened.getFirst();
    return PolicyResult.waitFor(
        Reason.USAGE_UNKNOWN,
        new Obstacle(
            NOT_APPLIED
                + "it brings namespace %s closer to %s. The operator cannot check that the records fit, because %s"
                    .formatted(first.namespace(), first.limit().setting(), why),
            Optional.of(
                first.limit() == Limit.POD_MEMORY
                    ? "keep the earlier memory limit until the servers report their usage; if a pod fits on no Kubernetes node, lower only its request"
                    : "revert that edit until the servers report their usage; the rest of the spec is then applied"),
            consent.offer(tightened)),
        RECHECK);
  }

  /**
   * Returns whether waiting for the usage might never end, which is so in three cases. The spec
   * then waits only if it could evict records, which cannot be undone.
   *
   * <ul>
   *   <li>A hibernated cluster starts no pod while its spec waits.
   *   <li>Servers with different replication factors may form no cluster until the spec is applied.
   *   <li>The spec brings the storage below the limit above which no server starts.
   * </ul>
   */
  private static boolean podsMayNeedSpec(ReconcileContext context) {
    return context.resource().hasStoppedForHibernation()
        || RoomReduction.isChangingFactors(context)
        || RoomReduction.letsServersStart(context);
  }

  /**
   * Returns the limits that the records would reach sooner with the spec. If no server runs or the
   * cluster has stopped for hibernation, namespaces without persistent storage have no records and
   * are omitted.
   */
  private static List<Usage> tightenedLimits(ReconcileContext context) {
    ClusterResource resource = context.resource();
    Optional<ClusterSpec> applied = resource.appliedSpec();
    if (applied.isEmpty()) {
      return List.of();
    }
    Set<String> emptied =
        context.observed().pods().stream().allMatch(pod -> pod.server().isKnownToBeDown())
                || resource.hasStoppedForHibernation()
            ? NonPersistentNamespaces.namespaces(applied.get(), context.names())
            : Set.of();
    return RoomReduction.since(inEffect(context), context).stream()
        .filter(usage -> !emptied.contains(usage.namespace()))
        .toList();
  }

  private static ClusterSpec inEffect(ReconcileContext context) {
    return context
        .resource()
        .status()
        .lastValidSpec()
        .map(context.spec()::version)
        .orElse(context.spec());
  }
}
