package io.acko.domain.backup.job;

import io.acko.domain.aerospike.info.IndexDefinition;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.backup.job.AbsctlConfig.Files;
import io.acko.domain.backup.job.AbsctlReport.Contents;
import io.acko.domain.backup.job.AbsctlReport.Run;
import io.acko.domain.backup.job.JobResult.RestoredNamespace;
import io.acko.domain.backup.store.BackupData;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.Reading;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.RestoreSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * The two decisions inside a restore Job. Before Aerospike's restore tool absctl runs, {@link
 * #plan} verifies the backup and configures the tool. Afterwards, {@link #judge()} checks that no
 * record is missing.
 */
final class RestoreSteps {
  private final JobRequest request;
  private final JobTask.Restore task;
  private final JobFacts facts;

  /**
   * Returns the start of the n-th backup file that {@code facts/heads} lists. The start of a file
   * can define indexes and user-defined functions (UDFs).
   */
  private final IntFunction<String> heads;

  private final Instant now;

  /** What the backup contains for one namespace. The counts of the restore are compared with it. */
  private record Expected(
      String namespace, long records, long indexes, long udfs, boolean hasFiles) {}

  RestoreSteps(
      JobRequest request,
      JobTask.Restore task,
      JobFacts facts,
      IntFunction<String> heads,
      Instant now) {
    this.request = request;
    this.task = task;
    this.facts = facts;
    this.heads = heads;
    this.now = now;
  }

  /** Verifies the backup, and says which indexes to create and how to run absctl. */
  JobPlan plan(String root) {
    AbsctlConfig absctl = new AbsctlConfig(request, root, task.servers());
    if (isPlain()) {
      return planPlain(absctl);
    }
    StoreDecisions store = request.decisions(facts, now);
    Optional<JobResult.Failed> damage = store.verify(task.backup(), facts.checksums());
    if (damage.isPresent()) {
      return JobPlan.end(damage.get());
    }
    BackupData data = store.data(task.backup()).orElseThrow();
    ServerVersion server =
        ServerVersion.parse(facts.text("build").strip())
            .orElseGet(() -> ServerVersion.ofImage(task.servers().image()));
    Map<String, String> plan = new TreeMap<>();
    plan.put(
        "indexes",
        indexes(data).stream()
            .map(index -> index.createCommand(server).text() + "\n")
            .collect(Collectors.joining()));
    List<Files> selected =
        expected(data).stream()
            .filter(Expected::hasFiles)
            .map(one -> Files.of(task.backup(), one.namespace()))
            .toList();
    return withRestores(plan, selected, absctl);
  }

  /**
   * Plans the restore of a backup that was made without the operator. Such a backup has no manifest
   * with its record counts and indexes. An extra run of absctl, the validation, therefore counts
   * the records, and absctl creates the indexes from the backup files.
   */
  private JobPlan planPlain(AbsctlConfig absctl) {
    String url = request.destination().url();
    Reading<PlainBackup> backup = PlainBackup.read(facts, url);
    if (backup instanceof Reading.Unknown<PlainBackup>(String why)) {
      return JobPlan.end(JobReport.failed(FailureReason.BACKUP_NOT_FOUND, why));
    }
    List<Files> selected =
        backup.known().orElseThrow().namespaces().stream()
            .filter(files -> task.namespaces().contains(files.namespace()))
            .toList();
    if (selected.size() < task.namespaces().size()) {
      return JobPlan.end(
          JobReport.failed(
              FailureReason.BACKUP_NOT_FOUND,
              url
                  + " no longer has all of these namespaces: "
                  + String.join(" ", task.namespaces())));
    }
    Map<String, String> plan = new TreeMap<>(Map.of("indexes", ""));
    for (Files files : selected) {
      plan.put(Run.VALIDATION.file(files.namespace()), absctl.validation(files));
    }
    return withRestores(plan, selected, absctl);
  }

