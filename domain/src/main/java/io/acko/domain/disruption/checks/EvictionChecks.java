package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.CapacityFacts;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DeferredFactors;
import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.MigrationHold;
import io.acko.domain.disruption.facts.MissingWrites;
import io.acko.domain.disruption.facts.NamespaceFacts;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SuccessorStorage;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.status.Disruption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Decides how many pods a drain of a Kubernetes node may evict (ADR 0027).
 *
 * <p>A pod eviction does not pass through the operator, which can only allow or refuse it
 * beforehand in the PDB. This class therefore checks possible evictions in advance, with the safety
 * checks of the operator's own restarts.
 */
public final class EvictionChecks {
  private static final String REFUSAL = "It is not safe to drain a Kubernetes node. ";
  private static final LastResort BY_CONSENT =
      new LastResort(
          "a consent allows one eviction of a pod. To allow all pod evictions for an Aerospike namespace that is a cache, list it in spec.lifecycle.cacheNamespaces",
          LastResort.UNPROTECTS_CACHE);

  /** The checks that still block when the user accepts data loss. */
  private static final Set<SafetyCheck> WITHOUT_CONSENT =
      Set.of(SafetyCheck.USAGE_KNOWN, SafetyCheck.ENOUGH_CAPACITY, SafetyCheck.BELOW_DATA_LIMIT);

  private static final Set<SafetyCheck> OF_ROOM =
      Set.of(SafetyCheck.ENOUGH_CAPACITY, SafetyCheck.NO_RECORDS_EVICTED);

  /**
   * How long a pod must be unready to count as broken. Without this delay, a single crash would
   * change the PDB and then change it back.
   */
  private static final Duration BROKEN_AFTER = Duration.ofSeconds(30);

  private final SafetyContext context;

  public EvictionChecks(SafetyContext context) {
    this.context = context;
  }

  /** Returns how many members can be evicted together without data loss, from 0 to the limit. */
  public int evictableMembers(int limit) {
    int count = limit;
    while (count > 0 && risk(count).isPresent()) {
      count--;
    }
    return count;
  }

  /** Returns why no member of a stable cluster may be evicted, and what the user can do. */
  public Optional<Obstacle> refusal() {
    if (DisruptionGuard.stableKey(context).isEmpty() || context.spec().disruptionBudgetDisabled()) {
      return Optional.empty();
    }
    return risk(1)
        // These two failures are not reported, because the same reconcile fixes them: it annotates
        // the pods and lowers min-cluster-size.
        .filter(
            risk ->
                risk.check() != SafetyCheck.HOLD_PREPARED
                    && risk.check() != SafetyCheck.MINIMUM_LOWERED)
        // Inexact counts during a bulk load are routine, like migrations, and end by themselves.
        .filter(risk -> risk.check() != SafetyCheck.REPLICAS_COUNTED)
        .map(EvictionChecks::explain);
  }

  /** Returns the Aerospike namespaces whose lack of room is the cause of the {@link #refusal}. */
  public List<String> namespacesWithoutRoom() {
    if (risk(1).filter(risk -> OF_ROOM.contains(risk.check())).isEmpty()) {
      return List.of();
    }
    return context.members().stream()
        .flatMap(pod -> CapacityFacts.of(context.evicting(List.of(pod))).known().stream())
        .flatMap(facts -> facts.ofEffect().stream())
        .flatMap(forecast -> forecast.breaches().stream())
        .map(breach -> breach.namespace())
        .distinct()
        .sorted()
        .toList();
  }

  private static Obstacle explain(FailedSafetyCheck risk) {
    List<LastResort> lastResorts = new ArrayList<>(risk.obstacle().lastResorts());
    if (!WITHOUT_CONSENT.contains(risk.check())) {
      lastResorts.add(BY_CONSENT);
    }
    return new Obstacle(REFUSAL + "Cause: " + risk.message(), lastResorts);
  }

  /**
   * Returns the first check that fails if {@code count} pods are evicted together. A PDB cannot
   * choose which pods are evicted, so every group of that many consecutive members is checked.
   */
  private Optional<FailedSafetyCheck> risk(int count) {
    List<String> members = context.members();
    if (members.size() <= 1) {
      return members.stream().findFirst().flatMap(this::lossOfOnlyCopy);
    }
    // Nodes that are still forming their first cluster report too few replicas, so the checks below
    // would fail. Such a cluster has no data yet, so only its planned replication factors are
    // checked.
    if (context.neverFormed()) {
      return comingSingleReplicas();
    }
    for (int first = 0; first < members.size(); first++) {
      List<String> pods =
          IntStream.range(first, first + count)
              .mapToObj(i -> members.get(i % members.size()))
              .distinct()
              .toList();
      if (DisruptionGuard.checkEviction(context.evicting(pods))
          instanceof SafetyResult.Unsafe(List<FailedSafetyCheck> failed)) {
        return Optional.of(failed.getFirst());
      }
    }
    return comingSingleReplicas().filter(_ -> !keepsSecondReplicas());
  }

