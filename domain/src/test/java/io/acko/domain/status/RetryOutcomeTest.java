package io.acko.domain.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetryOutcomeTest {
  @ParameterizedTest
  @CsvSource({
    "ROLLBACK_FAILED, Failed",
    "PROTECTION_DEGRADED, Failed",
    "PDB_DENIED, Failed",
    "MONITORING_FAILED, Failed",
    "BOOTSTRAP_FAILED, Blocked",
    "POD_NOT_CREATED, Blocked",
    "VOLUME_EXPANSION_FAILED, Blocked",
    "DEFERRED, Pending",
    "CLOCK_SKEW, Succeeded"
  })
  void problemDecidesTheOutcomeWhileTheBreakerIsClosed(Reason reason, String outcome) {
    assertThat(RetryOutcome.of(statusWith(reason)).getClass().getSimpleName()).isEqualTo(outcome);
  }

  @ParameterizedTest
  @CsvSource({"PreflightRunning, Pending", "RestoringPods, Pending", "RollingRestart, Succeeded"})
  void retryIsPendingWhileTheOperatorOnlyPreparesTheAttempt(String activity, String outcome) {
    Condition reconciling =
        new Condition(
            ConditionType.RECONCILING, Condition.Status.TRUE, activity, "", 1, Instant.EPOCH);
    ClusterStatus status =
        ClusterStatus.builder()
            .conditions(new TreeMap<>(Map.of(reconciling.type(), reconciling)))
            .build();

    assertThat(RetryOutcome.of(status).getClass().getSimpleName()).isEqualTo(outcome);
  }

  @Test
  void failureTakesPrecedenceOverAWait() {
    ClusterStatus status = statusWith(Reason.DEFERRED, Reason.POD_NOT_CREATED, Reason.PDB_DENIED);

    assertThat(RetryOutcome.of(status))
        .isEqualTo(new RetryOutcome.Failed(Reason.PDB_DENIED.text()));
  }

  private static ClusterStatus statusWith(Reason... reasons) {
    return ClusterStatus.builder()
        .problems(Stream.of(reasons).map(reason -> new Problem(reason, reason.text())).toList())
        .build();
  }
}
