package io.acko.domain.backup.job;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;

/**
 * The numbers of records, indexes and other items that absctl, Aerospike's tool for backup and
 * restore, reports in its last log line.
 */
record AbsctlReport(JsonObject fields) {

  /**
   * The purposes for which a Job runs absctl. Each has a directory below {@code plan/} for its
   * configuration, and one below {@code facts/} for its output.
   */
  enum Run {
    BACKUP("backup", "files-written", "bytes-written", "s-index-read"),
    BIN_CHECK("bin-check"),
    VALIDATION("validation", "s-index-read"),
    DEFINITIONS("definitions", "s-index-read"),
    RESTORE(
        "restore",
        "inserted-records",
        "expired-records",
        "existed-records",
        "ignored-records",
        "skipped-records");

    private final String directory;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> counts;

    Run(String directory, String... counts) {
      this.directory = directory;
      this.counts = List.of(counts);
    }

    String file(String namespace) {
      return directory + "/" + namespace;
    }
  }

  /**
   * Returns the report of a run; empty if absctl logged no report, or if the report lacks a count.
   */
  static Optional<AbsctlReport> of(JobFacts facts, Run run, String namespace) {
    return facts.lines(run.file(namespace)).reversed().stream()
        .flatMap(line -> JsonParser.parse(line).stream())
        .map(JsonValue::asMap)
        .map(AbsctlReport::new)
        .filter(report -> report.has("records-read") && report.has("udf-read"))
        .filter(report -> run.counts.stream().allMatch(report::has))
        .findFirst();
  }

  static JobResult missing(String namespace) {
    return JobReport.jobFailed(
        "absctl did not report its counts for namespace "
            + namespace
            + "; check spec.job.absctlImage");
  }

  private boolean has(String name) {
    return fields.text(name).orElse("").matches("[0-9]{1,18}");
  }

  /** Returns one of the counts that the run must report. */
  long count(String name) {
    return Long.parseLong(fields.text(name).orElseThrow());
  }

  long records() {
    return count("records-read");
  }

  long udfs() {
    return count("udf-read");
  }

  /** Returns what a backup, a validation or a restore of definitions has read. */
  Contents contents() {
    return new Contents(records(), count("s-index-read"), udfs());
  }

  record Contents(long records, long indexes, long udfs) {
    static final Contents NOTHING = new Contents(0, 0, 0);

    String describe() {
      return records + " records, " + indexes + " indexes and " + udfs + " UDFs";
    }
  }
}
