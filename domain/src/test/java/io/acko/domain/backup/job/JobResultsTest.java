package io.acko.domain.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobResultsTest {
  private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");
  private static final Instant LATE = CREATED.plus(JobResults.START_TIMEOUT).plusSeconds(1);
  private static final JsonObject ACTIVE =
      JsonObject.of("metadata", JsonObject.of("creationTimestamp", CREATED.toString()))
          .with("spec", JsonObject.of("activeDeadlineSeconds", JsonValue.of(60)));

  private static JsonObject job(String type, String reason) {
    JsonObject condition =
        JsonObject.ofTexts(Map.of("type", type, "status", "True", "reason", reason));
    return ACTIVE.with("status", JsonObject.of("conditions", JsonArray.of(condition)));
  }

  private static List<JsonObject> pod(String phase, String list, String state, JsonObject details) {
    JsonObject container =
        JsonObject.of("name", "step").with("state", JsonObject.of(state, details));
    return List.of(
        JsonObject.of("status", JsonObject.of("phase", phase).with(list, JsonArray.of(container))));
  }

  private static JsonObject exit(int code, String reason, String message) {
    return JsonObject.ofTexts(Map.of("reason", reason, "message", message))
        .with("exitCode", JsonValue.of(code));
  }

  private static List<JsonObject> succeeded(String message) {
    return pod("Succeeded", "containerStatuses", "terminated", exit(0, "Completed", message));
  }

  private static Optional<JobResult> result(JsonObject job, List<JsonObject> pods) {
    return JobResults.of(job, pods, CREATED);
  }

  private static String failure(Optional<JobResult> result) {
    JobResult.Failed failed = (JobResult.Failed) result.orElseThrow();
    return failed.failure().reason().text() + ": " + failed.failure().message();
  }

  @Test
  void jobWhosePodWasDeletedStillCountsIt() {
    assertThat(JobResults.hasCountedPod(Doc.of("{status: {uncountedTerminatedPods: {}}}")))
        .isFalse();
    assertThat(JobResults.hasCountedPod(Doc.of("{status: {failed: 1}}"))).isTrue();
    assertThat(
            JobResults.hasCountedPod(Doc.of("{status: {uncountedTerminatedPods: {failed: [a]}}}")))
        .isTrue();
  }

  @Test
  void resultOfThePodOutweighsTheDeadline() {
    assertThat(result(job("Failed", "DeadlineExceeded"), succeeded("{\"result\":\"Deleted\"}")))
        .contains(new JobResult.Deleted(List.of()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{\"result\":\"BackedUp\"}", "{\"result\":\"Listed\",\"comp", "ok"})
  void unreadableResultIsAFailure(String message) {
    assertThat(failure(result(ACTIVE, succeeded(message))))
        .isEqualTo("JobFailed: The Job ended without a readable result");
  }

  @Test
  void completeJobWithoutItsPodHasFailed() {
    assertThat(failure(result(job("Complete", ""), List.of()))).contains("pod was deleted");
  }

  @Test
  void deadlineIsNamedInsteadOfTheKilledContainer() {
    List<JsonObject> killed = pod("Failed", "containerStatuses", "terminated", exit(137, "", ""));

    assertThat(failure(result(job("FailureTarget", "DeadlineExceeded"), killed)))
        .contains("within 60 s");
  }

  @Test
  void reportsAContainerThatRanOutOfMemory() {
    JsonObject end = exit(137, "OOMKilled", "");

    assertThat(failure(result(ACTIVE, pod("Failed", "initContainerStatuses", "terminated", end))))
        .isEqualTo("OOMKilled: Container step ended with exit code 137 (OOMKilled)");
  }

  @ParameterizedTest
  @CsvSource({"plan-restore,true", "restore,false"})
  void onlyAFailureBeforeTheRestoreHasWrittenNothing(String name, boolean notStarted) {
    JsonObject failed =
        JsonObject.of("name", name)
            .with("state", JsonObject.of("terminated", exit(1, "Error", "")));
    JsonObject status = JsonObject.of("initContainerStatuses", JsonArray.of(failed));

    assertThat(JobResults.hasNotStarted(JsonObject.of("status", status))).isEqualTo(notStarted);
  }

  @Test
  void missingSecretFailsAfterTheStartTimeout() {
    JsonObject why =
        JsonObject.ofTexts(
            Map.of("reason", "CreateContainerConfigError", "message", "secret \"s3\" not found"));
    List<JsonObject> pods = pod("Pending", "initContainerStatuses", "waiting", why);

    assertThat(JobResults.of(ACTIVE, pods, LATE.minusSeconds(1))).isEmpty();
    assertThat(failure(JobResults.of(ACTIVE, pods, LATE))).contains("secret \"s3\" not found");
  }

  @Test
  void jobWithoutAPodFailsAfterTheStartTimeout() {
    assertThat(failure(JobResults.of(ACTIVE, List.of(), LATE))).contains("created no pod");
  }

  @Test
  void startTimeoutSparesLongRunningContainers() {
    JsonObject end = exit(0, "Completed", "").with("finishedAt", JsonValue.of(LATE.toString()));
    List<JsonObject> running = pod("Pending", "initContainerStatuses", "running", JsonObject.EMPTY);

    assertThat(JobResults.of(ACTIVE, running, LATE)).isEmpty();
    assertThat(JobResults.step(running.getFirst())).contains("step");
    assertThat(
            JobResults.of(ACTIVE, pod("Pending", "initContainerStatuses", "terminated", end), LATE))
        .isEmpty();
  }
}
