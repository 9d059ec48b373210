package io.acko.planted.decisions.domain;

import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Optional;

public record ReadsTheReport(ClusterStatus status) {
  boolean isReady() {
    return status.trueCondition(ConditionType.READY).isPresent();
  }

  Optional<String> message() {
    return status.problem(Reason.LAST_REPLICA).map(Problem::message);
  }

  boolean mentions(String pod) {
    return status.phaseReason().contains(pod);
  }

  boolean hasUsualAction(Problem problem) {
    return problem.advice().action().equals(problem.reason().advice().action());
  }
}
