package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.LastResort;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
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
    @JsonPropertyDescription("The one thing to do about it, which is safe.") String action,
    @JsonPropertyDescription("The shell command that performs the action, if there is one.")
        String command,
    @JsonPropertyDescription("True if the spec has the cure, and the operator is applying it.")
        Optional<Boolean> awaitsChange,
    @JsonPropertyDescription("Other ways out, which can lose data or skip a safety check.")
        List<LastResortStatus> lastResorts) {

  /** A way out that can lose data or skips a safety check. */
  record LastResortStatus(
      @JsonPropertyDescription("When to take this way, and what to do.") String step,
      @JsonPropertyDescription("The shell command that performs the step, if there is one.")
          String command,
      @JsonPropertyDescription("What you lose or risk.") String cost) {

    static LastResortStatus of(LastResort one) {
      return new LastResortStatus(one.step(), one.command().orElse(""), one.cost());
    }

    LastResort toDomain() {
      return new LastResort(step, unlessEmpty(command), cost);
    }
  }

  static ProblemStatus of(Problem problem) {
    Advice advice = problem.advice();
    return new ProblemStatus(
        problem.reason().text(),
        problem.severity().text(),
        problem.subject(),
        problem.message(),
        advice.action(),
        advice.command().orElse(""),
        advice.awaitsChange() ? Optional.of(true) : Optional.empty(),
        advice.lastResorts().stream().map(LastResortStatus::of).toList());
  }

  /** Returns nothing for a reason that this operator does not know. */
  Optional<Problem> toDomain() {
    Problem.Severity level =
        ApiEnum.parse(Problem.Severity.values(), severity).orElse(Problem.Severity.WARNING);
    Advice advice =
        new Advice(
            action,
            unlessEmpty(command),
            lastResorts.stream().map(LastResortStatus::toDomain).toList(),
            awaitsChange.orElse(false));
    return Reason.of(reason).map(known -> new Problem(known, level, subject, message, advice));
  }

  private static Optional<String> unlessEmpty(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }
}
