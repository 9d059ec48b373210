package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.kubernetes.WriteResponse.Accepted;
import io.acko.adapters.simulation.kubernetes.WriteResponse.NoResponse;
import io.acko.adapters.simulation.kubernetes.WriteResponse.Rejected;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.StepOutcome.Done;
import io.acko.domain.plan.StepOutcome.Failed;
import io.acko.domain.plan.StepOutcome.Unchanged;

/** Converts API server responses to step outcomes. */
final class WriteResponseMapper {
  private WriteResponseMapper() {}

  /**
   * Converts the response to a request whose body is not needed to classify an error, such as a
   * delete.
   */
  static StepOutcome of(ApiRequest.Verb verb, ObjectKey key, WriteResponse response) {
    return of(ApiRequest.of(verb, key.kind()), response);
  }

  /** Converts the response to a write of these fields. */
  static StepOutcome of(ObjectKey key, JsonObject sent, WriteResponse response) {
    return of(new ApiRequest(ApiRequest.Verb.WRITE, key.kind(), sent), response);
  }

  static StepOutcome of(ApiRequest request, WriteResponse response) {
    return switch (response) {
      case Accepted(var object, boolean changed) ->
          changed ? new Done(object.resourceVersion()) : new Unchanged();
      case NoResponse(String message) ->
          new Failed(new Failure.NoResponse(FailureReason.TIMEOUT, message));
      case Rejected rejected -> StepOutcome.of(request, rejected.answer());
    };
  }
}
