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
   * Returns how a Job ended; empty while it runs. A successful Job reports its result in the
   * termination message of its last container. If the pod was deleted, that message is lost, so the
   * Job counts as failed. A Job has also failed if no container has been running for {@link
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
    Optional<JobResult> result = ended(job, pods);
    if (result.isEmpty() && stalled) {
      return Optional.of(notStarted(pods));
    }
    return result;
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
    Optional<JobResult> failure = pods.stream().flatMap(pod -> failure(pod).stream()).findFirst();
    if (failure.isPresent()) {
      return failure;
    }

    boolean hasEnded = failed.isPresent() || condition(job, "Complete").isPresent();
    if (hasEnded && pods.isEmpty()) {
      return Optional.of(failed(FailureReason.JOB_FAILED, "The Job's pod was deleted"));
    }
    return Optional.empty();
  }

  /**
   * Returns whether a pod is known to have restored no record. That is so if the pod has failed or
   * is stuck, and the container that writes the records has not started.
   */
  public static boolean hasNotStarted(JsonObject pod) {
    Stream<JsonObject> restoring =
        containers(pod).filter(container -> container.has("name", JobManifest.RESTORE_CONTAINER));
    return Stream.concat(restoring, pod.map("status").list("containerStatuses").maps().stream())
            .allMatch(container -> container.at("state", "waiting").isPresent())
        && (problem(pod).isPresent() || containers(pod).anyMatch(JobResults::hasFailed));
  }

  /** Returns whether the status of a Job shows that it has or had a pod. */
  public static boolean hasCountedPod(JsonObject job) {
    JsonObject status = job.map("status");
    return Stream.of("active", "terminating", "succeeded", "failed")
            .anyMatch(count -> status.integer(count).orElse(0) > 0)
        || Stream.of("succeeded", "failed")
            .anyMatch(list -> !status.map("uncountedTerminatedPods").list(list).items().isEmpty());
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

  /**
   * Returns why a Job waits for its pod or its next container, if Kubernetes has reported a cause.
   */
  public static Optional<String> obstacle(ObservedJob job) {
    return job.pods().stream()
        .flatMap(pod -> problem(pod).stream())
        .map(PodProblem::text)
        .findFirst()
        // Remove the pod's name, which changes with each attempt of the Job controller.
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
    Optional<String> report =
        pod.map("status").list("containerStatuses").maps().stream()
            .filter(container -> text(container, "state", "terminated", "exitCode").equals("0"))
            .map(container -> text(container, "state", "terminated", "message"))
            // An injected sidecar has no result.
            .filter(message -> !message.isEmpty())
            .findFirst();
    if (report.isPresent()) {
      return Optional.of(parse(report.get()));
    }
    if (text(pod, "status", "phase").equals("Succeeded")) {
      return Optional.of(parse(""));
    }
    return Optional.empty();
  }

  private static Optional<JobResult> failure(JsonObject pod) {
    Optional<JsonObject> container = containers(pod).filter(JobResults::hasFailed).findFirst();
    if (container.isPresent()) {
      return Optional.of(containerFailure(container.get()));
    }

    JsonObject status = pod.map("status");
    if (!text(status, "phase").equals("Failed")) {
      return Optional.empty();
    }
    PodProblem problem =
        PodProblem.ofPod(status.text("reason").orElse("Failed"), text(status, "message"));
    return Optional.of(failed(FailureReason.JOB_FAILED, problem.text()));
  }

  private static boolean hasFailed(JsonObject container) {
    Optional<String> exitCode = container.text("state", "terminated", "exitCode");
    return exitCode.isPresent() && !exitCode.get().equals("0");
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
