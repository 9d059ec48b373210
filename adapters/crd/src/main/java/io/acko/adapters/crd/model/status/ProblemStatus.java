package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Optional;

/** One problem of a cluster. */
record ProblemStatus(
    @JsonPropertyDescription("Machine-readable reason, which acko explain describes.")
        String reason,
    @JsonPropertyDescription("critical or warning if the problem needs a person; otherwise info.")
        String severity,
    @JsonPropertyDescription("The pod, namespace or object. Absent for the whole cluster.")
        String subject,
    @JsonPropertyDescription("What was observed.") String message,
    @JsonPropertyDescription("What to do about it.") String action) {
  static ProblemStatus of(Problem problem) {
    return new ProblemStatus(
        problem.reason().text(),
        problem.severity().text(),
        problem.subject(),
        problem.message(),
        problem.action());
  }

  /** Returns nothing for a reason that this operator does not know. */
  Optional<Problem> toDomain() {
    Problem.Severity level =
        ApiEnum.parse(Problem.Severity.values(), severity).orElse(Problem.Severity.WARNING);
    return Reason.of(reason).map(known -> new Problem(known, level, subject, message, action));
  }
}