  /**
   * Adds the runs of absctl that write to the cluster. absctl puts the names of UDFs and indexes
   * into info commands without checking them. This method checks the definitions and copies them
   * into the plan, and absctl reads that copy instead of the store. An attacker who replaces a file
   * after the check therefore cannot inject an info command.
   */
  private JobPlan withRestores(
      Map<String, String> start, List<Files> selected, AbsctlConfig absctl) {
    Map<String, String> plan = new TreeMap<>(start);
    for (Files files : selected) {
      String namespace = files.namespace();
      List<AsbDefinition> definitions = definitions(files);
      Optional<String> problem =
          definitions.stream().flatMap(one -> one.problem(namespace).stream()).findFirst();
      if (problem.isPresent()) {
        return JobPlan.end(
            JobReport.failed(
                FailureReason.INVALID_NAME,
                "The files in %s/%s may be forged: %s. Nothing was restored"
                    .formatted(request.destination().url(), files.directory(), problem.get())));
      }
      if (!definitions.isEmpty()) {
        plan.put(JobPlan.asbFile(namespace), AsbFormat.print(definitions));
        plan.put(Run.DEFINITIONS.file(namespace), absctl.definitions(namespace));
      }
      plan.put(Run.RESTORE.file(namespace), absctl.restore(files, task));
    }
    return JobPlan.next(plan);
  }

  /**
   * Returns the definitions to restore from the files. {@link #judge()} detects later if any
   * definition is missing.
   */
  private List<AsbDefinition> definitions(Files files) {
    List<String> paths = facts.lines("heads");
    List<AsbDefinition> definitions = new ArrayList<>();
    long bytes = 0;
    for (int line = 0; line < paths.size(); line++) {
      if (!files.contains(paths.get(line))) {
        continue;
      }
      List<AsbDefinition> found =
          AsbFormat.parse(heads.apply(line)).stream().filter(this::isRestoredFromFiles).toList();
      bytes += found.stream().mapToLong(one -> one.print().length()).sum();
      if (bytes > JobStep.MAX_HEAD_BYTES) {
        break;
      }
      definitions.addAll(found);
    }
    return definitions;
  }

  private boolean isRestoredFromFiles(AsbDefinition definition) {
    return switch (definition) {
      case AsbDefinition.Udf _ -> !keepsOwnUdfs();
      case AsbDefinition.Index _ -> isPlain();
    };
  }

  /** Succeeds only if every record was written, had expired or already existed. */
  JobPlan judge() {
    if (!isPlain()) {
      BackupData data = request.decisions(facts, now).data(task.backup()).orElseThrow();
      return JobPlan.end(judge(expected(data), indexWarnings(data)));
    }
    List<Expected> validated = new ArrayList<>();
    for (String namespace : task.namespaces()) {
      Optional<AbsctlReport> report = AbsctlReport.of(facts, Run.VALIDATION, namespace);
      if (report.isEmpty()) {
        return JobPlan.end(AbsctlReport.missing(namespace));
      }
      Contents read = report.get().contents();
      validated.add(
          new Expected(
              namespace, read.records(), read.indexes(), read.udfs(), /* hasFiles= */ true));
    }
    return JobPlan.end(judge(validated, List.of()));
  }

  private JobResult judge(List<Expected> namespaces, List<String> indexWarnings) {
    List<RestoredNamespace> restored = new ArrayList<>();
    for (Expected expected : namespaces) {
      String name = expected.namespace();
      if (!expected.hasFiles() && expected.records() == 0) {
        restored.add(new RestoredNamespace(name, 0, 0, 0));
        continue;
      }
      Optional<AbsctlReport> report = AbsctlReport.of(facts, Run.RESTORE, name);
      if (report.isEmpty()) {
        return AbsctlReport.missing(name);
      }
      Optional<JobResult> shortfall = shortfall(expected, report.get());
      if (shortfall.isPresent()) {
        return shortfall.get();
      }
      restored.add(counts(name, report.get()));
    }
    List<String> warnings = new ArrayList<>();
    if (keepsOwnUdfs() && namespaces.stream().anyMatch(one -> one.udfs() > 0)) {
      warnings.add("The cluster keeps its own UDFs; those of the backup were not restored");
    }
    warnings.addAll(indexWarnings);
    return new JobResult.Restored(restored, warnings);
  }

