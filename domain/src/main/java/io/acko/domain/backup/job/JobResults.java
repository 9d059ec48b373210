package io.acko.domain.backup.job;

import static io.acko.domain.backup.job.JobReport.failed;

import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedJob;
import io.acko.domain.observation.PodProblem;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the progress and the result of a Job from its status and the status of its pods. */
public final class JobResults {

  /** How long a Job may wait for its next container, including the image pull. */
  public static final Duration START_TIMEOUT = Duration.ofMinutes(10);

  private JobResults() {}

  /**
   * Returns how a Job ended; empty while it runs. Only the message of a pod's last container counts
   * as a success, so a Job whose pod was deleted has failed. So has one that exceeds {@link
   * #START_TIMEOUT}.
   *
   * @param pods the pods that the Job controls
   */
  public static Optional<JobResult> of(JsonObject job, List<JsonObject> pods, Instant now) {
    Stream<Optional<String>> ends =
        pods.stream()
            .flatMap(JobResults::containers)
            .map(container -> container.text("state", "terminated", "finishedAt"));
    boolean stalled =
        pods.stream().allMatch(pod -> step(pod).isEmpty())
            && Stream.concat(ends, Stream.of(job.text("metadata", "creationTimestamp")))
                .flatMap(Optional::stream)
                .map(Instant::parse)
                .max(Instant::compareTo)
                .filter(since -> now.isAfter(since.plus(START_TIMEOUT)))
                .isPresent();
    return ended(job, pods).or(() -> stalled ? Optional.of(notStarted(pods)) : Optional.empty());
  }

  private static JobResult notStarted(List<JsonObject> pods) {
    String within = " within " + START_TIMEOUT.toMinutes() + " minutes";
    if (pods.isEmpty()) {
      return failed(
          FailureReason.JOB_FAILED,
          "The Job created no pod"
              + within
              + "; its events name the quota, policy or service account that prevents it");
    }
    return problem(pods.getFirst())
        .map(problem -> failed(problem.reason(), problem.text()))
        .orElse(
            failed(
                FailureReason.MOUNT_FAILED,
                "The Job's pod did not start"
                    + within
                    + ", most likely because its volume cannot be mounted"));
  }

  private static Optional<JobResult> ended(JsonObject job, List<JsonObject> pods) {
    Optional<JobResult> success = pods.stream().flatMap(pod -> success(pod).stream()).findFirst();
    if (success.isPresent()) {
      return success;
    }
    Optional<JsonObject> failed =
        condition(job, "Failed").or(() -> condition(job, "FailureTarget"));
    if (failed.flatMap(one -> one.text("reason")).equals(Optional.of("DeadlineExceeded"))) {
      return Optional.of(
          failed(
              FailureReason.JOB_FAILED,
              "The Job did not end within "
                  + job.text("spec", "activeDeadlineSeconds").orElse("")
                  + " s (spec.job.activeDeadlineSeconds)"));
    }
    return pods.stream()
        .flatMap(pod -> failure(pod).stream())
        .findFirst()
        .or(
            () ->
                failed
                    .or(() -> condition(job, "Complete"))
                    .filter(_ -> pods.isEmpty())
                    .map(_ -> failed(FailureReason.JOB_FAILED, "The Job's pod was deleted")));
  }

  /** Returns whether a pod has failed or is stuck before the container that restores records. */
  public static boolean hasNotStarted(JsonObject pod) {
    Stream<JsonObject> restoring =
        containers(pod).filter(container -> container.has("name", JobManifest.RESTORE_CONTAINER));
    return Stream.concat(restoring, pod.map("status").list("containerStatuses").maps().stream())
            .allMatch(container -> container.at("state", "waiting").isPresent())
        && (problem(pod).isPresent()
            || containers(pod)
                .flatMap(container -> container.text("state", "terminated", "exitCode").stream())
                .anyMatch(code -> !code.equals("0")));
  }

  /** Returns whether any container of a pod runs or has run. */
  public static boolean hasStartedContainer(JsonObject pod) {
    return containers(pod).anyMatch(container -> container.at("state", "waiting").isEmpty());
  }

