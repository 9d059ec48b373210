package io.acko.adapters.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.cli.command.ResourceWatcher.Result;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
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
}
