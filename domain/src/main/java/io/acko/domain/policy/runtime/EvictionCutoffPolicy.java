package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.Usage;
import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.ScaleUpStep;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Prevents a scale-up from evicting records. When Aerospike evicts records, it drops those that
 * expire before a cutoff time, and remembers that time. A new server repeats the eviction once,
 * shortly after it joins. That affects the records that it has received by then, even those written
 * after the first eviction (8.1.2, nsup.c). The policy therefore resets the cutoff before pods are
 * added.
 */
public final class EvictionCutoffPolicy implements ReconcilePolicy {
  private static final Duration RECHECK = Duration.ofSeconds(10);

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    if (context.resource().hasStoppedForHibernation() || !ScaleUpStep.isDue(context.safety())) {
      return new PolicyResult.InSync();
    }
    // A scale-up does not wait for nodes that do not respond.
    Optional<Assessment> scaleUp =
        CapacityFacts.of(context.safety()).known().flatMap(CapacityFacts::ofScaleUp);
    if (scaleUp.isEmpty()) {
      return new PolicyResult.InSync();
    }
    for (Usage breach : scaleUp.get().breaches()) {
      if (breach.limit() == Limit.EVICTION_CUTOFF) {
        return reset(context, scaleUp.get(), breach);
      }
    }
    return new PolicyResult.InSync();
  }

  /**
   * Resets the cutoff, unless that is dangerous. Without the cutoff, a server that crashes reloads
   * the evicted records that are still on its disk. If the reloaded records would stop writes, the
   * scale-up waits.
   */
  private static PolicyResult reset(ReconcileContext context, Assessment scaleUp, Usage breach) {
    String namespace = breach.namespace();
    Assessment crash =
        scaleUp.before().starting(context.safety().members(), node -> node.restarted(List.of()));
    if (stopsWrites(crash.withoutCutoff(namespace), namespace) && !stopsWrites(crash, namespace)) {
      LastResort consent =
          DataLossOverride.of(context.resource()).offer(List.of(namespace), Loss.EVICTED_RECORDS);
      return PolicyResult.waitFor(
          Reason.CAPACITY_THRESHOLD,
          Obstacle.of("The scale-up is waiting: " + scaleUp.describe(breach), consent)
              .withAction("wait until then, or raise the size further"),
          RECHECK);
    }
    List<AerospikeEndpoint> servers =
        context.observed().servers().stream()
            .filter(server -> hasCutoff(context, server, namespace))
            .toList();
    if (servers.isEmpty()) {
      return new PolicyResult.InSync();
    }
    WriteStep reset =
        new WriteStep.SendInfoCommands(
            context.names().self(), servers, List.of(new AdminCommand.EvictionReset(namespace)));
    if (isEvicting(context, namespace)) {
      return new PolicyResult.Apply(List.of(reset));
    }
    // Nothing else runs in this reconcile: only the next read shows that the cutoff is gone.
    Optional<PersistedOperatorState> same = Optional.of(context.withRecordedCancelled());
    return new PolicyResult.Apply(List.of(reset), same, same);
  }

  /**
   * Returns whether the forecast for the present nodes reaches a limit at which the namespace
   * evicts records. The namespace may then get a new cutoff after every reset, so the scale-up must
   * not wait until the cutoff is gone.
   */
  private static boolean isEvicting(ReconcileContext context, String namespace) {
    return CapacityFacts.of(context.safety())
        .map(
            facts ->
                facts.cluster().forecast().reached().stream()
                    .anyMatch(usage -> usage.evicts() && usage.namespace().equals(namespace)))
        .is(true);
  }

  private static boolean stopsWrites(Assessment assessment, String namespace) {
    return assessment.breaches(Limit.Outcome.STOPS_WRITES).containsKey(namespace);
  }

  private static boolean hasCutoff(
      ReconcileContext context, AerospikeEndpoint server, String namespace) {
    return context
        .observed()
        .node(server.pod())
        .flatMap(AerospikeNodeInfo::namespaces)
        .known()
        .map(all -> all.get(namespace))
        .filter(one -> one.storage().hasEvictionCutoff())
        .isPresent();
  }
}
