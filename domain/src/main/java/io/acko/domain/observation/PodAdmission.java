package io.acko.domain.observation;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.ApiAnswer;
import io.acko.domain.failure.ApiRequest;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.Rejection;
import io.acko.domain.failure.RejectionRules;

/** The API server's answer to a dry run of the creation of a pod. */
@Provisional
public sealed interface PodAdmission {

  /** The pod has passed all admission plugins. */
  record Admitted() implements PodAdmission {}

  /** An admission plugin or the validation has refused the pod. */
  record Refused(Failure failure) implements PodAdmission {}

  /** The request ended without an answer about the pod, for example in a timeout. */
  record Unknown(String reason) implements PodAdmission {}

  /**
   * Interprets an error. The API server checks whether the name is in use only after admission,
   * when it stores the pod (Kubernetes 1.34). {@code AlreadyExists} therefore means that the pod
   * was admitted.
   */
  static PodAdmission of(ApiRequest request, ApiAnswer answer) {
    return switch (RejectionRules.classify(request, answer)) {
      case Rejection.Outdated(String message) ->
          answer.reason().equals("AlreadyExists") ? new Admitted() : new Unknown(message);
      case Rejection.EvictionBlocked(String message) -> new Unknown(message);
      case Rejection.Failed(Failure failure) ->
          switch (failure.reason()) {
            case TIMEOUT, THROTTLED, API_SERVER_ERROR, UNAUTHORIZED ->
                new Unknown(failure.message());
            default -> new Refused(failure);
          };
    };
  }
}
