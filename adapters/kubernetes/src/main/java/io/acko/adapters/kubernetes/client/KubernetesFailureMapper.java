package io.acko.adapters.kubernetes.client;

import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.StepOutcome;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Maps API server responses and exceptions to step outcomes.
 *
 * <p>A failure is permanent only if the request body alone causes it. Errors from webhooks,
 * admission policies, quotas and RBAC can clear without a spec change.
 */
public final class KubernetesFailureMapper {
  private static final int MAX_MESSAGE_LENGTH = 1024;
  private static final int MAX_CAUSES = 5;

  private static final Pattern DENIED =
      Pattern.compile(
          "admission webhook \".*\" denied the request|ValidatingAdmissionPolicy '.*denied request",
          Pattern.DOTALL);

  /** Messages of 400 and 500 responses that indicate a malformed body. */
  private static final Pattern MALFORMED =
      Pattern.compile(
          "strict decoding error|failed to create typed patch object|error decoding|unable to decode"
              + "|cannot unmarshal|cannot be handled as|does not match the expected"
              + "|etcdserver: request is too large|trying to send message larger than max");

  /** A 403 with this text is permanent: the storage class does not support volume expansion. */
  private static final String NOT_RESIZABLE = "pvc can be resized";

  /** The retry delay after a PDB has blocked an eviction. */
  private static final Duration EVICTION_RETRY = Duration.ofSeconds(30);

  /** Sends a write request and maps its response to an outcome. Never throws. */
  public StepOutcome write(Supplier<ApiResponse> request) {
    try {
      return outcome(request.get());
    } catch (RuntimeException e) {
      return outcome(new ApiResponse.NoResponse(e));
    }
  }

  /** Like {@link #write}, for a deletion. An object that is already gone is unchanged. */
  public StepOutcome delete(Supplier<ApiResponse> request) {
    StepOutcome outcome = write(request);
    return outcome instanceof StepOutcome.Failed(Failure failure)
            && failure.reason() == FailureReason.NOT_FOUND
        ? new StepOutcome.Unchanged()
        : outcome;
  }

  /** Maps the response to a write. */
  public StepOutcome outcome(ApiResponse response) {
    return switch (response) {
      case ApiResponse.Accepted done -> new StepOutcome.Done(ObservedObject.versionOf(done.body()));
      case Rejected rejected -> classify(rejected);
      case ApiResponse.NoResponse(Throwable cause) -> failed(failure(cause));
    };
  }

  private static StepOutcome classify(Rejected response) {
    if (DENIED.matcher(response.message()).find()) {
      return rejected(FailureReason.WEBHOOK_DENIED, response);
    }
    return switch (response.code()) {
      case 400, 413 -> badRequest(response);
      case 401 -> rejected(FailureReason.UNAUTHORIZED, response);
      case 403 -> forbidden(response);
      case 404 -> rejected(FailureReason.NOT_FOUND, response);
      case 408, 504 ->
          failed(new Failure.NoResponse(FailureReason.TIMEOUT, truncate(response.message())));
      case 409 -> conflict(response);
      case 422 -> invalid(response);
      case 429 -> tooMany(response);
      default -> response.code() >= 500 ? serverError(response) : unexpected(response);
    };
  }

  /** Classifies an exception. The request may have been applied. */
  public Failure failure(Throwable thrown) {
    Throwable cause = thrown;
    for (int depth = 0; depth < 10; depth++) {
      if (cause instanceof TimeoutException || cause instanceof InterruptedIOException) {
        return new Failure.NoResponse(FailureReason.TIMEOUT, text(cause));
      }
      if (cause instanceof IOException) {
        return new Failure.NoResponse(FailureReason.UNREACHABLE, text(cause));
      }
      Throwable deeper = cause.getCause();
      if (deeper == null) {
        break;
      }
      cause = deeper;
    }
    return new Failure.Unexpected(text(thrown));
  }

  /** Returns the outcome for an object or field that has another owner or field manager. */
  public static StepOutcome conflictingOwner(String message) {
    return failed(new Failure.Rejected(FailureReason.CONFLICTING_OWNER, truncate(message)));
  }

