package io.acko.adapters.webhook.server;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.adapters.crd.mapping.JsonPatches;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.api.model.StatusCause;
import io.fabric8.kubernetes.api.model.StatusCauseBuilder;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionResponse;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionResponseBuilder;
import io.fabric8.kubernetes.api.model.admission.v1.AdmissionReviewBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;

/** Builds the responses to admission requests. */
public final class AdmissionResponses {
  private static final int BAD_REQUEST = 400;
  private static final int UNPROCESSABLE_ENTITY = 422;

  /**
   * The maximum length of a denial message, in characters. Errors that do not fit are replaced by
   * one line, such as "and 3 more errors".
   */
  private static final int MAX_MESSAGE_LENGTH = 32 * 1024;

  private AdmissionResponses() {}

  public static AdmissionResponse allowed() {
    return new AdmissionResponseBuilder().withAllowed(true).build();
  }

  /** Allows the request, with a JSON Patch if the two objects differ. */
  public static AdmissionResponse patched(JsonObject requested, JsonObject defaulted) {
    if (requested.equals(defaulted)) {
      return allowed();
    }
    byte[] patch =
        JsonPrinter.print(JsonPatches.diff(requested, defaulted)).getBytes(StandardCharsets.UTF_8);
    return allowed()
        .edit()
        .withPatchType("JSONPatch")
        .withPatch(Base64.getEncoder().encodeToString(patch))
        .build();
  }

  /** Allows or denies the request according to the result of validation. */
  public static AdmissionResponse of(ReviewRequest review, AdmissionResult admission) {
    AdmissionResponse response =
        switch (admission) {
          case AdmissionResult.Allowed _ -> allowed();
          case AdmissionResult.Denied(List<ValidationFinding> errors, _) -> invalid(review, errors);
        };
    return response.edit().withWarnings(AdmissionWarnings.of(admission.warnings())).build();
  }

  /**
   * Denies a request that could not be validated, for example because the request is malformed or
   * the operator had an internal error. The resource itself may be valid.
   */
  public static AdmissionResponse badRequest(String message) {
    return denied(
        new StatusBuilder().withCode(BAD_REQUEST).withReason("BadRequest").withMessage(message));
  }

  /** Wraps a response into the AdmissionReview that answers the request with this UID. */
  public static JsonObject review(String uid, AdmissionResponse response) {
    return JsonConverter.fromModel(
        new AdmissionReviewBuilder().withResponse(response.edit().withUid(uid).build()).build());
  }

  /**
   * Denies an invalid resource. Each error becomes a line of the message and an entry in {@code
   * details.causes}, because kubectl prints one line per cause.
   */
  private static AdmissionResponse invalid(ReviewRequest review, List<ValidationFinding> errors) {
    List<ValidationFinding> shown = truncate(errors);
    int more = errors.size() - shown.size();
    String message =
        shown.stream().map(error -> oneLine(error.text())).collect(Collectors.joining("\n"))
            + (more > 0 ? "\nand " + more + " more errors" : "");
    return denied(
        new StatusBuilder()
            .withCode(UNPROCESSABLE_ENTITY)
            .withReason("Invalid")
            .withMessage(message)
            .withNewDetails()
            .withGroup(review.group())
            .withKind(review.kind())
            .withName(review.name())
            .withCauses(shown.stream().map(AdmissionResponses::cause).toList())
            .endDetails());
  }

  private static AdmissionResponse denied(StatusBuilder status) {
    return new AdmissionResponseBuilder()
        .withAllowed(false)
        .withStatus(status.withStatus("Failure").build())
        .build();
  }

  /** Returns as many errors as fit into the message, and at least the first. */
  private static List<ValidationFinding> truncate(List<ValidationFinding> errors) {
    int length = 0;
    for (int i = 0; i < errors.size(); i++) {
      length += errors.get(i).text().length() + 1;
      if (length > MAX_MESSAGE_LENGTH) {
        return errors.subList(0, Math.max(1, i));
      }
    }
    return errors;
  }

  private static StatusCause cause(ValidationFinding error) {
    return new StatusCauseBuilder()
        .withReason("FieldValueInvalid")
        .withField(error.path())
        .withMessage(oneLine(error.message() + "; " + error.fix() + " [" + error.rule() + "]"))
        .build();
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\p{Cntrl}+", " ");
  }
}
