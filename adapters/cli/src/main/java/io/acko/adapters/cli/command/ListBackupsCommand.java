package io.acko.adapters.cli.command;

import io.acko.adapters.cli.output.ProgressPrinter;
import io.acko.adapters.ui.file.UsageException;
import io.acko.adapters.ui.text.TextWriter;
import io.acko.application.port.kubernetes.JobRepository;
import io.acko.domain.backup.job.BackupJob;
import io.acko.domain.backup.job.JobManifest;
import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobResults;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.InheritedLabels;
import io.acko.domain.observation.ObservedJob;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.BackupSpec;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.BackupState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Lists the backups in a store. The command creates its own Job for this, so it needs neither the
 * Aerospike cluster nor the operator.
 */
@Command(
    name = "list",
    description = {
      "List the backups in a store, newest first. It runs a Job in the namespace.",
      "Without --from, it uses the store of the cluster's schedule."
    })
final class ListBackupsCommand extends StoreCommand {
  /** Lets Kubernetes delete the finished Job, in case this command is interrupted. */
  private static final JsonObject CLEANUP =
      JsonObject.of("spec", JsonObject.of("ttlSecondsAfterFinished", JsonValue.of(60)));

  /**
   * The columns of the Job's rows. {@code line} identifies the cluster in which the data
   * originated.
   */
  private static final List<String> COLUMNS = List.of("id", "cluster", "state", "line", "records");

  @Parameters(paramLabel = "NAME", description = "Name of the cluster, which need not exist.")
  private String name = "";

  @Option(
      names = "--from",
      paramLabel = "URL",
      description = {"Store to list:", URL_FORMS + "."})
  private Optional<String> from = Optional.empty();

  @Option(
      names = "--confirm",
      paramLabel = "ID",
      description =
          "Before listing, mark this backup as good. Check its data first, because "
              + "retention may then delete the earlier backups.")
  private Optional<String> confirm = Optional.empty();

  @Option(
      names = "--job-image",
      paramLabel = "IMAGE",
      description = "Operator image for the Job (default: that of this version); ACKO_JOB_IMAGE.")
  private Optional<String> jobImage = Optional.empty();

  ListBackupsCommand(CliEnvironment env) {
    super(env);
  }

  @Override
  public Integer call() {
    Optional<JsonObject> given = settingsOf(from);
    try (CliServices services = connection.open(env)) {
      ClusterKey key = connection.key(services, name);
      return withSettings(given, services, key, settings -> list(services, key, settings));
    }
  }

  private int list(CliServices services, ClusterKey key, JsonObject settings) {
    BackupSpec store = BackupSpec.read(settings);
    BackupDestination destination =
        store
            .destination()
            .orElseThrow(() -> new UsageException("the schedule has no valid store"));
    ReadResult<JsonObject> stored = services.reader().stored(key);
    // An unreadable cluster is only a warning. The list of backups does not depend on the cluster,
    // and after a disaster even the CRD may be missing.
    if (stored instanceof ReadResult.Unknown<JsonObject>(String why)) {
      spec.commandLine()
          .getErr()
          .println(
              "warning: the Job runs without the pod settings of %s, which cannot be read: %s"
                  .formatted(key, why));
    }
    JsonObject cluster = stored.found().orElse(JsonObject.EMPTY);
    ClusterSpec database = ClusterSpec.read(cluster.map("spec"));
    // The Job's pod inherits settings and labels from the database pods. Read the selectors of
    // Services and PDBs, to omit the labels by which they would select the Job's pod.
    UnwatchedResources selectors =
        services
            .unwatched()
            .read(key, InheritedLabels.addTo(UnwatchedResourceQuery.NOTHING, database));
    BackupJobSettings job =
        store.job().beside(database, InheritedLabels.ofJob(database, selectors, store.job()));
    List<List<String>> rows = new ArrayList<>();
    // The result of a Job has a size limit, so each Job returns one page of backups. The next Job
    // continues after the last ID of that page.
    while (true) {
      String jobName = "acko-list-" + UUID.randomUUID().toString().substring(0, 8);
      Optional<BackupId> last =
          rows.reversed().stream().findFirst().map(row -> new BackupId(row.getFirst()));
      JobTask task = new JobTask.Describe(last, confirm.map(BackupId::new));
      // No resource owns this Job. The UID only becomes the label by which its pods are found.
      BackupJob.Owner owner = new BackupJob.Owner("", "", new Uid(jobName));
      JobResult result =
          run(
              services.jobs(),
              new BackupJob(
                  key, jobName, owner, destination, job, image(), /* openShift= */ false, task));
      if (!(result instanceof JobResult.Described page)) {
        return fail(
            result instanceof JobResult.Failed(var why) ? why.message() : result.toString());
      }
      rows.addAll(page.rows());
      // The count includes this page and all older backups, but not the earlier pages.
      if (page.rows().size() >= page.count() || page.rows().isEmpty()) {
        return print(rows, destination);
      }
    }
  }

  private String image() {
    return jobImage.orElse(
        env.environment().getOrDefault("ACKO_JOB_IMAGE", BackupJob.localImage(env.version())));
  }

  /**
   * Prints the backups. Returns exit code 1 if the backup in {@code --confirm} is not listed as
   * good.
   */
  private int print(List<List<String>> rows, BackupDestination store) {
    out().println("Backups in " + store.url() + ": " + rows.size());
    rows.addFirst(COLUMNS);
    // Do not wrap the table, so that users can copy the IDs.
    new TextWriter(out(), Short.MAX_VALUE).table("", rows);
    return confirm
        .filter(id -> rows.stream().noneMatch(row -> row.getFirst().equals(id) && isGood(row)))
        .map(
            id ->
                fail(
                    id
                        + " did not become good: it is not a readable backup of this cluster, it is superseded, or it lacks bins"))
        .orElse(0);
  }

  private static boolean isGood(List<String> row) {
    return ApiEnum.parse(BackupState.values(), row.get(COLUMNS.indexOf("state")))
        .filter(BackupState::isGood)
        .isPresent();
  }

  private JobResult run(JobRepository jobs, BackupJob job) {
    String namespace = job.cluster().namespace();
    ProgressPrinter progress =
        new ProgressPrinter(spec.commandLine().getErr(), /* terminal= */ false);
    Instant start = env.time().now();
    Optional<String> error = error(jobs.create(JobManifest.of(job).overlaidBy(CLEANUP)));
    while (error.isEmpty()) {
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
      Reading<ObservedJob> read = jobs.read(namespace, job.name(), job.owner().uid());
      ObservedJob seen = read.known().orElse(ObservedJob.NONE);
      Instant now = env.time().now();
      Optional<JobResult> result = seen.job().flatMap(one -> JobResults.of(one, seen.pods(), now));
      if (result.isPresent()) {
        var _ = jobs.delete(namespace, job.name(), ObservedObject.uidOf(seen.job().orElseThrow()));
        return result.get();
      }
      JobResults.obstacle(seen).ifPresent(why -> progress.show(Duration.between(start, now), why));
      if (seen.job().isEmpty()) {
        error = Optional.of(read.unknownReason().orElse("it was deleted"));
      }
    }
    return new JobResult.Failed(
        new Failure.Rejected(FailureReason.JOB_FAILED, "Cannot run the Job: " + error.get()));
  }
}
