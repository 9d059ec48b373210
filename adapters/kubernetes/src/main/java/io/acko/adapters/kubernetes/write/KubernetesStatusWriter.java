package io.acko.adapters.kubernetes.write;

import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.kubernetes.client.ApiAnswer;
import io.acko.adapters.kubernetes.client.ApiAnswer.Accepted;
import io.acko.adapters.kubernetes.client.ApiAnswer.Rejected;
import io.acko.adapters.kubernetes.client.ApiAnswer.Unanswered;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiServer;
import io.acko.adapters.kubernetes.client.JsonPatch;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.application.port.StatusWriter;
import io.acko.domain.cluster.ResourceVersion;
import io.acko.domain.decision.Precondition;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.document.ListValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.status.ClusterStatus;
import java.util.Optional;

/**
 * Replaces the status through its subresource, if the resource is still the one that was seen.
 *
 * <p>Not an apply: that leaves what another manager wrote, so after taking over from the peer its
 * last error would stand in the status for ever, and every pass would find the status wrong.
 */
public final class KubernetesStatusWriter implements StatusWriter {
  private final ApiServer api;
  private final KubernetesFailureMapper mapper;
  private final String fieldManager;

  public KubernetesStatusWriter(
      ApiServer api, KubernetesFailureMapper mapper, String fieldManager) {
    this.api = api;
    this.mapper = mapper;
    this.fieldManager = fieldManager;
  }

  @Override
  public StepOutcome publish(
      ClusterResource resource, ResourceVersion version, ClusterStatus status) {
    try {
      ApiPath path = ApiPath.of(resource.key()).below("status").with("fieldManager", fieldManager);
      ListValue patch =
          JsonPatch.ofVersion(new Precondition(resource.uid(), version))
              .add("/status", StatusMapping.write(status))
              .build();
      return outcome(resource, version, api.patch(path, ApiServer.Form.JSON_PATCH, patch));
    } catch (RuntimeException mistake) {
      return mapper.outcome(new Unanswered(mistake));
    }
  }

  private StepOutcome outcome(ClusterResource resource, ResourceVersion seen, ApiAnswer answer) {
    return switch (answer) {
      case Accepted same when same.version().equals(Optional.of(seen)) ->
          new StepOutcome.Unchanged();
      case Accepted done -> new StepOutcome.Done(done.version().orElse(ResourceVersion.ZERO));
      case Rejected gone when gone.code() == 404 ->
          new StepOutcome.Superseded(resource.key() + " is gone");
      case Rejected no -> mapper.outcome(no);
      case Unanswered none -> mapper.outcome(none);
    };
  }
}
