package io.acko.domain.policy.resources;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.disruption.facts.RequiredMembers;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.disruption.records.StoreState;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.storage.ReplicatedStorage;
import io.acko.domain.status.DisruptionState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Builds the ConfigMap entries that list which other servers a starting server must wait for.
 * Without them, the server could serve clients while it lacks the cluster's records. Because the
 * entries are in the ConfigMap, they also work while the operator is stopped. {@link StartupFiles}
 * describes each entry.
 */
final class MembershipFiles {
  static final List<String> KEYS =
      List.of(
          StartupFiles.MIN_CLUSTER_SIZE,
          StartupFiles.MEMBERS,
          StartupFiles.REQUIRED_MEMBERS,
          StartupFiles.MEMBERS_HAVE_DATA,
          StartupFiles.LOST_PODS);

  private final ReconcileContext context;
  private final MinClusterSize minimum;

  MembershipFiles(ReconcileContext context) {
    this.context = context;
    this.minimum = MinClusterSize.of(context.safety());
  }

  /** Returns the membership entries from the data of a ConfigMap. */
  static JsonObject in(JsonObject data) {
    JsonObjectBuilder entries = JsonObject.build();
    KEYS.forEach(key -> entries.putText(key, data.text(key)));
    return entries.build();
  }

  /** Returns the desired entries of a rack. */
  JsonObject of(int rack) {
    JsonObject size = JsonObject.of(StartupFiles.MIN_CLUSTER_SIZE, String.valueOf(minimum.size()));
    if (minimum.required().isEmpty()) {
      boolean isDefault =
          minimum.equals(MinClusterSize.NONE)
              && ServerConfig.minClusterSize(context.spec()).isEmpty()
              && !requestsNoMinimum();
      return withoutRequirement(rack).overlaidBy(isDefault ? lostPods() : size);
    }
    RequiredMembers required = minimum.required().get();
    // A pod that misses a file waits for all other members. Two pods that have both lost a
    // namespace, but are required for the other one, would then wait for each other.
    List<String> kept =
        context.safety().records().protectedByMinimum().stream()
            .filter(
                one -> required.pods().stream().noneMatch(pod -> one.state(pod) == StoreState.GONE))
            .map(NamespaceRecords::name)
            .toList();
    JsonObject entries =
        size.overlaidBy(requirement(required)).overlaidBy(requiredPaths(rack, kept));
    // No other pod has copies that an empty server could replace, so the pod need not wait.
    if (hasHistory() && isOnlyPod(required)) {
      return entries.without(StartupFiles.REQUIRED_MEMBERS);
    }
    return StartupFiles.looksForPeers(entries) ? entries.overlaidBy(lostPods()) : entries;
  }

  /** Returns whether the user asks for the value 1, even in a spec that cannot be applied. */
  private boolean requestsNoMinimum() {
    return ServerConfig.minClusterSize(context.observed().resource().requestedSpec())
        .equals(Optional.of(1));
  }

  /**
   * A failed machine refuses no connections, so a starting server cannot tell it from a fault of
   * its own network. The pod therefore learns which machines Kubernetes has lost too.
   */
  private JsonObject lostPods() {
    ObservedCluster observed = context.observed();
    String names =
        observed.pods().stream()
            .filter(
                pod -> observed.isOnLostNode(pod) && observed.node(pod.name()).known().isEmpty())
            .map(pod -> pod.name() + "\n")
            .collect(Collectors.joining());
    return names.isEmpty() ? JsonObject.EMPTY : JsonObject.of(StartupFiles.LOST_PODS, names);
  }

  /** Returns whether one pod has the records, and no other pod exists or will be added. */
  private boolean isOnlyPod(RequiredMembers required) {
    return required.pods().size() == 1
        && required.pods().equals(context.safety().topology().pods())
        && required.pods().equals(context.names().pods(context.spec()));
  }

  private JsonObject requirement(RequiredMembers required) {
    return JsonObject.of(StartupFiles.REQUIRED_MEMBERS, String.valueOf(required.count()))
        .overlaidBy(members(required.pods()));
  }

