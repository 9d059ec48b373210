package io.acko.domain.disruption.checks;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DeferredFactors;
import io.acko.domain.disruption.facts.DepartingPods;
import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.disruption.facts.NamespaceFacts;
import io.acko.domain.disruption.facts.NamespacePresence;
import io.acko.domain.disruption.facts.OrphanNodes;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.SuccessorStorage;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.storage.Pvc;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Checks the state that each Aerospike node reports for each namespace. */
final class NamespaceHealthChecks {
  private NamespaceHealthChecks() {}

  static List<String> checkConsistent(SafetyContext context) {
    List<String> failures = new ArrayList<>();
    if (NamespacePresence.differPermanently(context)) {
      failures.add("the Aerospike nodes have different namespaces");
    }
    NamespaceFacts.names(context).forEach(name -> failures.addAll(spread(context, name)));
    failures.addAll(
        each(
            context,
            one -> one.partitions().unavailable(),
            count -> count == 0,
            "has unavailable partitions"));
    failures.addAll(
        each(context, one -> one.partitions().dead(), count -> count == 0, "has dead partitions"));
    failures.addAll(factors(context, ObservedNamespace::replicationFactor));
    failures.addAll(factors(context, ObservedNamespace::configuredReplicationFactor));
    return failures;
  }

  /** Checks that ns_cluster_size equals the number of members that have the namespace. */
  private static List<String> spread(SafetyContext context, String name) {
    int without =
        context.members().size()
            - NamespacePresence.podsWithNamespace(context, context.members(), name).size();
    return each(
        context,
        name::equals,
        ObservedNamespace::clusterSize,
        size -> context.sizes().contains(size + without),
        "is not present on every Aerospike node");
  }

  private static List<String> factors(
      SafetyContext context, Function<ObservedNamespace, Reading<Integer>> factor) {
    List<String> failures =
        new ArrayList<>(
            each(context, factor, number -> number > 0, "has no effective replication factor"));
    for (String name : NamespaceFacts.names(context)) {
      if (NamespaceFacts.values(context, name, factor).distinct().count() > 1) {
        failures.add(
            "namespace "
                + name
                + " has different replication factors on different Aerospike nodes");
      }
    }
    return failures;
  }

  /**
   * Fails while a running node lacks the desired replication factor. Nodes with different factors
   * stop migrating until the factors are equal and one node has left (server 8.1.2). Running nodes
   * must therefore get a new factor before any pod starts with it.
   *
   * <p>An orphan does not count, because it gets the factor by its own replacement. Two orphans
   * would otherwise wait for each other.
   */
  static List<String> checkReplicationFactorUnchanged(SafetyContext context) {
    List<SortedMap<String, ObservedNamespace>> nodes =
        context.members().stream()
            .filter(pod -> !OrphanNodes.isOrphan(context.observed(), pod))
            .flatMap(
                pod -> context.node(pod).flatMap(AerospikeNodeInfo::namespaces).known().stream())
            .toList();
    List<String> failures = new ArrayList<>();
    for (Map.Entry<String, Integer> namespace :
        DeferredFactors.inEffect(context).byNamespace().entrySet()) {
      if (nodes.stream()
          .flatMap(all -> Stream.ofNullable(all.get(namespace.getKey())))
          .flatMap(one -> one.configuredReplicationFactor().known().stream())
          .anyMatch(running -> !running.equals(namespace.getValue()))) {
        failures.add(
            "namespace "
                + namespace.getKey()
                + " is changing to replication factor "
                + namespace.getValue()
                + ", which must be set on all running Aerospike nodes before a pod starts with it");
      }
    }
    return failures.isEmpty() || LostPodChecks.startsWithRunningFactors(context)
        ? List.of()
        : failures;
  }

  /**
   * Fails if a node does not report whether it has stopped writes, or has stopped them because of
   * clock skew. More room fixes neither problem, so {@link CapacityChecks#checkNoStopWrites} always
   * includes these failures.
   */
  static List<String> checkStopWritesKnown(SafetyContext context) {
    Predicate<String> desired = name -> NamespacePresence.isInSpec(context, name);
    List<String> failures =
        new ArrayList<>(
            each(context, desired, ObservedNamespace::stopWrites, _ -> true, "is in stop-writes"));
    failures.addAll(
        each(
            context,
            ObservedNamespace::clockSkewStopWrites,
            stopped -> !stopped,
            "is in stop-writes because of clock skew"));
    return failures;
  }

  /**
   * Checks that every record keeps a replica. A pod with the only replica may be stopped if the pod
   * returns with its data, because its stored records are then only unavailable. Updates can still
   * be lost during that time, so {@link #checkUpdatesKept} must pass too.
   */
  static List<Obstacle> checkReplicaAvailable(SafetyContext context) {
    List<Obstacle> failures =
        tooFew(context, NamespaceFacts.names(context), ObservedNamespace::replicationFactor);
    return failures.isEmpty() ? checkUpdatesKept(context) : failures;
  }

