package io.acko.adapters.kubernetes.write;

import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.adapters.kubernetes.client.ApiResponse.Unanswered;
import io.acko.adapters.kubernetes.client.GuardedJsonPatch;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.domain.json.JsonArray;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterStatus;
import java.util.Optional;

/**
 * Replaces the status through its subresource, if the resource is still the one that was seen.
 *
 * <p>Not an apply: that leaves what another manager wrote, so after taking over from the peer its
 * last error would stand in the status for ever, and every pass would find the status wrong.
 */
public final class KubernetesStatusWriter implements StatusWriter {
  private final RestClient api;
  private final KubernetesFailureMapper mapper;
  private final String fieldManager;

  public KubernetesStatusWriter(
      RestClient api, KubernetesFailureMapper mapper, String fieldManager) {
    this.api = api;
    this.mapper = mapper;
    this.fieldManager = fieldManager;
  }

  @Override
  public StepOutcome publish(
      ClusterResource resource, ResourceVersion version, ClusterStatus status) {
    try {
      ApiPath path = ApiPath.of(resource.key()).below("status").with("fieldManager", fieldManager);
      JsonArray patch =
          GuardedJsonPatch.ofVersion(new WritePrecondition(resource.uid(), version))
              .add("/status", StatusMapping.write(status))
              .build();
      return outcome(resource, version, api.patch(path, RestClient.ContentType.JSON_PATCH, patch));
    } catch (RuntimeException mistake) {
      return mapper.outcome(new Unanswered(mistake));
    }
  }

  private StepOutcome outcome(ClusterResource resource, ResourceVersion seen, ApiResponse answer) {
    return switch (answer) {
      case Accepted same when same.version().equals(Optional.of(seen)) ->
          new StepOutcome.Unchanged();
      case Accepted done -> new StepOutcome.Done(done.version().orElse(ResourceVersion.ZERO));
      case Rejected gone when gone.code() == 404 ->
          new StepOutcome.Conflict(resource.key() + " is gone");
      case Rejected no -> mapper.outcome(no);
      case Unanswered none -> mapper.outcome(none);
    };
  }
}