  /** Without a history, it is unknown whether a server has ever created its files on a PVC. */
  private JsonObject requiredPaths(int rack, List<String> namespaces) {
    String paths =
        ReplicatedStorage.requiredPaths(
                appliedSpec(), context.spec(), rack, context.names(), namespaces)
            .stream()
            .map(path -> path + "\n")
            .collect(Collectors.joining());
    return paths.isEmpty() || !hasHistory()
        ? JsonObject.EMPTY
        : JsonObject.of(StartupFiles.MEMBERS_HAVE_DATA, paths);
  }

  /**
   * Returns the entries for a cluster without a calculated minimum. They have two purposes:
   *
   * <ul>
   *   <li>An added pod waits until it reaches one existing member. A new Aerospike node that
   *       reached no member would form a cluster of its own and accept writes.
   *   <li>A member reports that its data files are missing, although it waits for no other pod.
   * </ul>
   */
  private JsonObject withoutRequirement(int rack) {
    List<String> members =
        lastMembers(rack).stream().filter(ConfigMapSteps.existingPods(context)::contains).toList();
    boolean addsPods = !members.containsAll(lastPodOfEachRack());
    JsonObject paths =
        context.names().defaults().reportsMissingFiles()
            ? requiredPaths(rack, keptNamespaces())
            : JsonObject.EMPTY;
    boolean listsMembers =
        addsPods
            ? mayHoldData(members)
            : !paths.isEmpty() && members.containsAll(ConfigMapSteps.existingPods(context));
    return listsMembers ? members(members).overlaidBy(paths) : JsonObject.EMPTY;
  }

  /**
   * Returns the members of the last stable cluster. If the status was lost, the ConfigMap still has
   * them, and keeps them until the cluster is stable again.
   */
  private List<String> lastMembers(int rack) {
    DisruptionState history = context.operatorState().disruption();
    if (history.lastStable().isPresent()) {
      return List.copyOf(history.lastStable().get().pods().keySet());
    }
    return context
        .owned(context.names().configMap(rack))
        .map(configMap -> configMap.body().map("data"))
        .filter(data -> history.hasHistory() && data.has(StartupFiles.MEMBERS_HAVE_DATA))
        .map(StartupFiles::members)
        .orElse(List.of());
  }

  /** Returns the namespaces that are not caches, and whose records the spec keeps in a restart. */
  private List<String> keptNamespaces() {
    return ServerConfig.namespaceNames(context.spec()).stream()
        .filter(name -> !context.spec().lifecycle().cacheNamespaces().contains(name))
        .filter(name -> NonPersistentNamespaces.lossInRollout(context.resource(), name).isEmpty())
        .toList();
  }

  private boolean hasHistory() {
    return context.operatorState().disruption().hasHistory();
  }

  private ClusterSpec appliedSpec() {
    return context.resource().appliedSpec().orElse(context.spec());
  }

  private List<String> lastPodOfEachRack() {
    ClusterSpec spec = context.spec();
    return IntStream.range(0, spec.racks().size())
        .filter(i -> spec.rackSizes().get(i) > 0)
        .mapToObj(i -> context.names().pod(spec.racks().get(i).id(), spec.rackSizes().get(i) - 1))
        .toList();
  }

  /**
   * Returns whether a new pod should wait for these members. If they are all down, waiting is
   * useful only if their PVCs may have data.
   */
  private boolean mayHoldData(List<String> members) {
    return context.observed().startedServers().stream()
            .anyMatch(server -> members.contains(server.pod()))
        || (context.pvcs().all().stream()
                .anyMatch(pvc -> pvc.isBound() && members.contains(pvc.pod()))
            && !context.safety().acceptsInAllNamespaces(Loss.onlyOn(members)));
  }

  private JsonObject members(List<String> pods) {
    ClusterSpec spec = context.spec();
    int port = ServerConfig.of(spec, spec.racks().getFirst()).heartbeatPort();
    return JsonObject.of(
        StartupFiles.MEMBERS,
        pods.stream()
            .map(pod -> context.names().podAddress(pod) + "/" + port + "\n")
            .collect(Collectors.joining()));
  }
}