  /**
   * Fails if records are missing. With batch writes, absctl counts a record that the server rejects
   * as ignored and exits 0.
   */
  private Optional<JobResult> shortfall(Expected expected, AbsctlReport report) {
    long rejected = report.count("ignored-records");
    if (rejected > 0) {
      return Optional.of(
          JobReport.failed(
              FailureReason.REJECTED_BY_AEROSPIKE,
              "Namespace %s rejected %d of %d records. They exceed max-record-size, or they have a TTL and nsup-period is 0"
                  .formatted(expected.namespace(), rejected, expected.records())));
    }

    RestoredNamespace counts = counts(expected.namespace(), report);
    long restored = counts.written() + counts.expired() + counts.existed();
    long inOtherSets = task.sets().isEmpty() ? 0 : report.count("skipped-records");
    if (restored + inOtherSets < expected.records()) {
      return Optional.of(
          JobReport.jobFailed(
              "Only %d of the %d records of namespace %s were restored"
                  .formatted(restored, expected.records(), expected.namespace())));
    }
    return missingDefinitions(expected);
  }

  /**
   * Fails if not all UDFs and indexes were restored. The Job has searched only the start of some
   * files for them, whereas the expected counts cover all files.
   */
  private Optional<JobResult> missingDefinitions(Expected expected) {
    Contents restored =
        AbsctlReport.of(facts, Run.DEFINITIONS, expected.namespace())
            .map(AbsctlReport::contents)
            .orElse(Contents.NOTHING);
    if (!keepsOwnUdfs() && restored.udfs() != expected.udfs()) {
      return Optional.of(notAllFound(expected, restored.udfs(), expected.udfs(), "UDFs"));
    }
    if (isPlain() && restored.indexes() != expected.indexes()) {
      return Optional.of(notAllFound(expected, restored.indexes(), expected.indexes(), "indexes"));
    }
    return Optional.empty();
  }

  private static JobResult notAllFound(Expected expected, long found, long total, String kind) {
    return JobReport.jobFailed(
        "The records of namespace %s were restored, but %d of the %d %s were found at the start of its files"
            .formatted(expected.namespace(), found, total, kind));
  }

  private static RestoredNamespace counts(String namespace, AbsctlReport report) {
    return new RestoredNamespace(
        namespace,
        report.count("inserted-records"),
        report.count("expired-records"),
        report.count("existed-records"));
  }

  private List<Expected> expected(BackupData data) {
    return data.namespaces().stream()
        .filter(one -> task.namespaces().contains(one.name()))
        .map(
            one ->
                new Expected(one.name(), one.records(), one.indexes(), one.udfs(), one.files() > 0))
        .toList();
  }

  private List<IndexDefinition> indexes(BackupData data) {
    return IndexDefinition.parseAll(data.indexes()).stream()
        .filter(index -> task.namespaces().contains(index.namespace()))
        .filter(
            index -> task.sets().isEmpty() || index.set().map(task.sets()::contains).orElse(false))
        .toList();
  }

  /**
   * Warns about each index that could not be created. The answers are in the order of the commands.
   */
  private List<String> indexWarnings(BackupData data) {
    List<IndexDefinition> indexes = indexes(data);
    List<String> answers = facts.lines("created");
    List<String> warnings = new ArrayList<>();
    for (int i = 0; i < indexes.size(); i++) {
      String answer = i < answers.size() ? answers.get(i) : "no answer";
      if (!answer.equalsIgnoreCase("ok")) {
        warnings.add("Index " + indexes.get(i).name() + " was not restored: " + answer);
      }
    }
    return warnings;
  }

  /**
   * Returns whether the cluster keeps its user-defined functions (UDFs) instead of getting the UDFs
   * of the backup. A partial restore must not replace the modules that the applications use now.
   */
  private boolean keepsOwnUdfs() {
    return clusterHasUdfs()
        && (task.existingRecords() == RestoreSpec.ExistingRecords.KEEP || !task.sets().isEmpty());
  }

  private boolean clusterHasUdfs() {
    return !facts.text("udfs").isBlank();
  }

  /** Returns whether the backup was made without the operator, and so has no manifest. */
  private boolean isPlain() {
    return task.backup().equals(BackupId.PLAIN);
  }
}