  /** Returns the name of the running container, which says what the Job is doing. */
  public static Optional<String> step(JsonObject pod) {
    return containers(pod)
        .filter(container -> container.at("state", "running").isPresent())
        .flatMap(container -> container.text("name").stream())
        .findFirst();
  }

  /** Returns why a Job waits for its pod or its next container, if Kubernetes has said so. */
  public static Optional<String> obstacle(ObservedJob job) {
    return job.pods().stream()
        .flatMap(pod -> problem(pod).stream())
        .map(PodProblem::text)
        .findFirst()
        // The Job controller names another pod at each attempt.
        .or(
            () ->
                job.warning()
                    .map(event -> event.text().replaceFirst("pods \"[^\"]*\"", "the pod")));
  }

  /** Returns why a pod cannot start: it is unschedulable, or lacks its image or its Secret. */
  public static Optional<PodProblem> problem(JsonObject pod) {
    Stream<PodProblem> unschedulable =
        pod.map("status").list("conditions").maps().stream()
            .filter(condition -> text(condition, "reason").equals("Unschedulable"))
            .map(condition -> PodProblem.ofPod("Unschedulable", text(condition, "message")));
    Stream<PodProblem> waiting =
        containers(pod)
            .flatMap(
                container ->
                    PodProblem.waiting(
                        text(container, "name"),
                        text(container, "image"),
                        text(container, "state", "waiting", "reason"),
                        text(container, "state", "waiting", "message"))
                        .stream());
    return Stream.concat(unschedulable, waiting).findFirst();
  }

  private static Optional<JobResult> success(JsonObject pod) {
    return pod.map("status").list("containerStatuses").maps().stream()
        .filter(container -> text(container, "state", "terminated", "exitCode").equals("0"))
        .map(container -> text(container, "state", "terminated", "message"))
        // An injected sidecar has no result.
        .filter(message -> !message.isEmpty())
        .findFirst()
        .or(() -> Optional.of("").filter(_ -> text(pod, "status", "phase").equals("Succeeded")))
        .map(JobResults::parse);
  }

  private static Optional<JobResult> failure(JsonObject pod) {
    return containers(pod)
        .filter(
            container ->
                container
                    .text("state", "terminated", "exitCode")
                    .filter(code -> !code.equals("0"))
                    .isPresent())
        .map(JobResults::containerFailure)
        .findFirst()
        .or(
            () ->
                Optional.of(pod.map("status"))
                    .filter(status -> text(status, "phase").equals("Failed"))
                    .map(
                        status ->
                            PodProblem.ofPod(
                                status.text("reason").orElse("Failed"), text(status, "message")))
                    .map(problem -> failed(FailureReason.JOB_FAILED, problem.text())));
  }

  private static JobResult containerFailure(JsonObject container) {
    JsonObject end = container.map("state").map("terminated");
    Optional<JobResult> reported = JobReport.parseFailure(text(end, "message"));
    if (reported.isPresent()) {
      return reported.get();
    }
    return failed(
        text(end, "reason").equals("OOMKilled")
            ? FailureReason.OOM_KILLED
            : FailureReason.JOB_FAILED,
        "Container "
            + text(container, "name")
            + " ended with exit code "
            + text(end, "exitCode")
            + end.nonEmptyText("reason").map(why -> " (" + why + ")").orElse(""));
  }

  private static JobResult parse(String message) {
    return JobReport.parseSuccess(message)
        .orElseGet(() -> JobReport.jobFailed("The Job ended without a readable result"));
  }

  private static Optional<JsonObject> condition(JsonObject job, String type) {
    return job.map("status").list("conditions").maps().stream()
        .filter(one -> text(one, "type").equals(type) && text(one, "status").equals("True"))
        .findFirst();
  }

  private static Stream<JsonObject> containers(JsonObject pod) {
    return Stream.of("initContainerStatuses", "containerStatuses")
        .flatMap(list -> pod.map("status").list(list).maps().stream());
  }

  private static String text(JsonObject object, String... path) {
    return object.text(path).orElse("");
  }
}
