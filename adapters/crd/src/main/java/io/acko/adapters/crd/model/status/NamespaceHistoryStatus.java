package io.acko.adapters.crd.model.status;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.placement.Placements;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.RecordedServer;
import io.acko.domain.status.Store;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Where the records of one Aerospike namespace are. {@link NamespaceHistory} has the details. */
record NamespaceHistoryStatus(
    @JsonPropertyDescription(
            "Key of the last cluster that had all records and had finished its migrations.")
        String clusterKey,
    @JsonPropertyDescription("Time at which that cluster was first observed.") Instant startTime,
    @JsonPropertyDescription(
            "Where the records can be. Each entry says that some record may be on only as many of its pods as it has copies.")
        List<PlacementStatus> placements,
    @JsonPropertyDescription("Where each pod keeps the namespace, by pod name.")
        Map<String, StoreStatus> stores) {

  record PlacementStatus(
      @JsonPropertyDescription("Names of the pods.") List<String> pods,
      @JsonPropertyDescription("Number of these pods that have a copy of the record.")
          int copies) {}

  record StoreStatus(
      @JsonPropertyDescription("UID of the pod.") String podUID,
      @JsonPropertyDescription("ID of the server container.") Optional<String> container,
      @JsonPropertyDescription("Kubernetes node of the pod.") Optional<String> node,
      @JsonPropertyDescription("True if the server has crashed or its Kubernetes node is lost.")
          Optional<Boolean> failed,
      @JsonPropertyDescription("UIDs of the pod's PVCs, by PVC name.") Map<String, String> pvcs,
      @JsonPropertyDescription(
              "First data file on a PVC, or none. Absent if the pod's configuration is unknown.")
          Optional<String> file,
      @JsonPropertyDescription("True if the pod has since started without these records.")
          Optional<Boolean> emptied,
      @JsonPropertyDescription("ID of a later server container that has been seen in a cluster.")
          Optional<String> rejoined,
      @JsonPropertyDescription(
              "True if a later server has been in a cluster with more members than replicas.")
          Optional<Boolean> peersMayDropCopies) {

    /** An empty text would be left out of the status. */
    private static final String NO_FILE = "none";

    static StoreStatus of(Store store) {
      RecordedServer server = store.server();
      return new StoreStatus(
          server.pod().text(),
          server.container(),
          server.node(),
          onlyIfTrue(server.failed()),
          mapValues(store.pvcs(), Uid::text),
          store.file().map(path -> path.isEmpty() ? NO_FILE : path),
          onlyIfTrue(store.emptied()),
          store.rejoined(),
          onlyIfTrue(store.peersMayDropCopies()));
    }

    private static Optional<Boolean> onlyIfTrue(boolean value) {
      return value ? Optional.of(true) : Optional.empty();
    }

    Store toDomain() {
      return new Store(
          new RecordedServer(new Uid(podUID), container, failed.orElse(false), node),
          mapValues(pvcs, Uid::new),
          file.map(path -> path.equals(NO_FILE) ? "" : path),
          emptied.orElse(false),
          rejoined,
          peersMayDropCopies.orElse(false));
    }
  }

  static NamespaceHistoryStatus of(NamespaceHistory history) {
    return new NamespaceHistoryStatus(
        history.clusterKey(),
        history.since(),
        history.placements().all().stream()
            .map(one -> new PlacementStatus(one.stores(), one.copies()))
            .toList(),
        mapValues(history.stores(), StoreStatus::of));
  }

  NamespaceHistory toDomain() {
    Placements all = Placements.NONE;
    for (PlacementStatus placement : placements) {
      all = all.remember(placement.pods(), placement.copies());
    }
    return new NamespaceHistory(
        clusterKey, startTime, all, mapValues(stores, StoreStatus::toDomain));
  }
}
