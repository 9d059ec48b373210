package io.acko.adapters.kubernetes.client;

import io.acko.adapters.kubernetes.client.ApiResponse.Rejected;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.RejectionRules;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.StepOutcome;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Maps API server responses and exceptions to step outcomes. What an error of the API server means
 * is decided in the domain, by {@link RejectionRules}.
 */
public final class KubernetesFailureMapper {
  private static final int MAX_MESSAGE_LENGTH = 1024;
  private static final int MAX_CAUSES = 10;

  /** Sends a write request and maps its response to an outcome. Never throws. */
  public StepOutcome write(Supplier<ApiResponse> request) {
    try {
      return outcome(request.get());
    } catch (RuntimeException e) {
      return outcome(new ApiResponse.NoResponse(e));
    }
  }

  /**
   * Like {@link #write}, for a deletion. If the object is already gone, the outcome is {@code
   * Unchanged}.
   */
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
      case Rejected rejected -> StepOutcome.of(rejected.request(), rejected.answer());
      case ApiResponse.NoResponse(Throwable cause) -> failed(failure(cause));
    };
  }

  /** Classifies an exception. The request may have been applied. */
  public Failure failure(Throwable thrown) {
    Throwable cause = thrown;
    for (int depth = 0; depth < MAX_CAUSES; depth++) {
      if (cause instanceof TimeoutException || cause instanceof InterruptedIOException) {
        return new Failure.NoResponse(FailureReason.TIMEOUT, describe(cause));
      }
      if (cause instanceof IOException) {
        return new Failure.NoResponse(FailureReason.UNREACHABLE, describe(cause));
      }
      Throwable deeper = cause.getCause();
      if (deeper == null) {
        break;
      }
      cause = deeper;
    }
    return new Failure.Unexpected(describe(thrown));
  }

  /** Returns the outcome for an object or field that has another owner or field manager. */
  public static StepOutcome conflictingOwner(String message) {
    return failed(new Failure.Rejected(FailureReason.CONFLICTING_OWNER, truncate(message)));
  }

  private static StepOutcome failed(Failure failure) {
    return new StepOutcome.Failed(failure);
  }

  /** Describes the root cause of an exception. The outer ones say only "An error has occurred". */
  public static String describe(Throwable thrown) {
    Throwable root = rootCause(thrown);
    if (root instanceof KubernetesClientException rejected
        && rejected.getStatus() != null
        && rejected.getStatus().getMessage() != null) {
      return truncate(rejected.getStatus().getMessage());
    }
    String type = root.getClass().getSimpleName();
    String message = root.getMessage();
    if (message == null) {
      return type;
    }
    return truncate(root instanceof IOException ? message : type + ": " + message);
  }

  static Throwable rootCause(Throwable thrown) {
    return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .toList()
        .getLast();
  }

  private static String truncate(String message) {
    return JsonPrinter.abbreviate(message, MAX_MESSAGE_LENGTH);
  }
}
