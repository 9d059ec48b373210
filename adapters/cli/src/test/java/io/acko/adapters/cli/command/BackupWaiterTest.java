package io.acko.adapters.cli.command;

import static io.acko.domain.failure.FailureReason.BUCKET_NOT_FOUND;
import static io.acko.domain.failure.FailureReason.STORE_ACCESS_DENIED;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.cli.command.ResourceWatcher.Result;
import io.acko.adapters.crd.mapping.BackupMapping;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.BackupSpec;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.JobAttempts;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BackupWaiterTest {
  private static final JsonObject RUNNING = status("Running", "BackingUp", "Job one-1 runs");

  private final StringWriter out = new StringWriter();
  private int seconds;

  @Test
  void printsEachChangeOnceAndEndsOnCompletion() {
    Result result =
        await(JsonObject.EMPTY, RUNNING, RUNNING, status("Completed", "Completed", "7 records"));

    assertThat(out.toString().lines())
        .containsExactly(
            "+0:00  Pending  the operator has not written a status yet",
            "+0:01  Running  BackingUp: Job one-1 runs");
    assertThat(result).isEqualTo(new Result(0, "has completed after 3 s. Completed: 7 records"));
  }

  @Test
  void waitsThroughRetryAndReportsPermanentFailure() {
    Result result =
        await(
            status("Pending", "StoreUnavailable", "timeout"),
            RUNNING,
            status("Failed", "BucketNotFound", "create it"));

    assertThat(result).isEqualTo(new Result(1, "has failed. BucketNotFound: create it"));
  }

  @Test
  void printsTheErrorOfRetriesOncePerReason() {
    var _ =
        await(
            retry("Pending", "RetryPending", "denied, request 1", 1, STORE_ACCESS_DENIED),
            retry("Pending", "RetryPending", "denied, request 1", 1, STORE_ACCESS_DENIED),
            retry("Pending", "WaitingForJob", "denied, request 1", 1, STORE_ACCESS_DENIED),
            retry("Running", "JobRunning", "step 1; denied", 1, STORE_ACCESS_DENIED),
            retry("Running", "JobRunning", "step 2; denied", 1, STORE_ACCESS_DENIED),
            retry("Pending", "RetryPending", "denied, request 2", 2, STORE_ACCESS_DENIED),
            retry(
                "Pending", "RetryPending", "no bucket", 3, STORE_ACCESS_DENIED, BUCKET_NOT_FOUND));

    assertThat(out.toString().lines())
        .containsExactly(
            "+0:00  Pending  RetryPending: denied, request 1",
            "+0:03  Running  attempt 2 is running",
            "+0:05  Pending  attempt 2 has failed, and the operator will retry",
            "+0:06  Pending  RetryPending: no bucket");
  }

  @Test
  void timeoutNamesTheStateAndHowToCancel() {
    Result result = await(RUNNING);

    assertThat(result.exitCode()).isEqualTo(5);
    assertThat(result.message())
        .contains("Job one-1 runs", "kubectl delete aerospikebackups one -n data");
  }

  /** Shows one reading per second, and then the last one until the timeout. */
  private Result await(JsonObject... readings) {
    return new BackupWaiter(new BackupKey(BackupKind.BACKUP, "data", "one"), new PrintWriter(out))
        .await(
            new ResourceWatcher(
                () -> new ReadResult.Found<>(readings[Math.min(seconds, readings.length - 1)]),
                () -> Instant.ofEpochSecond(seconds),
                _ -> seconds++),
            Optional.of(Duration.ofMinutes(1)));
  }

  private static JsonObject status(String phase, String reason, String message) {
    JsonObject ready =
        JsonObject.ofTexts(Map.of("type", "Ready", "reason", reason, "message", message));
    return JsonObject.of(
        "status",
        JsonObject.build().put("phase", phase).put("conditions", JsonArray.of(ready)).build());
  }

  private static JsonObject retry(
      String phase, String reason, String message, int failures, FailureReason... reasons) {
    CircuitBreaker breaker =
        new CircuitBreaker(
            BreakerClosedState.after(failures, Optional.empty(), Set.of(reasons), message),
            ReconcileInputHash.NONE,
            0);
    Condition ready =
        new Condition(
            ConditionType.READY, Condition.Status.FALSE, reason, message, 1, Instant.EPOCH);
    BackupStatus status =
        new BackupStatus(
            BackupPhase.of(phase),
            1,
            List.of(ready),
            new JobAttempts(failures, Optional.empty(), breaker),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            /* awaitsFormerJob= */ false);
    return JsonObject.of(
        "status",
        BackupMapping.writeStatus(
            new BackupResource.Backup(
                BackupMetadata.read(BackupKind.BACKUP, JsonObject.EMPTY),
                BackupSpec.read(JsonObject.EMPTY),
                status)));
  }
}
