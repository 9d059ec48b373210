package io.acko.domain.disruption.facts;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.disruption.records.NamespaceReports;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.LifecycleSettings;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.DisruptionState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides in which Aerospike namespaces a pod may seek the proof that its records are surplus, and
 * then start empty. It covers what the operator knows better than the pod: the user's choice, the
 * room for the copies, missed writes and a scale-down.
 */
public final class SurplusNamespaces {
  private SurplusNamespaces() {}

  /** Returns the namespaces in which a pod may seek the proof now, in alphabetical order. */
  public static List<String> allowed(SafetyContext context) {
    List<String> candidates = candidates(context);
    if (candidates.isEmpty() || mayRestoreRemovedPod(context)) {
      return List.of();
    }
    return withRoom(context, candidates).stream()
        .filter(name -> !mayHaveMissedWrites(context, name) && !commitsOnMaster(context, name))
        .toList();
  }

  /**
   * Returns the namespaces whose pods would start empty, if the other pods had room for the copies.
   */
  public static List<String> withoutRoom(SafetyContext context) {
    List<String> candidates = candidates(context);
    List<String> withRoom = candidates.isEmpty() ? List.of() : withRoom(context, candidates);
    return candidates.stream().filter(name -> !withRoom.contains(name)).toList();
  }

  /** Like {@link #withoutRoom(SafetyContext)}, for the capacity after a change. */
  public static List<String> withoutRoom(SafetyContext context, ClusterCapacity predicted) {
    List<String> before = SurplusRecords.allowed(context.observed());
    boolean fits = MigrationHold.copyFits(predicted, !before.isEmpty());
    int pods = predicted.layout().nodes().size();
    return candidates(context).stream()
        .filter(
            name -> !fits || reachesEvictionThreshold(context, name, before.contains(name), pods))
        .toList();
  }

  /**
   * Returns why the spec lets no pod start empty in a stored namespace, however much room there is;
   * empty if it has no such setting. {@code Keep} and caches are not considered.
   */
  public static Optional<String> obstacle(SafetyContext context, String namespace) {
    Map<String, Integer> factors = ReplicationFactors.of(context.spec()).byNamespace();
    if (factors.getOrDefault(namespace, 1) >= context.spec().size()) {
      return Optional.of("the cluster has no more pods than replicas");
    }
    if (overridesCommitLevel(context.spec(), context.observed().names(), namespace)) {
      return Optional.of(CommitLevel.SETTING + " is not " + CommitLevel.ALL);
    }
    // The records of a namespace with one replica are unavailable for as long as the pod waits.
    return keepingDeletes(context).stream()
        .filter(name -> factors.getOrDefault(name, 1) == 1)
        .findFirst()
        .map(name -> "namespace " + name + " has only one replica");
  }

  /**
   * Returns the namespaces whose files a server loads. An emptyDir also outlives a crash of the
   * container.
   */
  public static List<String> inFiles(SafetyContext facts) {
    return NamespaceStorage.of(facts.spec(), facts.observed().names())
        .filter(storage -> !storage.files().isEmpty() && !storage.startsEmpty())
        .map(NamespaceStorage::name)
        .toList();
  }

  /** Returns why the spec makes the pods keep their storage, or empty if they can start empty. */
  public static Optional<String> causeOfKeeping(SafetyContext facts, String namespace) {
    LifecycleSettings lifecycle = facts.spec().lifecycle();
    if (lifecycle.keepsOnRestart()) {
      return Optional.of("spec.lifecycle.onPlannedRestart is Keep");
    }
    if (lifecycle.cacheNamespaces().contains(namespace)) {
      return Optional.of("spec.lifecycle.cacheNamespaces lists this namespace");
    }
    if (NamespaceStorage.of(facts.spec(), facts.observed().names())
        .anyMatch(storage -> storage.name().equals(namespace) && storage.files().isEmpty())) {
      return Optional.of("some pods keep this namespace only in memory");
    }
    return obstacle(facts, namespace);
  }

  /** Returns whether the spec lets a server acknowledge a write before it has all its replicas. */
  private static boolean overridesCommitLevel(
      ClusterSpec spec, ObjectNames names, String namespace) {
    return !specifiedCommitLevels(spec, names, namespace).allMatch(CommitLevel.ALL::equals);
  }

