package io.acko.domain.policy.resources;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.disruption.facts.MigrationHold;
import io.acko.domain.disruption.facts.MissingWrites;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.records.NamespaceReports;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.LifecycleSettings;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.DisruptionState;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The ConfigMap entry {@link StartupFiles#SURPLUS_NAMESPACES}. It only permits a pod to seek the
 * proof that its records are surplus. It leaves out what the operator knows better than the pod:
 * the user's choice, the room for the copies, missed writes and a scale-down.
 */
final class SurplusFile {
  private SurplusFile() {}

  /** Returns the entry; empty if no Aerospike namespace is allowed. */
  static JsonObject of(ReconcileContext context) {
    SafetyContext facts = context.safety();
    List<String> candidates = candidates(context);
    if (candidates.isEmpty() || mayRestoreRemovedPod(context)) {
      return JsonObject.EMPTY;
    }
    // While a pod is away or migrations run, the usage and the record counts say nothing new.
    List<String> before = SurplusRecords.allowed(context.observed());
    Optional<Boolean> fits = MigrationHold.copyFits(facts, !before.isEmpty());
    boolean mayAdd =
        fits.orElse(false)
            && facts.nodes().stream().allMatch(node -> node.minClusterSize().orElse(1) > 1);
    List<String> allowed =
        candidates.stream()
            .filter(name -> mayAdd || (fits.orElse(true) && before.contains(name)))
            .filter(
                name ->
                    fits.isEmpty()
                        || !reachesEvictionThreshold(context, name, before.contains(name)))
            .filter(name -> !mayHaveMissedWrites(facts, name) && !commitsOnMaster(facts, name))
            .toList();
    return allowed.isEmpty()
        ? JsonObject.EMPTY
        : JsonObject.of(StartupFiles.SURPLUS_NAMESPACES, String.join("\n", allowed) + "\n");
  }

  private static List<String> candidates(ReconcileContext context) {
    ClusterSpec spec = context.spec();
    // The user's latest choice counts, even while the spec is paused or cannot be applied.
    LifecycleSettings lifecycle = context.resource().requestedSpec().lifecycle();
    if (lifecycle.keepsOnRestart()
        || !context.names().defaults().protectsStoredRecords()
        || ServerConfig.minClusterSize(context.resource().requestedSpec())
            .filter(minimum -> minimum < 2)
            .isPresent()) {
      return List.of();
    }
    Map<String, Integer> factors = ReplicationFactors.of(spec).byNamespace();
    List<NamespaceStorage> stored =
        NamespaceStorage.of(spec, context.names())
            .filter(storage -> !lifecycle.cacheNamespaces().contains(storage.name()))
            .toList();
    // The records of a namespace with one replica are unavailable for as long as the pod waits.
    if (stored.stream()
        .anyMatch(
            one -> one.canRestoreDeletedRecords() && factors.getOrDefault(one.name(), 1) == 1)) {
      return List.of();
    }
    return stored.stream()
        .filter(storage -> storage.fileSize().isPresent() && !storage.startsEmpty())
        .map(NamespaceStorage::name)
        .filter(name -> factors.getOrDefault(name, 1) > 1)
        .filter(name -> factors.getOrDefault(name, 1) < spec.size())
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * The operator restores a removed pod if records are missing after a scale-down. The servers
   * would call that pod's records surplus, because their migrations have ended.
   */
  private static boolean mayRestoreRemovedPod(ReconcileContext context) {
    DisruptionState state = context.operatorState().disruption();
    return state.journal().scaleDown().isPresent()
        || state.scaleDownRollback().isPresent()
        || !state.podsToRestore().isEmpty();
  }

  /**
   * The forecast ignores the threshold while no record has a TTL. But a server that is filled
   * beyond its threshold never counts its records without a TTL, so its next restart would wait in
   * vain.
   */
  private static boolean reachesEvictionThreshold(
      ReconcileContext context, String namespace, boolean wasAllowed) {
    NamespaceReports reports = new NamespaceReports(context.observed(), namespace);
    List<String> members = context.safety().members();
    int used =
        members.stream()
            .flatMap(pod -> reports.of(pod).stream())
            .mapToInt(one -> one.storage().usedPercent().known().orElse(0))
            .max()
            .orElse(0);
    double withCopies =
        (used + (wasAllowed ? 1.0 : 2.0)) * members.size() / Math.max(1, members.size() - 1);
    return ServerConfig.ofRacks(context.spec())
        .flatMap(
            config ->
                config.withoutSeeds(context.names(), context.spec()).blocks("namespace").stream())
        .filter(block -> block.label().equals(List.of(namespace)))
        .mapToLong(CapacitySetting.EVICT_USED::in)
        .anyMatch(threshold -> threshold > 0 && withCopies >= threshold);
  }

  /** The script tests this too. The entry must agree, because it also decides the warnings. */
  private static boolean commitsOnMaster(SafetyContext facts, String namespace) {
    return facts.nodes().stream()
        .map(node -> node.service().config())
        .anyMatch(
            config ->
                config.has(
                    RunningConfig.namespace(namespace), "write-commit-level-override", "master"));
  }

  private static boolean mayHaveMissedWrites(SafetyContext facts, String namespace) {
    MissingWrites writes = new MissingWrites(facts, namespace);
    return writes.needProtection() && !writes.mayBeStillReplicating();
  }
}
