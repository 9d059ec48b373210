package io.acko.domain.backup.job;

import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.Reading;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * The steps of a backup, restore or retention Job that make decisions (ADR 0082).
 *
 * <p>The containers of a Job run one after the other. Containers with shell scripts access the
 * backup store and the servers. Between them, containers with the operator's image run these steps.
 * Each step is a pure function from what the scripts have observed ({@link JobFacts}) to what they
 * do next ({@link JobPlan}).
 */
public enum JobStep {
  PLAN_BACKUP,
  JUDGE_BACKUP,
  FIND_BACKUP,
  PLAN_RESTORE,
  JUDGE_RESTORE,
  LIST_BACKUPS,
  PLAN_DELETION;

  /**
   * The first argument of a container that runs a step. The second argument is the container's
   * name.
   */
  public static final String COMMAND = "job-step";

  /**
   * The most bytes that are read from the start of a backup file ({@code .asb}), both before and
   * after decompression. The start of a file can define indexes and user-defined functions (UDFs).
   * The same limit applies to the total size of those definitions in a namespace.
   */
  public static final int MAX_HEAD_BYTES = 8 * 1024 * 1024;

  /**
   * The environment variable that names the directory of the backups: a prefix in a bucket, or a
   * path on a mounted PVC.
   */
  static final String DIRECTORY = "DIRECTORY";

  static final String POD_UID = "POD_UID";

  /** Returns the name of the container, such as {@code plan-backup}. */
  public String containerName() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * Runs the step with this container name.
   *
   * @param variables the environment variables of the container
   * @param files the text of each file below {@code facts/} by its path
   * @param heads returns the decompressed start of the n-th file that {@code facts/heads} lists,
   *     counted from 0, with one character for each byte. The files are read on demand, because
   *     together they may not fit into memory.
   */
  public static JobPlan run(
      String name,
      Map<String, String> variables,
      Map<String, String> files,
      IntFunction<String> heads,
      Instant now) {
    Optional<JobStep> step =
        Arrays.stream(values()).filter(one -> one.containerName().equals(name)).findAny();
    Optional<JobRequest> request =
        JobRequest.parse(variables.getOrDefault(JobRequest.VARIABLE, ""));
    if (step.isEmpty() || request.isEmpty()) {
      return JobPlan.end(
          JobReport.jobFailed(
              "The Job runs an operator image of another version. Set --job-image to the image of the operator version that started the Job"));
    }
    return step.get().run(request.get(), variables, new JobFacts(files), heads, now);
  }

  private JobPlan run(
      JobRequest request,
      Map<String, String> variables,
      JobFacts facts,
      IntFunction<String> heads,
      Instant now) {
    String directory = variables.getOrDefault(DIRECTORY, "");
    return switch (request.task()) {
      case JobTask.Backup task -> {
        BackupSteps steps =
            new BackupSteps(
                request,
                task,
                variables.getOrDefault(POD_UID, ""),
                facts,
                request.decisions(facts, now));
        yield this == PLAN_BACKUP ? steps.plan(directory) : steps.judge();
      }
      case JobTask.Restore task -> {
        RestoreSteps steps = new RestoreSteps(request, task, facts, heads, now);
        yield this == PLAN_RESTORE ? steps.plan(directory) : steps.judge();
      }
      case JobTask.Find task -> JobPlan.end(find(request, task, facts, now));
      case JobTask.ListBackups task -> JobPlan.of(request.decisions(facts, now).list(task));
      case JobTask.Describe task -> JobPlan.of(request.decisions(facts, now).describe(task));
      case JobTask.Delete task -> JobPlan.of(request.decisions(facts, now).delete(task));
    };
  }

  private static JobResult find(
      JobRequest request, JobTask.Find task, JobFacts facts, Instant now) {
    JobResult result = request.decisions(facts, now).find(task);
    if (!(result instanceof JobResult.NoBackup)) {
      return result;
    }
    return switch (PlainBackup.read(facts, request.destination().url())) {
      case Reading.Unknown<PlainBackup>(String why) ->
          JobReport.failed(FailureReason.BACKUP_NOT_FOUND, why);
      case Reading.Known<PlainBackup>(var plain) ->
          plain.namespaces().isEmpty() ? result : new JobResult.Found(plain.summary());
    };
  }
}