  /**
   * Returns the namespaces whose servers must give each write all its replicas before they
   * acknowledge it. A client can otherwise ask for an earlier acknowledgement. Only one pod would
   * then have that write, and the other servers could not know that they lack it.
   */
  public static List<String> committingAll(SafetyContext context) {
    return keepingDeletes(context).stream()
        .filter(
            name ->
                specifiedCommitLevels(context.spec(), context.observed().names(), name)
                    .findAny()
                    .isEmpty())
        .toList();
  }

  /**
   * While a pod is away or migrations run, the usage says nothing new, so the last answer stays.
   */
  private static List<String> withRoom(SafetyContext context, List<String> candidates) {
    List<String> before = SurplusRecords.allowed(context.observed());
    Optional<Boolean> fits = MigrationHold.copyFits(context, !before.isEmpty());
    return candidates.stream()
        .filter(
            name ->
                fits.isEmpty()
                    ? before.contains(name)
                    : fits.get()
                        && !reachesEvictionThreshold(
                            context, name, before.contains(name), context.members().size()))
        .toList();
  }

  /** Returns the namespaces in which the spec lets a pod start empty. */
  private static List<String> candidates(SafetyContext context) {
    return keepingDeletes(context).stream()
        .filter(name -> obstacle(context, name).isEmpty())
        .toList();
  }

  /** Returns the namespaces in files or on devices, unless the user accepts that deletes return. */
  private static List<String> keepingDeletes(SafetyContext context) {
    // The user's latest choice counts, even while the spec is paused or cannot be applied.
    LifecycleSettings lifecycle = context.observed().resource().requestedSpec().lifecycle();
    if (lifecycle.keepsOnRestart()) {
      return List.of();
    }
    return NamespaceStorage.of(context.spec(), context.observed().names())
        .filter(storage -> !storage.files().isEmpty() && !storage.startsEmpty())
        .map(NamespaceStorage::name)
        .filter(name -> !lifecycle.cacheNamespaces().contains(name))
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<String> specifiedCommitLevels(
      ClusterSpec spec, ObjectNames names, String namespace) {
    return ServerConfig.ofRacks(spec)
        .flatMap(config -> config.namespaces(names, spec).stream())
        .filter(section -> section.labelText().equals(namespace))
        .flatMap(section -> section.entries(CommitLevel.SETTING).stream())
        .flatMap(value -> value.tokens().stream());
  }

  /**
   * The operator restores a removed pod if records are missing after a scale-down. The servers
   * would call that pod's records surplus, because their migrations have ended.
   */
  private static boolean mayRestoreRemovedPod(SafetyContext context) {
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
      SafetyContext context, String namespace, boolean wasAllowed, int pods) {
    NamespaceReports reports = new NamespaceReports(context.observed(), namespace);
    List<String> members = context.members();
    int used =
        members.stream()
            .flatMap(pod -> reports.of(pod).stream())
            .mapToInt(one -> one.storage().usedPercent().known().orElse(0))
            .max()
            .orElse(0);
    double withCopies = (used + (wasAllowed ? 1.0 : 2.0)) * members.size() / Math.max(1, pods - 1);
    return ServerConfig.ofRacks(context.spec())
        .flatMap(
            config ->
                config
                    .withoutSeeds(context.observed().names(), context.spec())
                    .blocks("namespace")
                    .stream())
        .filter(block -> block.label().equals(List.of(namespace)))
        .mapToLong(CapacitySetting.EVICT_USED::in)
        .anyMatch(threshold -> threshold > 0 && withCopies >= threshold);
  }

  /**
   * Returns whether a running server acknowledges every write before it has a second copy. An
   * administrator can change the setting at run time. The script tests it too.
   */
  public static boolean commitsOnMaster(SafetyContext facts, String namespace) {
    return facts.nodes().stream()
        .anyMatch(node -> CommitLevel.is(node.service().config(), namespace, CommitLevel.MASTER));
  }

  public static boolean mayHaveMissedWrites(SafetyContext facts, String namespace) {
    MissingWrites writes = new MissingWrites(facts, namespace);
    return writes.needProtection() && !writes.mayBeStillReplicating();
  }
}
