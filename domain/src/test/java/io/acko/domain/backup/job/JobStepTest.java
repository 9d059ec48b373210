package io.acko.domain.backup.job;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.HostileText;
import io.acko.domain.backup.store.BackupHistory;
import io.acko.domain.backup.store.BackupOrigin;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.RestoreSpec.ExistingRecords;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.BackupState;
import io.acko.domain.status.BackupSummary;
import io.acko.domain.status.RecordCounts;
import io.acko.domain.status.UnconfirmedBackup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps on given facts. The store tests run them with the scripts that gather those. */
class JobStepTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final JobTask.Servers SERVERS =
      new JobTask.Servers(
          List.of(new JobTask.Node("demo-0-0", 3000)), "A1", "private/server:latest");
  private static final JobTask.Backup BACKUP =
      new JobTask.Backup(
          "nightly-1",
          Optional.of("nightly"),
          NOW,
          SERVERS,
          List.of("test"),
          new BackupOrigin(
              new Uid("first"),
              Instant.EPOCH,
              20,
              List.of("cache"),
              /* acceptsMissingBins= */ false),
          Optional.of(new BackupHistory.Restore(SampleJobs.ID, Instant.EPOCH)),
          JsonObject.of("note", "a \"$(b)\""));
  private static final String READ = "{\"records-read\":5,\"s-index-read\":2,\"udf-read\":1";

  private final Map<String, String> facts =
      new HashMap<>(
          Map.of(
              "listing",
              "",
              "backup/test",
              READ + ",\"files-written\":1,\"bytes-written\":9}",
              "validation/test",
              READ + "}",
              "restore/test",
              READ
                  + ",\"inserted-records\":5,\"expired-records\":0,\"existed-records\":0,\"ignored-records\":0,\"skipped-records\":0}",
              "bin-check/test",
              READ + "}",
              "nil-bins/test",
              "5 0\n",
              "namespaces/test",
              "effective_replication_factor=2;data_used_bytes=80\n",
              "build",
              "8.1.2.0\n",
              "indexes",
              "ns=test:indexname=a:set=items:bin=x:y:type=numeric:indextype=list:context=null:exp=null:state=RW;"
                  + "ns=test:indexname=b:set=NULL:bin=v:type=string:indextype=default:context=kiEB:state=RW;"
                  + "ns=other:indexname=c:set=items:bin=v:type=numeric:indextype=default:context=null:state=RW\n",
              "checksums",
              "a".repeat(64) + "  test/0_test_1.asb\n"));

  private String head = "Version 3.1\n* u L a.lua 1 x\n";

  private static JobRequest request(BackupDestination destination, JobTask task) {
    return JobRequest.of(SampleJobs.job(destination, BackupJobSettings.DEFAULT, task));
  }

  private JobPlan run(JobStep step, JobTask task) {
    Map<String, String> variables =
        Map.of(
            JobRequest.VARIABLE,
            request(SampleJobs.S3, task).text(),
            JobStep.POD_UID,
            "5f0c2a9e-1");
    return JobStep.run(step.containerName(), variables, facts, _ -> head, NOW);
  }

  private JobTask backUpAndRestore(ExistingRecords existing, String... sets) {
    String path = SampleJobs.ID + "/manifest.json";
    facts.put("manifests/" + path, run(JobStep.JUDGE_BACKUP, BACKUP).files().get("files/" + path));
    facts.put("listing", path);
    facts.put("heads", SampleJobs.ID + "/test/0_test_1.asb");
    facts.putIfAbsent("definitions/test", READ + "}");
    return new JobTask.Restore(SampleJobs.ID, SERVERS, List.of("test"), List.of(sets), existing);
  }

  @Test
  void requestSurvivesItsText() {
    Optional<BackupId> id = Optional.of(SampleJobs.ID);
    List<JobTask> tasks = new ArrayList<>(SampleJobs.tasks());
    tasks.addAll(
        List.of(
            BACKUP,
            new JobTask.Find(id),
            new JobTask.ListBackups("a", id),
            new JobTask.Describe(id, id)));
    BackupDestination azure = new BackupDestination.Azure("backups", "a/b", "https://blob", "keys");

    for (BackupDestination destination : List.of(SampleJobs.S3, SampleJobs.PVC, azure)) {
      for (JobTask task : tasks) {
        JobRequest request = request(destination, task);
        assertThat(JobRequest.parse(request.text())).contains(request);
      }
    }
  }

  @Test
  void requestOfAnotherVersionFails() {
    String request = request(SampleJobs.S3, BACKUP).text().replace("\"format\":2", "\"format\":1");

    JobPlan plan =
        JobStep.run("plan-backup", Map.of(JobRequest.VARIABLE, request), facts, _ -> head, NOW);

    assertThat(plan.failed()).isTrue();
    assertThat(plan.report()).startsWith("JobFailed").contains("--job-image");
  }

  @Test
  void longestResultsFitIntoATerminationMessage() {
    BackupId id = new BackupId(BackupId.prefix(NOW, "n".repeat(253)) + "-5f0c2a9e");
    long large = 999_999_999_999L;
    List<String> names = List.of("a".repeat(31), "b".repeat(31));
    List<String> warnings = Collections.nCopies(256, "<ü>");
    BackupSummary summary =
        new BackupSummary(
            id,
            "",
            "8.1.2.10",
            large,
            large,
            names.stream().map(name -> new BackupSummary.Namespace(name, large, large)).toList(),
            warnings);
    JobResult restored =
        new JobResult.Restored(
            names.stream()
                .map(name -> new JobResult.RestoredNamespace(name, large, large, large))
                .toList(),
            warnings);
    JobResult listed =
        new JobResult.Listed(
            1000,
            Collections.nCopies(JobReport.MAX_LISTED, id),
            Optional.of(
                new UnconfirmedBackup(
                    id,
                    BackupState.PREVIOUS_UNREADABLE,
                    names.stream()
                        .map(name -> new RecordCounts(name, large, large, large))
                        .toList())),
            Collections.nCopies(JobReport.MAX_KEPT_LISTED, id));
    JobResult described =
        new JobResult.Described(1000, List.of(List.of("r".repeat(JobReport.MAX_ROWS_LENGTH))));

    assertThat(JobReport.parseSuccess(JobReport.text(listed))).contains(listed);
    assertThat(JobReport.text(restored)).contains("more warnings");
    assertFits(BACKUP, new JobResult.BackedUp(summary));
    assertFits(BACKUP, new JobResult.BinsMissing(summary));
    assertFits(backUpAndRestore(ExistingRecords.FAIL), restored);
    assertFits(new JobTask.ListBackups("nightly", Optional.of(id)), listed);
    assertFits(new JobTask.Describe(Optional.empty(), Optional.of(id)), described);
  }

  /** The kubelet divides 12 KiB among the containers, to which a service mesh adds two. */
  private static void assertFits(JobTask task, JobResult result) {
    JsonObject job = JobManifest.of(SampleJobs.job(SampleJobs.S3, BackupJobSettings.DEFAULT, task));
    JsonObject pod = job.map("spec").map("template").map("spec");
    int containers =
        pod.list("initContainers").maps().size() + pod.list("containers").maps().size();

    assertThat(JobReport.text(result).getBytes(UTF_8).length)
        .isLessThanOrEqualTo(Math.min(4096, 12 * 1024 / (containers + 2)));
  }

  @Test
  void backupIsNotReportedBeforeItsManifestIsWritten() {
    JobPlan plan = run(JobStep.JUDGE_BACKUP, BACKUP);

    assertThat(plan.report()).isEmpty();
    assertThat(plan.files().get("changes")).startsWith("write-manifest " + SampleJobs.ID);
    assertThat(plan.files().get("result")).contains("BackedUp", "\"dataBytes\":40");
  }

  @ParameterizedTest
  @CsvSource({
    "backup/test, {}, absctlImage",
    "validation/test, '', absctlImage",
    "bin-check/test, '', could not be checked",
    "nil-bins/test, '', could not be checked",
    "nil-bins/test, 4 0, could not be checked",
    "namespaces/test, objects=1, is missing",
    "indexes, ERROR:4:no, does not list its indexes"
  })
  void backupWithoutAFactFails(String file, String text, String message) {
    facts.put(file, text);

    JobPlan plan = run(JobStep.JUDGE_BACKUP, BACKUP);

    assertThat(plan.failed()).isTrue();
    assertThat(plan.report()).contains(message);
  }

  @Test
  void backupThatLacksBinsKeepsItsFilesAndNamesTheBins() {
    facts.put("nil-bins/test", "5 3\npayload\nvector\n");

    JobPlan plan = run(JobStep.JUDGE_BACKUP, BACKUP);

    assertThat(plan.files().get("changes")).startsWith("write-manifest " + SampleJobs.ID);
    JobResult result =
        JobReport.parseSuccess(requireNonNull(plan.files().get("result"))).orElseThrow();
    assertThat(((JobResult.BinsMissing) result).backup().warnings().getFirst())
        .contains("lacks 3 bins of namespace test", "\"payload\", \"vector\"");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "8.0.0.9 | indextype=list;indexdata=x:y,numeric | indextype=default;context=kiEB;indexdata=v,string",
        "8.1.0.1 | bin=x:y;type=numeric;indextype=list  | bin=v;type=string;indextype=default;context=kiEB"
      })
  void indexesAreCreatedInTheFormOfTheRunningServer(String build, String first, String second) {
    JobTask restore = backUpAndRestore(ExistingRecords.FAIL);
    facts.put("build", build);

    assertThat(run(JobStep.PLAN_RESTORE, restore).files().get("indexes").lines())
        .containsExactly(
            "sindex-create:namespace=test;indexname=a;set=items;" + first,
            "sindex-create:namespace=test;indexname=b;" + second);
  }

  @Test
  void restoreOfASetCreatesOnlyItsIndexes() {
    JobPlan plan = run(JobStep.PLAN_RESTORE, backUpAndRestore(ExistingRecords.FAIL, "items"));

    assertThat(plan.files().get("indexes")).hasLineCount(1).contains("indexname=a;");
  }

  @Test
  void rejectedIndexIsAWarning() {
    facts.put("created", "OK\nERROR:4:bad\n");

    assertThat(run(JobStep.JUDGE_RESTORE, backUpAndRestore(ExistingRecords.FAIL)).report())
        .contains("\"warnings\":[\"Index b was not restored: ERROR:4:bad\"]");
  }

  @ParameterizedTest
  @CsvSource({"KEEP,filename=a.lua,true", "KEEP,'',false", "OVERWRITE,filename=a.lua,false"})
  void partialRestoreKeepsTheUdfsOfTheCluster(
      ExistingRecords existing, String udfs, boolean keeps) {
    JobTask restore = backUpAndRestore(existing);
    facts.put("udfs", udfs + "\n");

    Map<String, String> plan = run(JobStep.PLAN_RESTORE, restore).files();
    assertThat(plan.get("restore/test")).contains("\"no-udfs\":true", "\"no-indexes\":true");
    assertThat(plan.containsKey("definitions/test")).isEqualTo(!keeps);
    assertThat(run(JobStep.JUDGE_RESTORE, restore).report().contains("keeps its own UDFs"))
        .isEqualTo(keeps);
  }

  @Test
  void restoreThatMissesAUdfFails() {
    facts.put("definitions/test", "");

    assertThat(run(JobStep.JUDGE_RESTORE, backUpAndRestore(ExistingRecords.FAIL)).report())
        .startsWith("JobFailed")
        .contains("0 of the 1 UDFs");
  }

  private JobTask plainRestore() {
    facts.putAll(
        Map.of("plain", "a.asb", "heads", "a.asb", "headers/0", "Version 3.1\n# namespace test\n"));
    return new JobTask.Restore(
        BackupId.PLAIN, SERVERS, List.of("test"), List.of(), ExistingRecords.FAIL);
  }

  @Test
  void plainRestoreThatMissesAnIndexFails() {
    facts.put("definitions/test", READ.replace(":2", ":1") + "}");

    assertThat(run(JobStep.JUDGE_RESTORE, plainRestore()).report())
        .startsWith("JobFailed")
        .contains("1 of the 2 indexes");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "u L a\\\nrecluster: 1 x",
        "u L a\nrecluster: 1 x",
        "u L ../a.lua 1 x",
        "i other s a N 1 b N",
        "i test s a;b N 1 b N"
      })
  void forgedDefinitionPlansNothing(String entry) {
    head += "* " + entry + "\n";

    JobPlan plan = run(JobStep.PLAN_RESTORE, plainRestore());

    assertThat(plan.files()).isEmpty();
    assertThat(plan.report()).startsWith("InvalidName").hasLineCount(1);
  }

  @Test
  void backupWithAManifestTakesOnlyCheckedUdfsFromItsFiles() {
    JobTask restore = backUpAndRestore(ExistingRecords.FAIL);
    head += "* i test s a\tb N 1 b N\n";
    assertThat(run(JobStep.PLAN_RESTORE, restore).files().get("asb/test.asb"))
        .endsWith("* u L a.lua 1 x\n");

    head += "* u L a;b 1 x\n";
    assertThat(run(JobStep.PLAN_RESTORE, restore).report()).startsWith("InvalidName");
  }

  @Test
  void backupWarnsOfAUdfThatARestoreRefuses() {
    facts.put("udfs", "filename=a.lua,hash=1,type=LUA;filename=b/c.lua,hash=2,type=LUA;");
    assertThat(run(JobStep.JUDGE_BACKUP, BACKUP).files().get("result"))
        .contains("will refuse", "c.lua");
  }

  @ParameterizedTest
  @CsvSource({
    "indexname=a, indexname=a\\ntruncate-namespace::namespace=other",
    "indexname=a, indexname=a\\nrecluster:",
    "indexname=a, indexname=a:namespace=other",
    "indexname=a, indexname=a:indexname=b",
    "ns=test, ns=other",
    "test/0, test/../../0",
    "test/0, other/0",
    "test, 'test,other'"
  })
  void forgedManifestFailsPermanentlyAndPlansNothing(String original, String forged) {
    JobTask restore = backUpAndRestore(ExistingRecords.KEEP);
    String path = "manifests/" + SampleJobs.ID + "/manifest.json";
    JsonObject manifest =
        JsonParser.parse(facts.getOrDefault(path, "").replace(original, forged))
            .orElseThrow()
            .asMap()
            .without("checksum");
    facts.put(
        path, JsonPrinter.print(manifest.with("checksum", JsonValue.of(JsonDigest.of(manifest)))));

    for (JobPlan plan :
        List.of(
            run(JobStep.FIND_BACKUP, new JobTask.Find(Optional.of(SampleJobs.ID))),
            run(JobStep.PLAN_RESTORE, restore))) {
      assertThat(plan.files()).isEmpty();
      assertThat(plan.report()).startsWith("InvalidName").hasLineCount(1);
      JobResult.Failed failed =
          (JobResult.Failed) JobReport.parseFailure(plan.report()).orElseThrow();
      assertThat(failed.failure().kind()).isEqualTo(FailureKind.PERMANENT);
    }
  }

  @Test
  void indexNameFromAClientNeitherInjectsNorPreventsARestore() {
    for (String name : HostileText.ALL) {
      facts.put("listing", "");
      facts.put("indexes", "ns=test:indexname=" + name + ":bin=v:type=numeric");
      JobPlan plan = run(JobStep.PLAN_RESTORE, backUpAndRestore(ExistingRecords.KEEP));
      assertThat(plan.failed()).as(name).isFalse();
      assertThat(plan.files().get("indexes")).matches("(sindex-create:namespace=test;.*\n)?");
    }
  }

  @Test
  void backupWarnsOfAnIndexThatItLeavesOut() {
    facts.put("indexes", "ns=test:indexname=a\tb:bin=v:type=numeric");
    assertThat(run(JobStep.JUDGE_BACKUP, BACKUP).files().get("result")).contains("lacks index");
  }

  @Test
  void setNameStaysOneValueInTheConfigurationOfAbsctl() {
    for (String set : HostileText.ALL) {
      JobTask.Restore task =
          new JobTask.Restore(
              SampleJobs.ID, SERVERS, List.of("test"), List.of(set), ExistingRecords.KEEP);
      String config =
          new AbsctlConfig(request(SampleJobs.PVC, task), "", SERVERS)
              .restore(AbsctlConfig.Files.of(SampleJobs.ID, "test"), task);
      String options = config.lines().toList().getLast().substring("restore: ".length());
      assertThat(JsonParser.parse(options).orElseThrow().asMap().list("set-list").texts())
          .containsExactly(set);
    }
  }
}
