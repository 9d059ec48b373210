package io.acko.adapters.kubernetes.read;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Timestamps;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads a cluster, its Events and its pods with one request each. */
public final class KubernetesClusterReader implements ClusterReader {
  private final UncachedReader reader;

  public KubernetesClusterReader(UncachedReader reader) {
    this.reader = reader;
  }

  @Override
  public ReadResult<JsonObject> stored(ClusterKey key) {
    return reader.cluster(key);
  }

  @Override
  public Reading<List<JsonObject>> list(Optional<String> namespace) {
    ObjectKind kind = ObjectKind.AEROSPIKE_CLUSTER;
    return reader.items(
        namespace
            .map(one -> ApiPath.collection(one, kind.apiVersion(), kind.plural()))
            .orElseGet(() -> ApiPath.inAllNamespaces(kind)));
  }

  @Override
  public Reading<List<Event>> events(ClusterKey key, Uid uid) {
    ApiPath path = ApiPath.events(key.namespace(), uid);
    Comparator<Event> byTime = Comparator.comparing(event -> event.at().orElse(Instant.EPOCH));
    return reader
        .items(path)
        .map(all -> all.stream().map(KubernetesClusterReader::toEvent).sorted(byTime).toList());
  }

  @Override
  public Reading<Map<String, String>> podNodes(ClusterKey key) {
    ApiPath path =
        ApiPath.collection(key.namespace(), "v1", ObjectKind.POD.plural())
            .with("labelSelector", new ObjectNames(key).selectorText());
    return reader.items(path).map(KubernetesClusterReader::nodesOf);
  }

  private static Map<String, String> nodesOf(List<JsonObject> pods) {
    Map<String, String> nodes = new TreeMap<>();
    for (JsonObject pod : pods) {
      pod.text("spec", "nodeName")
          .ifPresent(node -> nodes.put(pod.text("metadata", "name").orElse(""), node));
    }
    return nodes;
  }

  @Override
  public Optional<String> zone(String node) {
    return reader
        .object(ApiPath.clusterScoped("v1", "nodes", node), "Nodes")
        .found()
        .flatMap(found -> found.text("metadata", "labels", "topology.kubernetes.io/zone"));
  }

  private static Event toEvent(JsonObject event) {
    return new Event(
        event.text("type").equals(Optional.of("Warning"))
            ? ClusterEvent.Severity.WARNING
            : ClusterEvent.Severity.NORMAL,
        event.text("reason").orElse(""),
        event.text("message").orElse(""),
        Stream.of(
                event.text("series", "lastObservedTime"),
                event.text("lastTimestamp"),
                event.text("eventTime"),
                event.text("metadata", "creationTimestamp"))
            .flatMap(Optional::stream)
            .flatMap(text -> Timestamps.parse(text).stream())
            .findFirst());
  }
}
