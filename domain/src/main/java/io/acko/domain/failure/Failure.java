package io.acko.domain.failure;

import io.acko.domain.api.Provisional;
import io.acko.domain.api.PublicApi;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The cause of a failed reconcile. */
@PublicApi
public sealed interface Failure {

  FailureReason reason();

  /** Returns a human-readable description. It never contains a secret. */
  String message();

  default FailureKind kind() {
    return reason().kind();
  }

  /** Returns what the user should do if this failure keeps a cluster's spec from being applied. */
  @Provisional
  default Advice advice() {
    return reason().clusterAdvice();
  }

  /** Returns the {@code Retry-After} delay, if the server sent one. */
  default Optional<Duration> retryAfter() {
    return Optional.empty();
  }

  /** The spec failed validation. */
  record InvalidSpec(List<ValidationFinding> violations) implements Failure {
    private static final int MAX_LISTED = 20;

    public InvalidSpec {
      violations = List.copyOf(violations);
    }

    @Override
    public FailureReason reason() {
      return FailureReason.INVALID_SPEC;
    }

    /** Lists only the first violations, because the size of a status is limited. */
    @Override
    public String message() {
      int more = violations.size() - MAX_LISTED;
      return violations.stream()
              .limit(MAX_LISTED)
              .map(ValidationFinding::text)
              .collect(Collectors.joining(" | "))
          + (more > 0 ? " | and " + more + " more" : "");
    }
  }

  /** The API server rejected a request, or the operator refused a backup or a restore. */
  record Rejected(FailureReason reason, String message) implements Failure {}

  /** A pod does not run; the message names the pod and the container. */
  record PodFailed(FailureReason reason, String message) implements Failure {}

  /** The server in a database pod refuses to start with the desired configuration. */
  record StartRejected(String pod, String message) implements Failure {
    @Override
    public FailureReason reason() {
      return FailureReason.REJECTED_BY_AEROSPIKE;
    }
  }

  /** A failure whose message and advice say which field to correct, and how. */
  @PublicApi(only = {"reason", "message"})
  record Explained(Failure cause, String message, Advice advice) implements Failure {
    @Override
    public FailureReason reason() {
      return cause.reason();
    }
  }

  /** The pod that tests a change has failed or was refused, but a database pod might start. */
  record Inconclusive(FailureReason reason, String message) implements Failure {
    @Provisional
    @Override
    public Advice advice() {
      return reason.clusterAdvice().or(LastResort.SKIP_PREFLIGHT);
    }
  }

  /** The API server throttled a request. */
  record Throttled(String message, Optional<Duration> retryAfter) implements Failure {
    @Override
    public FailureReason reason() {
      return FailureReason.THROTTLED;
    }
  }

  /** The connection was refused, reset or timed out. The request may have taken effect. */
  record NoResponse(FailureReason reason, String message) implements Failure {}

  /** An unexpected error. It is transient, because an unknown cause is never permanent. */
  record Unexpected(String message) implements Failure {
    @Override
    public FailureReason reason() {
      return FailureReason.UNEXPECTED;
    }
  }
}
