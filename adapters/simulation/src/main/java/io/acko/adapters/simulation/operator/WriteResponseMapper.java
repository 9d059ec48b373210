package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.kubernetes.WriteResponse.Accepted;
import io.acko.adapters.simulation.kubernetes.WriteResponse.NoResponse;
import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.StepOutcome.Conflict;
import io.acko.domain.plan.StepOutcome.Done;
import io.acko.domain.plan.StepOutcome.Failed;
import io.acko.domain.plan.StepOutcome.Unchanged;

/** Converts API server responses to step outcomes. */
final class WriteResponseMapper {
  private WriteResponseMapper() {}

  static StepOutcome of(WriteResponse response) {
    return switch (response) {
      case Accepted(var object, boolean changed) ->
          changed ? new Done(object.resourceVersion()) : new Unchanged();
      case NoResponse(String message) ->
          new Failed(new Failure.NoResponse(FailureReason.TIMEOUT, message));
      case Rejected rejected when rejected.code() == 409 -> new Conflict(rejected.message());
      case Rejected rejected -> new Failed(failure(rejected));
    };
  }

  private static Failure failure(Rejected rejected) {
    String message = rejected.code() + " " + rejected.reason() + ": " + rejected.message();
    return switch (rejected.code()) {
      case 422 -> new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, message);
      case 401 -> new Failure.Rejected(FailureReason.UNAUTHORIZED, message);
      case 403 ->
          new Failure.Rejected(
              message.contains("exceeded quota")
                  ? FailureReason.QUOTA_EXCEEDED
                  : FailureReason.FORBIDDEN,
              message);
      case 404 -> new Failure.Rejected(FailureReason.NOT_FOUND, message);
      case 429 -> new Failure.Throttled(message, rejected.retryAfter());
      default -> new Failure.Rejected(FailureReason.API_SERVER_ERROR, message);
    };
  }
}