  /**
   * Fails for a namespace with one replica on several nodes, because a restart can lose updates.
   * While the pod with a record is down, another node accepts an update as a new record. When the
   * pod returns, only the version with the higher generation survives (server 8.1.2).
   */
  private static List<Obstacle> checkUpdatesKept(SafetyContext context) {
    SortedMap<String, String> risks = new TreeMap<>();
    for (String name : NamespaceFacts.names(context)) {
      if (NamespacePresence.isInSpec(context, name)
          && NamespaceFacts.values(context, name, ObservedNamespace::replicationFactor)
                  .filter(replicas -> replicas == 1)
                  .count()
              > 1) {
        risks.put(
            name,
            "namespace %s has replication factor 1, so an update of a record on %s can be lost while the pod is down; raise replication-factor"
                .formatted(name, String.join(", ", context.targets())));
      }
    }
    return context.dataLossOverride().failures(risks, _ -> Loss.UPDATES);
  }

  /**
   * Checks that the records survive a hibernation. When all pods stop together, no replica survives
   * unless it is on a PVC.
   */
  static List<Obstacle> checkPersisted(SafetyContext context) {
    SortedMap<String, String> risks = new TreeMap<>();
    // A running pod delays the deletion of its PVC only until it stops.
    List<String> emptied =
        ClusterPvcs.of(context.observed()).all().stream()
            .filter(pvc -> pvc.object().terminating())
            .map(Pvc::pod)
            .filter(context.members()::contains)
            .distinct()
            .toList();
    for (String name : NamespaceFacts.names(context)) {
      if (!emptied.isEmpty() && context.records().couldHoldAllCopies(emptied, name)) {
        risks.put(
            name,
            "namespace %s may have records only on %s, whose PVCs are being deleted and are lost when the pods stop"
                .formatted(name, String.join(", ", emptied)));
      }
    }
    Map<String, String> notPersistent =
        NonPersistentNamespaces.causes(context.spec(), context.observed().names());
    notPersistent.forEach(
        (name, cause) ->
            risks.put(
                name,
                "namespace %s %s, so its data is lost when all pods stop".formatted(name, cause)));
    return context
        .dataLossOverride()
        .failures(
            risks, name -> notPersistent.containsKey(name) ? Loss.RECORDS : Loss.onlyOn(emptied));
  }

  /**
   * Checks before a repair that the target and the nodes that were lost earlier do not hold the
   * last replicas of any record. Unlike {@link #checkReplicaAvailable}, it uses the configured
   * replication factor and not the effective one.
   */
  static List<Obstacle> checkNodeLosses(SafetyContext context) {
    Set<String> names = NamespaceFacts.names(context);
    if (!names.isEmpty() && NamespacePresence.targetMayHaveOtherNamespaces(context)) {
      names.addAll(ReplicationFactors.of(context.spec()).namespaces());
    }
    return tooFew(context, names, ObservedNamespace::configuredReplicationFactor);
  }

  /**
   * Reports the namespaces that may lose records without the user's consent, because too few
   * replicas remain or because the spec removes the namespace.
   */
  private static List<Obstacle> tooFew(
      SafetyContext context,
      Set<String> names,
      Function<ObservedNamespace, Reading<Integer>> factor) {
    SortedMap<String, String> risks = new TreeMap<>();
    Map<String, Loss> losses = new TreeMap<>();
    for (String name : names) {
      // An evicted pod starts from the ConfigMap. A namespace that the spec removes stays in that
      // ConfigMap until the user accepts its loss. For a pod eviction (WITH_VOLUMES), such a
      // namespace is therefore checked like any other.
      boolean stays =
          NamespacePresence.isInSpec(context, name)
              || context.effect().returns() == Effect.Returns.WITH_VOLUMES;
      Optional<String> risk =
          stays ? lastReplica(context, name, factor) : removedNamespace(context, name);
      if (risk.isEmpty()) {
        continue;
      }
      Loss loss = stays ? new DepartingPods(context, name).atRisk() : Loss.RECORDS;
      if (!context.dataLossOverride().covers(name, loss)) {
        losses.put(name, loss);
        risks.put(name, "namespace " + name + risk.get());
      }
    }
    return risks.isEmpty() || awaitsOtherNodes(context)
        ? Obstacle.ofEach(risks.values())
        : context
            .dataLossOverride()
            .failures(risks, name -> losses.getOrDefault(name, Loss.RECORDS));
  }

  /**
   * Returns whether the disruption also waits for other pods or for migrations. The message then
   * does not suggest accepting data loss: that would not shorten the wait, and the risk usually
   * ends with the wait.
   */
  private static boolean awaitsOtherNodes(SafetyContext context) {
    return context.effect().stops() == Effect.Stops.MEMBER
        && !context.effect().endsStall()
        && !(PodChecks.checkOtherPodsReady(context).isEmpty()
            && MembershipChecks.migrations(context).isEmpty());
  }

