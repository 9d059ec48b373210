package io.acko.adapters.webhook.server;

import io.acko.application.usecase.AdmitResource;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionResponse;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Dispatches admission requests to {@link AdmitResource}. Always returns a response. */
public final class AdmissionHandler {
  private static final Logger LOG = LoggerFactory.getLogger(AdmissionHandler.class);
  private static final String SCALE = "scale";

  private final AdmitResource admission;

  public AdmissionHandler(AdmitResource admission) {
    this.admission = admission;
  }

  AdmissionResponse handle(WebhookPath target, ReviewRequest review) {
    try {
      return switch (review.operation()) {
        case "CREATE" -> createOrUpdate(target, review, AdmissionOperation.CREATE);
        case "UPDATE" -> createOrUpdate(target, review, AdmissionOperation.UPDATE);
        case "DELETE" -> deletion(target, review);
        case "CONNECT" -> AdmissionResponses.allowed();
        default ->
            AdmissionResponses.badRequest("unsupported operation '" + review.operation() + "'");
      };
    } catch (RuntimeException | StackOverflowError e) {
      LOG.error(
          "Admission request for {} {}/{} failed",
          review.kind(),
          review.namespace(),
          review.name(),
          e);
      return AdmissionResponses.badRequest(
          "internal operator error while handling this request; see the operator log");
    }
  }

  private AdmissionResponse createOrUpdate(
      WebhookPath target, ReviewRequest review, AdmissionOperation operation) {
    return switch (review.subresource()) {
      case "" -> resource(target, review, operation);
      case SCALE -> scale(target, review);
      // Other subresources, such as the status, do not change the spec.
      default -> AdmissionResponses.allowed();
    };
  }

  /** Allows the deletion unless the resource has deletion protection. */
  private AdmissionResponse deletion(WebhookPath target, ReviewRequest review) {
    return review
        .before()
        .filter(_ -> review.subresource().isEmpty() && target.task() == WebhookPath.Task.VALIDATE)
        .map(
            stored ->
                AdmissionResponses.of(
                    review,
                    admission.validate(
                        AdmissionRequest.of(
                            AdmissionOperation.DELETE,
                            target.kind(),
                            Optional.of(stored),
                            stored))))
        .orElse(AdmissionResponses.allowed());
  }

  private AdmissionResponse resource(
      WebhookPath target, ReviewRequest review, AdmissionOperation operation) {
    if (!review.group().equals("acko.io") || !review.kind().equals(target.kind().text())) {
      return AdmissionResponses.badRequest(
          target.path()
              + " cannot handle "
              + (review.kind().isEmpty() ? "a request without a kind" : review.kind())
              + "; check the webhook configuration");
    }
    Optional<JsonObject> object = review.object();
    if (object.isEmpty()) {
      return AdmissionResponses.badRequest("the " + operation + " request has no object");
    }
    AdmissionRequest request =
        AdmissionRequest.of(operation, target.kind(), review.before(), object.get());
    return switch (target.task()) {
      case MUTATE -> defaulted(request);
      case VALIDATE -> AdmissionResponses.of(review, admission.validate(request));
    };
  }

  /** A resource that is being deleted is not defaulted: only its finalizers change. */
  private AdmissionResponse defaulted(AdmissionRequest request) {
    return request.after().at("metadata", "deletionTimestamp").isPresent()
        ? AdmissionResponses.allowed()
        : AdmissionResponses.patched(request.after(), admission.withDefaults(request));
  }

  private AdmissionResponse scale(WebhookPath target, ReviewRequest review) {
    if (target.kind() != ValidatedResourceKind.CLUSTER
        || target.task() != WebhookPath.Task.VALIDATE) {
      return AdmissionResponses.allowed();
    }
    Optional<JsonValue> replicas = review.object().flatMap(scale -> scale.at("spec", "replicas"));
    // The API server omits a zero value.
    Optional<Integer> size = replicas.isEmpty() ? Optional.of(0) : replicas.get().asInteger();
    // The API server copies the UID from the stored cluster, even if its client sent none.
    Optional<Uid> uid =
        review.before().flatMap(scale -> scale.text("metadata", "uid")).map(Uid::new);
    if (uid.isEmpty()) {
      return AdmissionResponses.badRequest("the scale request has no oldObject.metadata.uid");
    }
    ClusterKey key = new ClusterKey(review.namespace(), review.name());
    return size.map(
            desired -> AdmissionResponses.of(review, admission.scale(key, uid.get(), desired)))
        .orElseGet(() -> AdmissionResponses.badRequest("spec.replicas is not an integer"));
  }
}
