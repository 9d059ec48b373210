package io.acko.adapters.kubernetes.write;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.adapters.kubernetes.client.ApiResponse.Unanswered;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ObjectKind;
import io.fabric8.kubernetes.api.model.EventBuilder;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells notices as core/v1 events.
 *
 * <p>An event's name follows from what happened and to whom, so the API server itself refuses the
 * second telling, whoever tells it and after whatever crash.
 */
public final class KubernetesEventRecorder implements EventRecorder {
  private static final Logger LOG = LoggerFactory.getLogger(KubernetesEventRecorder.class);
  private static final String COMPONENT = "aerospikecluster-controller";

  /** The API server's own limit. */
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
  public void tell(ClusterResource about, ClusterEvent notice) {
    try {
      ApiPath events = ApiPath.collection(about.key().namespace(), "v1", "events");
      judge(about, notice, api.create(events, event(about, notice)));
    } catch (RuntimeException mistake) {
      lost(about, notice, mapper.failure(mistake).message());
    }
  }

  private static void judge(ClusterResource about, ClusterEvent notice, ApiResponse answer) {
    switch (answer) {
      case Accepted _ -> {}
      case Rejected told when told.reason().equals("AlreadyExists") -> {}
      case Rejected ending when ending.hasCause("NamespaceTerminating") -> {}
      case Rejected no -> lost(about, notice, no.message());
      case Unanswered(Throwable cause) -> lost(about, notice, String.valueOf(cause));
    }
  }

  private static void lost(ClusterResource about, ClusterEvent notice, String why) {
    LOG.warn("{}: the event {} could not be written: {}", about.key(), notice.reason(), why);
  }

  private JsonObject event(ClusterResource about, ClusterEvent notice) {
    String now = time.now().truncatedTo(ChronoUnit.SECONDS).toString();
    return JsonConverter.fromModel(
        new EventBuilder()
            .withNewMetadata()
            .withName(name(about, notice))
            .withNamespace(about.key().namespace())
            .endMetadata()
            .withNewInvolvedObject()
            .withApiVersion(ObjectKind.AEROSPIKE_CLUSTER.apiVersion())
            .withKind(ObjectKind.AEROSPIKE_CLUSTER.kind())
            .withNamespace(about.key().namespace())
            .withName(about.key().name())
            .withUid(about.uid().text())
            .withResourceVersion(about.version().text())
            .endInvolvedObject()
            .withType(type(notice.severity()))
            .withReason(notice.reason())
            .withMessage(cut(notice.message()))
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

  private static String name(ClusterResource about, ClusterEvent notice) {
    return about.key().name() + "." + JsonDigest.of(about.uid().text() + '\n' + notice.once());
  }

  private static String type(ClusterEvent.Severity severity) {
    return switch (severity) {
      case NORMAL -> "Normal";
      case WARNING -> "Warning";
    };
  }

  /** The beginning of a text that fits, without half a character at its end. */
  static String cut(String message) {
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
