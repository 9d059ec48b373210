package io.acko.adapters.simulation.operator;

import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads clusters, their events and their pods from the store, for the CLI. */
final class StoreClusterReader implements ClusterReader {
  private final ObjectStore store;

  StoreClusterReader(ObjectStore store) {
    this.store = store;
  }

  @Override
  public ReadResult<JsonObject> stored(ClusterKey key) {
    return ReadResult.of(store.get(ObjectKey.of(key)).map(StoreClusterReader::whole));
  }

  @Override
  public Reading<List<JsonObject>> list(Optional<String> namespace) {
    return new Reading.Known<>(
        store.list(Kinds.CLUSTER).stream()
            .filter(cluster -> namespace.map(cluster.key().namespace()::equals).orElse(true))
            .map(StoreClusterReader::whole)
            .toList());
  }

  private static JsonObject whole(StoredObject cluster) {
    return cluster
        .body()
        .with("apiVersion", JsonValue.of(ObjectKind.AEROSPIKE_CLUSTER.apiVersion()))
        .with("kind", JsonValue.of(ObjectKind.AEROSPIKE_CLUSTER.kind()))
        .with("status", StatusMapping.write(cluster.clusterStatus()));
  }

  @Override
  public Reading<List<Event>> events(ClusterKey key, Uid uid) {
    return new Reading.Known<>(
        store.list(Kinds.EVENT).stream()
            .map(StoredObject::written)
            .filter(event -> event.text("regarding").equals(Optional.of(uid.text())))
            .map(StoreClusterReader::toEvent)
            .toList());
  }

  @Override
  public Reading<Map<String, String>> podNodes(ClusterKey key) {
    Map<String, String> nodes = new TreeMap<>();
    for (StoredObject pod : store.list(Kinds.POD)) {
      Map<String, String> labels = pod.metadata().map("labels").texts();
      if (pod.key().namespace().equals(key.namespace())
          && labels.entrySet().containsAll(new ObjectNames(key).selector().entrySet())
          && !pod.pod().node().isEmpty()) {
        nodes.put(pod.key().name(), pod.pod().node());
      }
    }
    return new Reading.Known<>(nodes);
  }

  /** Reports no zone to the CLI, although the simulated Kubernetes nodes have zones. */
  @Override
  public Optional<String> zone(String node) {
    return Optional.empty();
  }

  private static Event toEvent(JsonObject event) {
    return new Event(
        event.text("type").equals(Optional.of("Warning"))
            ? ClusterEvent.Severity.WARNING
            : ClusterEvent.Severity.NORMAL,
        event.text("reason").orElse(""),
        event.text("message").orElse(""),
        event.text("lastTimestamp").map(Instant::parse));
  }
}