  private static Optional<String> lastReplica(
      SafetyContext context, String name, Function<ObservedNamespace, Reading<Integer>> factor) {
    List<String> down = new DepartingPods(context, name).names();
    Optional<Integer> replicas = NamespaceFacts.values(context, name, factor).min(Integer::compare);
    // The history lacks a namespace that only some pods have so far.
    boolean keepsCopy =
        new DepartingPods(context, name)
            .othersHaveCopies()
            .known()
            .orElseGet(() -> replicas.filter(count -> down.size() < count).isPresent());
    boolean hasOneReplica = replicas.equals(Optional.of(1));
    if (down.isEmpty() || (keepsCopy && !hasOneReplica)) {
      return Optional.empty();
    }
    // With a single copy or stalled migrations, waiting does not help, so the check fails only if
    // the pod would lose its data. Otherwise it waits for the other nodes to return.
    Optional<String> cause =
        hasOneReplica || (replicas.isPresent() && down.size() == 1) || context.effect().endsStall()
            ? SuccessorStorage.lossOnStop(context, name)
                .map(text -> ", which are lost because " + text)
            : Optional.of("");
    return cause.map(
        because ->
            replicas
                    .map(count -> " has replication factor " + count)
                    .orElse(" has an unknown replication factor")
                + ", and "
                + String.join(", ", down)
                + " may hold the only replicas of some records"
                + because
                + MinClusterSize.outageWithout(context, context.targets()));
  }

  /**
   * Reports a namespace that still has records but was removed from the spec. The rollout is
   * blocked at its first pod, because the name may just be mistyped.
   */
  private static Optional<String> removedNamespace(SafetyContext context, String name) {
    boolean empty =
        each(
                context,
                name::equals,
                ObservedNamespace::masterObjects,
                count -> count == 0,
                "has records")
            .isEmpty();
    return empty || NamespacePresence.podsWithNamespace(context, context.targets(), name).isEmpty()
        ? Optional.empty()
        : Optional.of(" has records but was removed from the spec");
  }

  static List<String> checkEnoughNodes(SafetyContext context) {
    int remaining =
        context.topology().pods().size() - context.targets().size() - context.ignored().size();
    // If the spec lowers a factor, the nodes may get it only during or after the scale-down. Their
    // present factor must then not block the scale-down.
    List<String> failures = new ArrayList<>();
    for (var factor : ReplicationFactors.of(context.spec()).byNamespace().entrySet()) {
      String name = factor.getKey();
      if (factor.getValue() > remaining
          && NamespaceFacts.values(context, name, ObservedNamespace::configuredReplicationFactor)
              .anyMatch(replicas -> replicas > remaining)) {
        failures.add(
            "namespace "
                + name
                + " has a replication factor above the "
                + remaining
                + " Aerospike nodes that would remain");
      }
    }
    ServerConfig.minClusterSize(context.spec())
        .filter(least -> least > remaining)
        .ifPresent(
            least ->
                failures.add(
                    "only "
                        + remaining
                        + " Aerospike nodes would remain, but min-cluster-size is "
                        + least
                        + "; lower it or raise spec.size"));
    return failures;
  }

  static List<String> checkRecordCountsKnown(SafetyContext context) {
    return each(
        context, ObservedNamespace::masterObjects, count -> count >= 0, "has no record count");
  }

  private static <T> List<String> each(
      SafetyContext context,
      Function<ObservedNamespace, Reading<T>> field,
      Predicate<T> good,
      String bad) {
    return each(context, _ -> true, field, good, bad);
  }

  private static <T> List<String> each(
      SafetyContext context,
      Predicate<String> selected,
      Function<ObservedNamespace, Reading<T>> field,
      Predicate<T> good,
      String bad) {
    List<String> failures = new ArrayList<>();
    for (String member : context.members()) {
      context
          .node(member)
          .known()
          .ifPresent(node -> failures.addAll(each(member, node, selected, field, good, bad)));
    }
    return failures;
  }

  private static <T> List<String> each(
      String member,
      AerospikeNodeInfo node,
      Predicate<String> selected,
      Function<ObservedNamespace, Reading<T>> field,
      Predicate<T> good,
      String bad) {
    return switch (node.namespaces()) {
      case Reading.Unknown<SortedMap<String, ObservedNamespace>>(String why) ->
          List.of(member + " did not report its namespaces: " + why);
      case Reading.Known<SortedMap<String, ObservedNamespace>>(var all) -> {
        List<String> failures = new ArrayList<>();
        all.forEach(
            (name, one) ->
                MembershipChecks.violation(field.apply(one), good, bad)
                    .filter(_ -> selected.test(name))
                    .ifPresent(
                        text -> failures.add("namespace " + name + " on " + member + " " + text)));
        yield failures;
      }
    };
  }
}
