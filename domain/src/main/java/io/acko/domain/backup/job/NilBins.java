package io.acko.domain.backup.job;

import io.acko.domain.backup.job.AbsctlReport.Run;
import io.acko.domain.backup.store.BackupData;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The bins of a namespace that absctl cannot read, such as objects that a client serialized. absctl
 * writes them as nil without an error, so {@code back-up.sh} looks for them in every record.
 *
 * @param names the first few of their names, which a client has chosen
 */
record NilBins(long count, List<String> names) {
  static final NilBins NONE = new NilBins(0, List.of());

  private static final Pattern COUNTS = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18})");

  /** Returns what the script has found; empty unless it has examined every record of its scan. */
  static Optional<NilBins> of(JobFacts facts, String namespace) {
    List<String> lines = facts.lines("nil-bins/" + namespace);
    Matcher counts = COUNTS.matcher(lines.isEmpty() ? "" : lines.getFirst());
    if (!counts.matches()) {
      return Optional.empty();
    }
    return AbsctlReport.of(facts, Run.BIN_CHECK, namespace)
        .filter(scan -> scan.records() == Long.parseLong(counts.group(1)))
        .map(_ -> new NilBins(Long.parseLong(counts.group(2)), lines.subList(1, lines.size())));
  }

  /** Returns a sentence that says what the backup lacks; empty if it lacks no bin. */
  Optional<String> warning(String namespace) {
    if (count == 0) {
      return Optional.empty();
    }
    return Optional.of(
        "The backup lacks %d %s of namespace %s, such as %s, because absctl cannot read serialized objects or vectors"
            .formatted(
                count,
                count == 1 ? "bin" : "bins",
                namespace,
                names.stream().map(BackupData::quoted).collect(Collectors.joining(", "))));
  }
}