  private static StepOutcome badRequest(Rejected response) {
    boolean invalidBody = response.code() == 413 || MALFORMED.matcher(response.message()).find();
    return invalidBody
        ? rejected(FailureReason.REJECTED_BY_API_SERVER, response)
        : unexpected(response);
  }

  private static StepOutcome forbidden(Rejected response) {
    if (response.hasCause("NamespaceTerminating")) {
      return new StepOutcome.Conflict(truncate(response.message()));
    }
    if (response.message().contains(NOT_RESIZABLE)) {
      return rejected(FailureReason.REJECTED_BY_API_SERVER, response);
    }
    boolean quota =
        response.message().contains("exceeded quota")
            || response.message().contains("failed quota");
    return rejected(quota ? FailureReason.QUOTA_EXCEEDED : FailureReason.FORBIDDEN, response);
  }

  private static StepOutcome conflict(Rejected response) {
    return response.hasCause("FieldManagerConflict")
        ? conflictingOwner(response.message())
        : new StepOutcome.Conflict(truncate(response.message()));
  }

  /**
   * A 422 is permanent, except for two failed preconditions: a UID mismatch is reported as a change
   * of an immutable field, and a failed JSON Patch test has no causes.
   */
  private static StepOutcome invalid(Rejected response) {
    if (!response.isStatus()) {
      return unexpected(response);
    }
    // An IPv6-only Kubernetes cluster rejects an IPv4 Service before any pod exists.
    if (response.message().contains("ipFamilies")
        && response.message().contains("not configured")) {
      return rejected(FailureReason.IPV4_NOT_CONFIGURED, response);
    }
    boolean otherUid =
        response.causes().stream()
            .anyMatch(
                cause ->
                    cause.text("field").equals(Optional.of("metadata.uid"))
                        && cause.text("message").orElse("").contains("immutable"));
    boolean failedTest =
        response.causes().isEmpty() && response.status().text("details", "name").isEmpty();
    return otherUid || failedTest
        ? new StepOutcome.Conflict(truncate(response.message()))
        : failed(
            new Failure.Rejected(
                FailureReason.REJECTED_BY_API_SERVER,
                truncate(
                    response.causes().isEmpty() ? response.message() : causes(response).strip())));
  }

  private static StepOutcome tooMany(Rejected response) {
    return response.hasCause("DisruptionBudget")
        ? new StepOutcome.Deferred(truncate(response.message() + causes(response)), EVICTION_RETRY)
        : failed(new Failure.Throttled(truncate(response.message()), response.retryAfter()));
  }

  private static StepOutcome serverError(Rejected response) {
    if (response.message().contains("failed calling webhook")) {
      return rejected(FailureReason.WEBHOOK_UNAVAILABLE, response);
    }
    // An invalid patch from a mutating webhook is reported as an internal error.
    boolean internal = response.message().startsWith("Internal error occurred: ");
    return rejected(
        !internal && MALFORMED.matcher(response.message()).find()
            ? FailureReason.REJECTED_BY_API_SERVER
            : FailureReason.API_SERVER_ERROR,
        response);
  }

  private static StepOutcome unexpected(Rejected response) {
    return failed(
        new Failure.Unexpected(truncate("HTTP " + response.code() + ": " + response.message())));
  }

  private static StepOutcome rejected(FailureReason reason, Rejected response) {
    return failed(new Failure.Rejected(reason, truncate(response.message())));
  }

  private static StepOutcome failed(Failure failure) {
    return new StepOutcome.Failed(failure);
  }

  private static String causes(Rejected response) {
    return response.causes().stream()
        .distinct()
        .limit(MAX_CAUSES)
        .map(
            cause ->
                cause
                        .text("field")
                        .filter(field -> !field.isEmpty())
                        .map(field -> field + ": ")
                        .orElse("")
                    + cause.text("message").orElse(""))
        .collect(Collectors.joining(" | ", " ", ""));
  }

  private static String text(Throwable thrown) {
    String message = thrown.getMessage();
    return truncate(thrown.getClass().getSimpleName() + (message == null ? "" : ": " + message));
  }

  private static String truncate(String message) {
    return JsonPrinter.abbreviate(message, MAX_MESSAGE_LENGTH);
  }
}