  /**
   * Returns whether the nodes keep a replication factor above 1, although the last accepted spec
   * lowers it. That happens while the user's newer spec cannot be applied.
   */
  private boolean keepsSecondReplicas() {
    return !context.observed().resource().hasRequestedSpec()
        && context.nodes().stream()
            .allMatch(
                node ->
                    ReplicationFactors.of(node)
                        .map(running -> running.byNamespace().containsValue(1))
                        .is(false));
  }

  /**
   * Refuses the eviction of a cluster's only pod if its successor would lack some records. Downtime
   * alone is no reason to refuse, because the Kubernetes node could then never be drained.
   */
  private Optional<FailedSafetyCheck> lossOfOnlyCopy(String pod) {
    if (context.neverFormed()) {
      return Optional.empty();
    }
    SafetyContext eviction = context.evicting(List.of(pod));
    SuccessorStorage successor = new SuccessorStorage(eviction, pod);
    SortedMap<String, String> risks = new TreeMap<>();
    for (String name : NamespaceFacts.names(context)) {
      boolean isEmpty =
          NamespaceFacts.values(context, name, ObservedNamespace::objects)
              .anyMatch(count -> count == 0);
      if (!isEmpty) {
        successor
            .lossOnEviction(name)
            .ifPresent(
                cause ->
                    risks.put(
                        name,
                        "%s has the only copy of namespace %s, which would be lost because %s"
                            .formatted(pod, name, cause)));
      }
    }
    return failure(SafetyCheck.BELOW_DATA_LIMIT, eviction)
        .or(() -> unlessAccepted(risks, Loss.onlyOn(List.of(pod))))
        .or(() -> failure(SafetyCheck.NO_RECORDS_EVICTED, eviction));
  }

  private static Optional<FailedSafetyCheck> failure(SafetyCheck check, SafetyContext eviction) {
    return check.run(eviction).stream().findFirst().map(one -> new FailedSafetyCheck(check, one));
  }

  /**
   * Refuses pod evictions if a namespace is about to get replication factor 1. The PDB must block
   * before the nodes drop their second replicas, not one reconcile later.
   */
  private Optional<FailedSafetyCheck> comingSingleReplicas() {
    SortedMap<String, String> risks = new TreeMap<>();
    DeferredFactors.inEffect(context)
        .byNamespace()
        .forEach(
            (name, factor) -> {
              if (factor == 1) {
                risks.put(name, "namespace " + name + " has replication factor 1 in the spec");
              }
            });
    return unlessAccepted(risks, Loss.UPDATES);
  }

  private Optional<FailedSafetyCheck> unlessAccepted(SortedMap<String, String> risks, Loss loss) {
    return context.dataLossOverride().failures(risks, _ -> loss).stream()
        .findFirst()
        .map(obstacle -> new FailedSafetyCheck(SafetyCheck.REPLICA_AVAILABLE, obstacle));
  }

  /**
   * Returns whether there are broken pods that may be evicted. All other pods must be Ready, form a
   * stable cluster, and together hold every record.
   */
  public boolean allowsEvictingBrokenPods() {
    List<String> broken =
        context.members().stream()
            .filter(name -> context.pod(name).filter(this::isBroken).isPresent())
            .toList();
    if (broken.isEmpty() || mayStopAnotherPod()) {
      return false;
    }
    // The other nodes may have paused migrations until the broken pod is back. A drain may be what
    // repairs that pod, so it must not wait for those migrations.
    SafetyContext others =
        context.with(
            new Effect(
                broken,
                Effect.Stops.UNREADY_POD,
                Effect.Returns.WITH_VOLUMES,
                MigrationHold.isActive(context)));
    boolean haveLeft =
        others.nodes().stream()
            .allMatch(node -> node.membership().size().is(others.members().size()));
    return haveLeft
        && !others.members().isEmpty()
        && DisruptionGuard.stableKey(others).isPresent()
        && others.members().stream()
            .allMatch(name -> others.pod(name).filter(ObservedPod::ready).isPresent())
        && !NodeLossChecks.mayHaveLostAllReplicas(others)
        && ReplicationFactors.of(others.spec()).namespaces().stream()
            .noneMatch(name -> new MissingWrites(others, name).needProtection());
  }

  private boolean isBroken(ObservedPod pod) {
    return !pod.terminating()
        && !pod.server().isServing()
        && pod.server() != ServerContainerState.ABSENT
        && (pod.problem().isPresent() || pod.server() != ServerContainerState.RUNNING)
        && pod.readiness()
            .notReadySince()
            .filter(since -> since.plus(BROKEN_AFTER).isBefore(context.now()))
            .isPresent();
  }

  /**
   * Returns whether the operator itself may be about to stop a pod. A disruption that has started
   * does not count, because its pods are already recorded as lost nodes.
   */
  private boolean mayStopAnotherPod() {
    return context.operatorState().hibernation().isPresent()
        || context.operatorState().journal().entries().stream()
            .anyMatch(entry -> entry.stage() != Disruption.Stage.STARTED);
  }
}
