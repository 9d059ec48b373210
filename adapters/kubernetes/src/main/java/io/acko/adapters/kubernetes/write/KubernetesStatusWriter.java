package io.acko.adapters.kubernetes.write;

import io.acko.adapters.crd.mapping.StatusMapping;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.ApiResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Accepted;
import io.acko.adapters.kubernetes.client.ApiResponse.NoResponse;
import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.adapters.kubernetes.client.GuardedJsonPatch;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.ClusterStatus;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces the status with a conditional JSON Patch.
 *
 * <p>Server-side apply is not used, because it would keep fields of other field managers. After a
 * takeover, the Go operator's last error would stay in the status, and every reconcile would try to
 * correct it.
 *
 * <p>The write is strict. Under the CRD of an earlier version, the API server would otherwise drop
 * new fields without an error, and with them the history that protects the records.
 */
public final class KubernetesStatusWriter implements StatusWriter {
  /** The API server quotes the whole patch first, and names the fields at the end. */
  private static final Pattern UNKNOWN_FIELD =
      Pattern.compile("strict decoding error: unknown field \"([^\"]+)\"");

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
  public StepOutcome update(
      ClusterResource resource, ResourceVersion version, ClusterStatus status) {
    return replace(
        ApiPath.of(resource.key()),
        resource.key().toString(),
        new WritePrecondition(resource.uid(), version),
        () -> StatusMapping.write(status));
  }

  /** Replaces the status of any custom resource. Never throws. */
  StepOutcome replace(
      ApiPath resource, String name, WritePrecondition seen, Supplier<JsonObject> status) {
    try {
      ApiPath path =
          resource
              .below("status")
              .with("fieldManager", fieldManager)
              .with("fieldValidation", "Strict");
      JsonArray patch = GuardedJsonPatch.ofVersion(seen).add("/status", status.get()).build();
      ApiResponse answer = api.patch(path, RestClient.ContentType.JSON_PATCH, patch);
      if (answer instanceof Accepted same && same.version().equals(Optional.of(seen.version()))) {
        return new StepOutcome.Unchanged();
      }
      if (answer instanceof Rejected rejected) {
        Matcher unknown = UNKNOWN_FIELD.matcher(rejected.message());
        if (unknown.find()) {
          return outdatedCrd(unknown.group(1));
        }
      }
      return answer.isNotFound()
          ? new StepOutcome.Conflict(name + " is gone")
          : mapper.outcome(answer);
    } catch (RuntimeException e) {
      return mapper.outcome(new NoResponse(e));
    }
  }

  private static StepOutcome outdatedCrd(String field) {
    return new StepOutcome.Failed(
        new Failure.Rejected(
            FailureReason.OBJECT_INVALID,
            "the installed CRD is outdated, because it lacks the field "
                + field
                + "; run: acko crds | kubectl apply --server-side --force-conflicts -f -"));
  }
}
