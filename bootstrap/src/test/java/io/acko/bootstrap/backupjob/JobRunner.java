package io.acko.bootstrap.backupjob;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.bootstrap.JobStepCommand;
import io.acko.domain.backup.job.BackupJob;
import io.acko.domain.backup.job.JobManifest;
import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobResults;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the containers of a Job as local processes, with BusyBox as in the images. Directories
 * replace the volumes. The operator's image is a method call, which saves the start of a JVM.
 */
final class JobRunner {
  private static final int MAX_TERMINATION_MESSAGE = 4096;
  private static final Pattern REFERENCE = Pattern.compile("\\$\\$|\\$\\((\\w+)\\)");

  /** The values of the Secret, by key. */
  final Map<String, String> secret = new HashMap<>();

  /** Variables that every container gets in addition to its own. */
  final Map<String, String> variables = new HashMap<>();

  /** Shell commands to run on the host before a container starts, by its name. */
  final Map<String, String> before = new HashMap<>();

  private final Path home;

  JobRunner(Path home) throws IOException, InterruptedException {
    this.home = home;
    Files.createDirectories(programs());
    Files.createDirectories(volume());
    // JUnit logs a warning for each link that points outside of a temporary directory.
    shell("cp \"$(command -v busybox)\" busybox && ./busybox --install -s " + programs());
  }

  /** Returns the first directory on the containers' PATH. */
  Path programs() {
    return home.resolve("bin");
  }

  /** Returns the directory that replaces the PVC. */
  Path volume() {
    return home.resolve("volume");
  }

  /** Runs a command that must succeed, and returns its output. */
  String shell(String command) throws IOException, InterruptedException {
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-ec", command).directory(home.toFile()).redirectErrorStream(true);
    builder.environment().put("RCLONE_CONFIG", "/dev/null");
    builder.environment().remove("AWS_CA_BUNDLE");
    Process process = builder.start();
    String output = String.join("\n", process.inputReader().lines().toList());
    assertThat(process.waitFor()).as("%s: %s", command, output).isZero();
    return output;
  }

  JobResult run(BackupJob input) throws IOException, InterruptedException {
    JsonObject job = JobManifest.of(input);
    JsonObject pod = job.map("spec").map("template").map("spec");
    Path directory = Files.createTempDirectory(home, "pod");
    Files.createDirectory(directory.resolve("scratch"));
    String uid = UUID.randomUUID().toString();
    JsonObject status = JsonObject.EMPTY;
    boolean failed = false;
    for (String kind : List.of("initContainer", "container")) {
      List<JsonObject> statuses = new ArrayList<>();
      for (JsonObject container : pod.list(kind + "s").maps()) {
        if (!failed) {
          JsonObject end = run(container, directory, uid);
          failed = end.integer("exitCode").orElseThrow() != 0;
          statuses.add(container.with("state", JsonObject.of("terminated", end)));
        }
      }
      status = status.with(kind + "Statuses", JsonArray.of(statuses));
    }
    return JobResults.of(job, List.of(JsonObject.of("status", status)), Instant.EPOCH)
        .orElseThrow();
  }

  private JsonObject run(JsonObject container, Path directory, String uid)
      throws IOException, InterruptedException {
    String name = container.text("name").orElseThrow();
    if (before.containsKey(name)) {
      shell(before.get(name));
    }
    Path report = Files.createFile(directory.resolve(name + ".report"));
    Path log = directory.resolve(name + ".log");
    Map<String, String> env = new HashMap<>();
    env.put("PATH", programs() + ":" + System.getenv("PATH"));
    for (JsonObject variable : container.list("env").maps()) {
      env.put(
          variable.text("name").orElseThrow(),
          variable
              .text("value")
              .map(value -> value.replaceFirst("^/backups", volume().toString()))
              .map(value -> expand(value, env))
              .or(() -> variable.text("valueFrom", "secretKeyRef", "key").map(secret::get))
              .orElse(uid));
    }
    env.put("SCRATCH", directory.resolve("scratch").toString());
    env.put("REPORT", report.toString());
    env.putAll(variables);
    int exitCode =
        container.has("command") ? script(container, env, log) : step(container, env, log);
    assertThat(Files.size(report)).isLessThanOrEqualTo(MAX_TERMINATION_MESSAGE);
    assertThat(exitCode == 0 || Files.size(report) > 0)
        .as("%s failed without a reason: %s", name, Files.readString(log))
        .isTrue();
    return JsonObject.build()
        .put("exitCode", exitCode)
        .put("message", Files.readString(report))
        .build();
  }

  private static int script(JsonObject container, Map<String, String> env, Path log)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(container.list("command").texts());
    command.addFirst("env"); // Finds the shell on the container's PATH.
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().clear();
    builder.environment().putAll(env);
    return builder.start().waitFor();
  }

  private static int step(JsonObject container, Map<String, String> env, Path log)
      throws IOException {
    try (PrintStream out = new PrintStream(Files.newOutputStream(log))) {
      return JobStepCommand.run(container.list("args").texts().getLast(), env, Instant.now(), out);
    }
  }

  /** Like the kubelet, replaces references to earlier variables. */
  private static String expand(String value, Map<String, String> env) {
    return REFERENCE
        .matcher(value)
        .replaceAll(
            found ->
                Matcher.quoteReplacement(
                    found.group(1) == null
                        ? "$"
                        : env.getOrDefault(found.group(1), found.group())));
  }
}
