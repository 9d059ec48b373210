package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the probe commands in a shell with a fake asinfo. */
class ProbesTest {
  @TempDir private Path folder = Path.of("");

  @ParameterizedTest
  @CsvSource({
    "0, true",
    "17, true",
    "-1, false",
    "ERROR:4:unrecognized command, false",
    "'', false",
  })
  void readyOncePartitionMapExists(String generation, boolean ready) throws Exception {
    standIn("case $6 in partition-generation) echo '" + generation + "';; *) echo ok;; esac");

    assertThat(succeeds("readinessProbe")).isEqualTo(ready);
    assertThat(succeeds("startupProbe")).isTrue();
    assertThat(succeeds("livenessProbe")).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"startupProbe", "readinessProbe", "livenessProbe"})
  void allProbesFailWithoutServer(String probe) throws Exception {
    standIn("echo 'could not connect' >&2; exit 1");

    assertThat(succeeds(probe)).isFalse();
  }

  private void standIn(String answers) throws IOException {
    Path tool = folder.resolve("asinfo");
    String asked = "[ \"$1 $2 $3 $4 $5\" = '-h 127.0.0.1 -p 3000 -v' ] || exit 64\n";
    Files.writeString(tool, "#!/bin/sh\n" + asked + answers + "\n");
    assertThat(tool.toFile().setExecutable(true)).isTrue();
  }

  private boolean succeeds(String probe) throws IOException, InterruptedException {
    ProcessBuilder shell = new ProcessBuilder(command(probe));
    shell.environment().merge("PATH", folder.toString(), (path, first) -> first + ":" + path);
    Process process = shell.redirectErrorStream(true).start();
    process.getInputStream().readAllBytes();
    assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
    return process.exitValue() == 0;
  }

  private static List<String> command(String probe) {
    JsonObject set =
        TestCluster.fresh(Clusters.spec(3)).observed().objects().values().stream()
            .filter(object -> object.ref().kind() == ObjectKind.STATEFUL_SET)
            .findFirst()
            .orElseThrow()
            .body();
    JsonObject server =
        set.map("spec").map("template").map("spec").list("containers").maps().getFirst();
    return server.map(probe).map("exec").list("command").texts();
  }
}
