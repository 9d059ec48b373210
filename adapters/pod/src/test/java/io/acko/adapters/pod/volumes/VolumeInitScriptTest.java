package io.acko.adapters.pod.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.manifest.InitScripts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the script in a shell. */
class VolumeInitScriptTest extends VolumeCases {
  private static final String PAUSE = "echo paused; read -r _ || exit " + WAITS;

  /** Erasing can take hours, and an operator upgrade may replace the script meanwhile. */
  @Test
  @Tag("B049")
  void survivesScriptUpdateWhileRunning() throws IOException, InterruptedException {
    Ended ended =
        run(
            "prepare",
            () -> {
              write("volumes.sh", "exit 9\n".repeat(2_000));
              order("prepare 1 data=deleteFiles");
            });

    assertThat(ended.code()).isZero();
    assertThat(directory.resolve("volumes/data/test.dat")).doesNotExist();
  }

  @Test
  void warningOnStandardErrorDoesNotHideTheMarker() throws IOException, InterruptedException {
    usedByListedPod();
    replaceProgram("cat", "echo warning >&2; command cat \"$@\"");
    order("prepare 1 data=deleteFiles,unlessUsed");

    assertThat(run("prepare").code()).isZero();
    assertThat(directory.resolve("volumes/data/test.dat")).hasContent("records");
  }

  private void replaceProgram(String name, String commands) throws IOException {
    write("functions", name + "() { " + commands + "; }");
    environment = new HashMap<>(environment);
    environment.put("BASH_ENV", directory + "/functions");
  }

  @Override
  void breakReading(String what) throws IOException {
    replaceProgram(what.equals("marker") ? "cat" : "od", "echo 'Input/output error' >&2; return 1");
  }

  @Override
  Ended eraseWith(Change atDirectory) throws IOException, InterruptedException {
    // A background job has no input of its own.
    replaceProgram("rmdir", "command rmdir \"$@\"; echo paused; read -r _ <&9");
    return run("prepare", atDirectory);
  }

  @Override
  Ended run(String task) throws IOException, InterruptedException {
    return end(start(task));
  }

  @Override
  Ended run(String task, Change duringPause) throws IOException, InterruptedException {
    Process process = start(task);
    assertThat(process.inputReader().lines().anyMatch("paused"::equals)).as("waits").isTrue();
    duringPause.apply();
    process.getOutputStream().write('\n');
    return end(process);
  }

  private static Ended end(Process process) throws IOException, InterruptedException {
    process.getOutputStream().close();
    String output = String.join("\n", process.inputReader().lines().toList());
    return new Ended(process.waitFor(), output);
  }

  private Process start(String task) throws IOException {
    Path script = directory.resolve("volumes.sh");
    Files.writeString(
        script,
        InitScripts.VOLUMES
            .replace("set -euo pipefail", "set -euo pipefail; exec 9<&0")
            .replace("/order/order", directory + "/order/order")
            .replace("/etc/aerospike", directory + "/etc")
            .replace("volumes=/volumes", "volumes=" + directory + "/volumes")
            .replace("/configmap/", directory + "/")
            .replace("operator_timeout=20", "operator_timeout=0")
            .replace("sleep \"$pause\"", PAUSE));
    ProcessBuilder shell = new ProcessBuilder("bash", script.toString(), task);
    shell.environment().putAll(environment);
    return shell.redirectErrorStream(true).start();
  }
}
