package io.acko.adapters.kubernetes.read;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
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
  public Reading<List<Event>> events(ClusterKey key, Uid uid) {
    ApiPath path =
        ApiPath.collection(key.namespace(), "v1", "events")
            .with("fieldSelector", "involvedObject.uid=" + uid.text());
    return switch (reader.list(path)) {
      case Reading.Known<JsonObject>(JsonObject list) ->
          new Reading.Known<>(
              list.list("items").maps().stream()
                  .map(KubernetesClusterReader::toEvent)
                  .sorted(Comparator.comparing(event -> event.at().orElse(Instant.EPOCH)))
                  .toList());
      case Reading.Unknown<JsonObject>(String why) -> new Reading.Unknown<>(why);
    };
  }

  @Override
  public Reading<Map<String, String>> podNodes(ClusterKey key) {
    ApiPath path =
        ApiPath.collection(key.namespace(), "v1", ObjectKind.POD.plural())
            .with("labelSelector", new ObjectNames(key).selectorText());
    return switch (reader.list(path)) {
      case Reading.Known<JsonObject>(JsonObject list) -> {
        Map<String, String> nodes = new TreeMap<>();
        for (JsonObject pod : list.list("items").maps()) {
          pod.text("spec", "nodeName")
              .ifPresent(node -> nodes.put(pod.text("metadata", "name").orElse(""), node));
        }
        yield new Reading.Known<>(nodes);
      }
      case Reading.Unknown<JsonObject>(String why) -> new Reading.Unknown<>(why);
    };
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
            .flatMap(text -> time(text).stream())
            .findFirst());
  }

  private static Optional<Instant> time(String text) {
    try {
      return Optional.of(OffsetDateTime.parse(text).toInstant());
    } catch (DateTimeParseException noTime) {
      return Optional.empty();
    }
  }
}
