package io.acko.adapters.webhook.server;

import io.acko.application.usecase.AdmitResource;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.rules.ResourceKind;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterKey;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionResponse;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the use case what a review asks, and answers every review. */
public final class AdmissionHandler {
  private static final Logger LOG = LoggerFactory.getLogger(AdmissionHandler.class);
  private static final String SCALE = "scale";

  private final AdmitResource admission;

  public AdmissionHandler(AdmitResource admission) {
    this.admission = admission;
  }

  AdmissionResponse answer(WebhookPath target, ReviewRequest review) {
    try {
      return switch (review.operation()) {
        case "CREATE" -> judged(target, review, AdmissionOperation.CREATE);
        case "UPDATE" -> judged(target, review, AdmissionOperation.UPDATE);
        case "DELETE" -> deletion(target, review);
        case "CONNECT" -> AdmissionResponses.allowed();
        default ->
            AdmissionResponses.badRequest(
                "the operation '" + review.operation() + "' is none of the API's");
      };
    } catch (RuntimeException | StackOverflowError mistake) {
      LOG.error(
          "a review of {} {}/{} could not be judged",
          review.kind(),
          review.namespace(),
          review.name(),
          mistake);
      return AdmissionResponses.badRequest(
          "the operator made a mistake while it judged this; its log tells more");
    }
  }

  private AdmissionResponse judged(
      WebhookPath target, ReviewRequest review, AdmissionOperation operation) {
    return switch (review.subresource()) {
      case "" -> resource(target, review, operation);
      case SCALE -> scale(target, review);
      // The status and whatever else there will be say nothing about what is wanted.
      default -> AdmissionResponses.allowed();
    };
  }

  /** Nothing is held back but what bears the wish for it. */
  private AdmissionResponse deletion(WebhookPath target, ReviewRequest review) {
    return review
        .before()
        .filter(_ -> review.subresource().isEmpty() && target.task() == WebhookPath.Task.VALIDATE)
        .map(
            stored ->
                AdmissionResponses.of(
                    review,
                    admission.judge(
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
              + " is asked about "
              + (review.kind().isEmpty() ? "nothing" : review.kind())
              + "; the webhook configuration is wrong");
    }
    Optional<JsonObject> object = review.object();
    if (object.isEmpty()) {
      return AdmissionResponses.badRequest("the review of a " + operation + " has no object");
    }
    AdmissionRequest request =
        AdmissionRequest.of(operation, target.kind(), review.before(), object.get());
    return switch (target.task()) {
      case MUTATE -> defaulted(request);
      case VALIDATE -> AdmissionResponses.of(review, admission.judge(request));
    };
  }

  /** A resource on its way out changes only to lose its finalizers, and is left as it is. */
  private AdmissionResponse defaulted(AdmissionRequest request) {
    return request.after().at("metadata", "deletionTimestamp").isPresent()
        ? AdmissionResponses.allowed()
        : AdmissionResponses.patched(request.after(), admission.withDefaults(request));
  }

  private AdmissionResponse scale(WebhookPath target, ReviewRequest review) {
    if (target.kind() != ResourceKind.CLUSTER || target.task() != WebhookPath.Task.VALIDATE) {
      return AdmissionResponses.allowed();
    }
    Optional<JsonValue> replicas = review.object().flatMap(scale -> scale.at("spec", "replicas"));
    // Go leaves out what is zero.
    Optional<Integer> size = replicas.isEmpty() ? Optional.of(0) : replicas.get().asInteger();
    return size.map(
            wanted ->
                AdmissionResponses.of(
                    review,
                    admission.scale(new ClusterKey(review.namespace(), review.name()), wanted)))
        .orElseGet(() -> AdmissionResponses.badRequest("spec.replicas is not a whole number"));
  }
}
