package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.facts.NamespacePresence;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.disruption.records.RecordLocations;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.placement.Placements;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.InheritedPvcs;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.RecordedServer;
import io.acko.domain.status.Store;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Reconstructs which pods hold the records of a cluster whose status has no history.
 *
 * <p>The status is missing after a restore of the Kubernetes objects, or when a cluster is created
 * again on its old PVCs. The servers that run first may then lack records, so the operator must not
 * take them for the whole cluster. With the assumed holders as its history, the operator waits for
 * missing pods and reports losses in the same way as for any other cluster.
 */
final class AssumedHolders {
  /** Stands for the pod that had the records, if its server does not run any more. */
  private static final Uid EARLIER_POD = new Uid("unknown");

  private AssumedHolders() {}

  /**
   * Returns the history with the members that a ConfigMap lists as having data; empty if no
   * ConfigMap does, or if none of these members has a PVC any more. A new cluster has no such
   * entry.
   */
  static SortedMap<String, NamespaceHistory> inConfigMaps(SafetyContext context) {
    ObservedCluster observed = context.observed();
    Optional<JsonObject> published =
        observed
            .objects(ObjectKind.CONFIG_MAP)
            .filter(observed.resource()::manages)
            .map(configMap -> configMap.body().map("data"))
            .filter(data -> !data.text(StartupFiles.MEMBERS_HAVE_DATA).orElse("").isEmpty())
            .findFirst();
    List<String> members = published.map(StartupFiles::members).orElse(List.of());
    if (members.stream().allMatch(pod -> pvcsOf(observed, pod).isEmpty())) {
      return Collections.emptySortedMap();
    }
    // With five members of which four are required, for example, each record has two copies.
    int required = StartupFiles.number(published.get(), StartupFiles.REQUIRED_MEMBERS).orElse(1);
    return history(context, members, members.size() - required + 1);
  }

  /**
   * Returns the history with the pods whose PVCs are older than their StatefulSet, which may not
   * exist yet. Those PVCs may be blank, so the result is empty unless a cluster serves without pods
   * that could have all copies of a record.
   */
  static SortedMap<String, NamespaceHistory> onOlderPvcs(SafetyContext context) {
    ObservedCluster observed = context.observed();
    List<String> pods = new ArrayList<>(InheritedPvcs.of(observed).pods());
    for (RackStatefulSet set : context.topology().statefulSets()) {
      set.pods().stream()
          .filter(
              pod -> pvcsOf(observed, pod).stream().anyMatch(pvc -> pvc.isOlderThan(set.object())))
          .forEach(pods::add);
    }
    SortedMap<String, NamespaceHistory> assumed = history(context, pods, pods.size());
    RecordLocations locations =
        RecordLocations.of(
            observed, context.operatorState().withDisruption(one -> one.withNamespaces(assumed)));
    boolean isMissed =
        FormedCluster.allOf(observed).stream()
            .filter(FormedCluster::isFullyObserved)
            .anyMatch(one -> locations.stored().stream().anyMatch(all -> lacksRecords(one, all)));
    return isMissed ? assumed : Collections.emptySortedMap();
  }

  private static boolean lacksRecords(FormedCluster cluster, NamespaceRecords records) {
    List<String> withRecords = cluster.pods().stream().filter(records.intact()::contains).toList();
    return !records.history().placements().isComplete(withRecords);
  }

  /**
   * Returns the history of each namespace that is stored on PVCs.
   *
   * @param copies the most copies that every record is known to have
   */
  private static SortedMap<String, NamespaceHistory> history(
      SafetyContext context, List<String> pods, int copies) {
    SortedMap<String, Integer> factors =
        new TreeMap<>(ReplicationFactors.of(context.spec()).byNamespace());
    factors
        .keySet()
        .removeAll(NonPersistentNamespaces.namespaces(context.spec(), context.observed().names()));
    SortedMap<String, NamespaceHistory> all = new TreeMap<>();
    factors.forEach(
        (name, factor) -> {
          List<String> holders = NamespacePresence.podsWithNamespace(context, pods, name);
          SortedMap<String, Store> stores = new TreeMap<>();
          holders.forEach(pod -> stores.put(pod, store(context, pod, name)));
          if (!holders.isEmpty()) {
            all.put(
                name,
                NamespaceHistory.startingAt(context.now())
                    .withPlacements(Placements.of(holders, Math.min(factor, copies)))
                    .withStores(stores));
          }
        });
    return all;
  }

  /** A store counts as emptied if a PVC with its data files is gone. */
  private static Store store(SafetyContext context, String pod, String namespace) {
    RecordedServer server =
        context
            .pod(pod)
            .filter(one -> one.isServerStarted() && !one.containers().reportedMissingData())
            .map(one -> new RecordedServer(one.uid(), one.containers().containerRunId()))
            .orElse(new RecordedServer(EARLIER_POD, Optional.empty()));
    SortedMap<String, Uid> pvcs = new TreeMap<>();
    pvcsOf(context.observed(), pod).forEach(pvc -> pvcs.put(pvc.ref().name(), pvc.uid()));
    boolean lacksPvc =
        dataPvcs(context.observed(), pod, namespace).anyMatch(name -> !pvcs.containsKey(name));
    return new Store(server, pvcs, /* file= */ Optional.empty(), lacksPvc);
  }

  private static Stream<String> dataPvcs(ObservedCluster observed, String pod, String namespace) {
    ObjectNames names = observed.names();
    return observed.spec().racks().stream()
        .filter(rack -> pod.startsWith(names.statefulSet(rack.id()).name() + "-"))
        .flatMap(rack -> NamespaceStorage.of(observed.spec(), rack, names).stream())
        .filter(storage -> storage.name().equals(namespace))
        .flatMap(storage -> storage.files().stream())
        .map(file -> ObjectNames.pvc(file.volume(), pod).name());
  }

  /** A PVC counts even if it is not bound, because a restored one may bind only with its pod. */
  private static List<ObservedObject> pvcsOf(ObservedCluster observed, String pod) {
    return observed
        .objects(ObjectKind.PERSISTENT_VOLUME_CLAIM)
        .filter(pvc -> pvc.ref().name().endsWith("-" + pod))
        .filter(pvc -> !pvc.terminating() && !ClusterPvcs.isMarkedStale(pvc))
        .toList();
  }
}
