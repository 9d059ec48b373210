package io.acko.adapters.kubernetes.write;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.NoResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ObjectKind;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates core/v1 Events.
 *
 * <p>The name of an Event is derived from the involved object's UID and {@link
 * ClusterEvent#dedupKey}. The API server therefore rejects duplicates, even after a crash or a
 * leader change.
 */
public final class KubernetesEventRecorder implements EventRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(KubernetesEventRecorder.class);
  private static final String COMPONENT = "aerospikecluster-controller";

  /** The API server's limit for the message of an Event. */
  private static final int MESSAGE_BYTES = 1024;

  private final RestClient api;
  private final KubernetesFailureMapper mapper;
  private final TimeSource time;
  private final String identity;

  public KubernetesEventRecorder(
      RestClient api, KubernetesFailureMapper mapper, TimeSource time, String identity) {
    this.api = api;
    this.mapper = mapper;
    this.time = time;
    this.identity = identity;
  }

  @Override
  public void record(ClusterResource about, ClusterEvent clusterEvent) {
    record(
        ObjectKind.AEROSPIKE_CLUSTER,
        about.key().namespace(),
        about.key().name(),
        WritePrecondition.of(about),
        clusterEvent);
  }

  /** Records an event for any object. */
  void record(
      ObjectKind kind,
      String namespace,
      String name,
      WritePrecondition seen,
      ClusterEvent clusterEvent) {
    ObjectReference about =
        new ObjectReferenceBuilder()
            .withApiVersion(kind.apiVersion())
            .withKind(kind.kind())
            .withNamespace(namespace)
            .withName(name)
            .withUid(seen.uid().text())
            .withResourceVersion(seen.version().text())
            .build();
    try {
      ApiPath events = ApiPath.collection(about.getNamespace(), "v1", "events");
      handleResponse(about, clusterEvent, api.create(events, event(about, clusterEvent)));
    } catch (RuntimeException e) {
      logFailure(about, clusterEvent, mapper.failure(e).message());
    }
  }

  private static void handleResponse(
      ObjectReference about, ClusterEvent clusterEvent, ApiResponse answer) {
    switch (answer) {
      case Accepted _ -> {}
      case Rejected duplicate when duplicate.reason().equals("AlreadyExists") -> {}
      case Rejected terminating when terminating.answer().hasCause("NamespaceTerminating") -> {}
      case Rejected rejected -> logFailure(about, clusterEvent, rejected.message());
      case NoResponse(Throwable cause) ->
          logFailure(about, clusterEvent, KubernetesFailureMapper.describe(cause));
    }
  }

  private static void logFailure(ObjectReference about, ClusterEvent clusterEvent, String why) {
    LOG.warn(
        "{}/{}: cannot record event {}: {}",
        about.getNamespace(),
        about.getName(),
        clusterEvent.reason(),
        why);
  }

  private JsonObject event(ObjectReference about, ClusterEvent clusterEvent) {
    String now = time.now().truncatedTo(ChronoUnit.SECONDS).toString();
    return JsonConverter.fromModel(
        new EventBuilder()
            .withNewMetadata()
            .withName(name(about, clusterEvent))
            .withNamespace(about.getNamespace())
            .endMetadata()
            .withInvolvedObject(about)
            .withType(type(clusterEvent.severity()))
            .withReason(clusterEvent.reason())
            .withMessage(truncate(clusterEvent.message()))
            .withNewSource()
            .withComponent(COMPONENT)
            .endSource()
            .withReportingComponent(COMPONENT)
            .withReportingInstance(identity)
            .withFirstTimestamp(now)
            .withLastTimestamp(now)
            .withCount(1)
            .build());
  }

  private static String name(ObjectReference about, ClusterEvent clusterEvent) {
    return about.getName() + "." + JsonDigest.of(about.getUid() + '\n' + clusterEvent.dedupKey());
  }

  private static String type(ClusterEvent.Severity severity) {
    return switch (severity) {
      case NORMAL -> "Normal";
      case WARNING -> "Warning";
    };
  }

  /** Truncates a message to the limit without splitting a UTF-8 character. */
  static String truncate(String message) {
    byte[] bytes = message.getBytes(StandardCharsets.UTF_8);
    if (bytes.length <= MESSAGE_BYTES) {
      return message;
    }
    int end = MESSAGE_BYTES - "…".getBytes(StandardCharsets.UTF_8).length;
    while ((bytes[end] & 0xC0) == 0x80) {
      end--;
    }
    return new String(bytes, 0, end, StandardCharsets.UTF_8) + "…";
  }
}
