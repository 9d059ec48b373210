package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.InheritedPvcs;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.StorageSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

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
   * Returns the members that a ConfigMap lists as having data; empty if no ConfigMap does, or if
   * none of these members has a PVC any more. A new cluster has no such entry.
   */
  static Optional<StableClusterSnapshot> inConfigMaps(SafetyContext context) {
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
      return Optional.empty();
    }
    // With five members of which four are required, for example, each record has two copies.
    int required = StartupFiles.number(published.get(), StartupFiles.REQUIRED_MEMBERS).orElse(1);
    return Optional.of(snapshot(context, members, members.size() - required + 1));
  }

  /**
   * Returns the pods whose PVCs are older than their StatefulSet, which may not exist yet; empty if
   * there are none. Those PVCs may be blank, so the result matters only once a cluster serves
   * records without these pods.
   */
  static Optional<StableClusterSnapshot> onOlderPvcs(SafetyContext context) {
    ObservedCluster observed = context.observed();
    List<String> pods = new ArrayList<>(InheritedPvcs.of(observed).pods());
    for (RackStatefulSet set : context.topology().statefulSets()) {
      set.pods().stream()
          .filter(
              pod -> pvcsOf(observed, pod).stream().anyMatch(pvc -> pvc.isOlderThan(set.object())))
          .forEach(pods::add);
    }
    return pods.isEmpty() ? Optional.empty() : Optional.of(snapshot(context, pods, pods.size()));
  }

  /**
   * Returns the snapshot of these pods, for the namespaces that are stored on PVCs.
   *
   * @param copies the most copies that every record is known to have. If it is 1, each pod may have
   *     the only copy of a record
   */
  private static StableClusterSnapshot snapshot(
      SafetyContext context, List<String> pods, int copies) {
    ObservedCluster observed = context.observed();
    SortedMap<String, Integer> replicas =
        new TreeMap<>(ReplicationFactors.of(context.spec()).byNamespace());
    replicas
        .keySet()
        .removeAll(NonPersistentNamespaces.namespaces(context.spec(), observed.names()));
    replicas.replaceAll(
        (_, factor) -> Math.min(Math.min(factor, pods.size()), Math.max(2, copies)));

    SortedMap<String, Uid> uids = new TreeMap<>();
    SortedMap<String, String> containers = new TreeMap<>();
    SortedMap<String, String> pvcs = new TreeMap<>();
    for (String name : pods) {
      Optional<ObservedPod> running =
          context
              .pod(name)
              .filter(pod -> pod.isServerStarted() && !pod.containers().reportedMissingData());
      uids.put(name, running.map(ObservedPod::uid).orElse(EARLIER_POD));
      running
          .flatMap(pod -> pod.containers().containerRunId())
          .ifPresent(id -> containers.put(name, id));
      pvcs.putAll(pvcUids(observed, name));
    }
    return new StableClusterSnapshot(
        StableClusterSnapshot.NEVER_OBSERVED,
        uids,
        context.now(),
        new StorageSnapshot(replicas, containers, pvcs),
        copies <= 1 && pods.size() > 1 ? pods : List.of());
  }

  /**
   * Returns the UID of each PVC of the pod. If a PVC with data files is gone, it counts as emptied.
   */
  private static SortedMap<String, String> pvcUids(ObservedCluster observed, String pod) {
    ObjectNames names = observed.names();
    SortedMap<String, String> uids = new TreeMap<>();
    observed.spec().racks().stream()
        .filter(rack -> pod.startsWith(names.statefulSet(rack.id()).name() + "-"))
        .flatMap(rack -> NamespaceStorage.of(observed.spec(), rack, names).stream())
        .filter(namespace -> namespace.lossOnRestart().isEmpty())
        .flatMap(namespace -> namespace.files().stream())
        .map(file -> ObjectNames.pvc(file.volume(), pod).name())
        .forEach(pvc -> uids.put(pvc, StorageSnapshot.EMPTIED));
    pvcsOf(observed, pod).forEach(pvc -> uids.put(pvc.ref().name(), pvc.uid().text()));
    return uids;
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
