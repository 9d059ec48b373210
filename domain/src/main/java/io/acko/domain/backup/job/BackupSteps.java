package io.acko.domain.backup.job;

import io.acko.domain.aerospike.info.IndexDefinition;
import io.acko.domain.aerospike.info.InfoFields;
import io.acko.domain.backup.job.AbsctlReport.Contents;
import io.acko.domain.backup.job.AbsctlReport.Run;
import io.acko.domain.backup.store.BackupData;
import io.acko.domain.backup.store.StoreOperation;
import io.acko.domain.failure.Reading;
import io.acko.domain.spec.BackupId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The two decisions inside a backup Job. Before Aerospike's backup tool absctl runs, {@link #plan}
 * chooses the directory and configures the tool. Afterwards, {@link #judge} checks whether the
 * backup is complete.
 */
final class BackupSteps {
  /** A name in the answer to {@code udf-list}. */
  private static final Pattern UDF_NAME = Pattern.compile("filename=([^;]*),hash=");

  private final JobRequest request;
  private final JobTask.Backup task;
  private final BackupId id;
  private final JobFacts facts;
  private final StoreDecisions store;

  BackupSteps(
      JobRequest request,
      JobTask.Backup task,
      String podUid,
      JobFacts facts,
      StoreDecisions store) {
    this.request = request;
    this.task = task;
    // The first part of the pod's UID gives each attempt its own directory.
    this.id =
        new BackupId(
            BackupId.prefix(task.startedAt(), task.backupName()) + "-" + podUid.split("-", 2)[0]);
    this.facts = facts;
    this.store = store;
  }

  /**
   * Plans to delete the directories of failed attempts and to mark the new directory with its
   * owner. Also configures absctl.
   */
  JobPlan plan(String root) {
    String owner = task.scheduleName().orElse(request.ownerUid().text());
    List<StoreOperation> operations = new ArrayList<>(store.cleanUp(id, owner));
    operations.add(store.claim(id, owner));
    Map<String, String> plan = JobPlan.changes(operations, "try-to-remove");
    plan.put("id", id.text());
    AbsctlConfig absctl = new AbsctlConfig(request, root, task.servers());
    for (String namespace : task.namespaces()) {
      AbsctlConfig.Files files = AbsctlConfig.Files.of(id, namespace);
      plan.put(Run.BACKUP.file(namespace), absctl.backup(files));
      plan.put(Run.BIN_CHECK.file(namespace), absctl.binCheck(namespace));
      plan.put(Run.VALIDATION.file(namespace), absctl.validation(files));
    }
    return JobPlan.next(plan);
  }

  /**
   * Decides whether the backup is complete, by comparing what absctl wrote with what it could read
   * back. The exit code is not enough, because absctl can exit with 0 after it has skipped an
   * unreadable file.
   */
  JobPlan judge() {
    List<BackupData.Namespace> namespaces = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    long sizeBytes = 0;
    for (String name : task.namespaces()) {
      Optional<AbsctlReport> report = AbsctlReport.of(facts, Run.BACKUP, name);
      Optional<AbsctlReport> validation = AbsctlReport.of(facts, Run.VALIDATION, name);
      long files = report.map(one -> one.count("files-written")).orElse(0L);
      if (report.isEmpty() || (files > 0 && validation.isEmpty())) {
        return JobPlan.end(AbsctlReport.missing(name));
      }
      Contents written = report.get().contents();
      Contents read = validation.map(AbsctlReport::contents).orElse(Contents.NOTHING);
      if (!read.equals(written)) {
        return failed(
            "The files of namespace %s contain %s instead of %s"
                .formatted(name, read.describe(), written.describe()));
      }
      Reading<Long> dataBytes = dataBytes(name);
      if (dataBytes instanceof Reading.Unknown<Long>(String why)) {
        return failed("A node does not report the size of namespace " + name + ": " + why);
      }
      Optional<NilBins> nilBins =
          written.records() == 0 ? Optional.of(NilBins.NONE) : NilBins.of(facts, name);
      if (nilBins.isEmpty()) {
        return failed(
            "The bins of namespace %s could not be checked; check spec.job.absctlImage"
                .formatted(name));
      }
      namespaces.add(
          new BackupData.Namespace(
              name,
              written.records(),
              written.indexes(),
              written.udfs(),
              files,
              dataBytes.known().orElseThrow(),
              nilBins.get().count(),
              ExpirationFacts.of(facts, name)));
      sizeBytes += report.get().count("bytes-written");
      nilBins.get().warning(name).ifPresent(warnings::add);
    }
    // The manifest stores the index definitions. A restore builds its commands from them, in the
    // syntax of the server version to which it restores.
    String indexes = facts.text("indexes").strip();
    if (indexes.startsWith("ERROR")) {
      return failed("A node does not list its indexes: " + indexes);
    }
    // Indexes with invalid names are left out. Otherwise a client could choose an index name that
    // makes a restore refuse the whole backup.
    List<String> restorable = new ArrayList<>();
    for (IndexDefinition index : IndexDefinition.parseAll(indexes)) {
      if (!index.isValid()) {
        warnings.add(
            "The backup lacks index %s, because a name in its definition contains a separator or a control character"
                .formatted(BackupData.quoted(index.name())));
      } else if (task.namespaces().contains(index.namespace())) {
        restorable.add(index.entry());
      }
    }
    udfWarning().ifPresent(warnings::add);
    cleanupWarning().ifPresent(warnings::add);
    String version = facts.text("build").strip();
    BackupData data =
        new BackupData(
            version,
            sizeBytes,
            namespaces,
            String.join(";", restorable),
            facts.checksums(),
            warnings);
    return JobPlan.of(store.complete(task, id, data));
  }

  /** Returns the storage that one replica of a namespace uses on all nodes together. */
  private Reading<Long> dataBytes(String namespace) {
    Reading<Long> total = new Reading.Known<>(0L);
    for (String answer : facts.lines("namespaces/" + namespace)) {
      Reading<Long> share = InfoFields.read(answer, ';').flatMap(BackupSteps::shareOfOneReplica);
      total = total.flatMap(sum -> share.map(bytes -> sum + bytes));
    }
    return total;
  }

  private static Reading<Long> shareOfOneReplica(InfoFields node) {
    return node.count("effective_replication_factor")
        .flatMap(factor -> node.count("data_used_bytes").map(used -> used / Math.max(1, factor)));
  }

  /**
   * Warns about a user-defined function (UDF) whose name a restore would refuse. A client chooses
   * the names of UDFs, and absctl cannot leave a single UDF out of the backup.
   */
  private Optional<String> udfWarning() {
    return UDF_NAME
        .matcher(facts.text("udfs"))
        .results()
        .map(match -> match.group(1))
        .filter(name -> !AsbDefinition.Udf.isValidName(name))
        .findFirst()
        .map(
            name ->
                "A restore will refuse the name of UDF %s. Remove that UDF and back up again"
                    .formatted(BackupData.quoted(name)));
  }

  private Optional<String> cleanupWarning() {
    List<String> attempts = facts.lines("undeleted");
    if (attempts.isEmpty()) {
      return Optional.empty();
    }
    String others = attempts.size() == 1 ? "" : " and of " + (attempts.size() - 1) + " more";
    return Optional.of(
        "The files of the failed attempt " + attempts.getFirst() + others + " cannot be deleted");
  }

  private static JobPlan failed(String message) {
    return JobPlan.end(JobReport.jobFailed(message));
  }
}
