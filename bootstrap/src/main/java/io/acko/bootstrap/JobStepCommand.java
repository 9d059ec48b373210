package io.acko.bootstrap;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.adapters.ui.text.SafeText;
import io.acko.domain.backup.job.JobPlan;
import io.acko.domain.backup.job.JobStep;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The command that the operator's image runs inside a backup or restore Job. It reads the files
 * that earlier containers of the Job have written, and passes them to {@link JobStep}. It then
 * writes the resulting plan as files for the later containers (ADR 0082).
 */
public final class JobStepCommand {
  private JobStepCommand() {}

  /**
   * Runs a step and returns the exit code.
   *
   * @param environment the variables of the container
   */
  public static int run(
      String step, Map<String, String> environment, Instant now, PrintStream log) {
    String scratch = environment.get("SCRATCH");
    String report = environment.get("REPORT");
    if (scratch == null || report == null) {
      log.println("acko " + JobStep.COMMAND + " runs only in the Job of a backup or restore");
      return 2;
    }
    try {
      JobPlan plan =
          JobStep.run(
              step,
              environment,
              read(Path.of(scratch, "facts")),
              new ScratchFileHeads(Path.of(scratch, "heads"))::read,
              now);
      for (Map.Entry<String, String> file : plan.files().entrySet()) {
        Path path = Path.of(scratch, "plan", file.getKey());
        Files.createDirectories(path.getParent());
        Files.writeString(path, file.getValue(), JobPlan.charset(file.getKey()));
      }
      Files.writeString(Path.of(report), plan.report());
      log.println(SafeText.escape(plan.report()));
      return plan.failed() ? 1 : 0;
    } catch (IOException | UncheckedIOException e) {
      log.println("Cannot use the Job's scratch volume: " + SafeText.oneLine(e.toString()));
      return 1;
    }
  }

  private static Map<String, String> read(Path directory) throws IOException {
    Map<String, String> files = new TreeMap<>();
    try (Stream<Path> paths = Files.walk(directory)) {
      for (Path path : paths.filter(Files::isRegularFile).toList()) {
        // Files.readString would throw on invalid UTF-8, such as a damaged manifest or the start of
        // a compressed file.
        files.put(
            directory.relativize(path).toString(), new String(Files.readAllBytes(path), UTF_8));
      }
    }
    return files;
  }
}
