package io.acko.adapters.pod.erasure;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.manifest.ErasureScripts;
import io.acko.domain.manifest.MigrationAgent;
import io.acko.domain.manifest.SurplusScript;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Runs {@code surplus.sh} in bash. */
@EnabledOnOs(OS.LINUX)
class SurplusScriptTest extends SurplusCases {
  private static final String SCRIPT = ErasureScripts.SURPLUS;

  /** The exit code with which a test ends the script early. */
  private static final int STOPPED = 75;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  private final StringBuilder log = new StringBuilder();

  @Test
  void containsNothingThatTheKubeletExpands() {
    assertThat(SCRIPT).doesNotContain("$$").doesNotContainPattern("\\$\\(\\w+\\)");
  }

  @Override
  Watch startWatch() throws IOException {
    String script = isClusterOld ? SCRIPT.replace("is_recent \"$changed_at\"", "false") : SCRIPT;
    Process process =
        start("watch", keepsTimingOut ? script.replace("is_quiet=1", "is_quiet=") : script);
    return new Watch() {
      @Override
      public void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
          Thread.sleep(POLL_INTERVAL);
        }
      }

      @Override
      public void awaitRounds(int count) throws InterruptedException {
        nodes.getFirst().awaitRounds(count);
      }

      @Override
      public void close() {
        stop(process);
      }
    };
  }

  @Override
  List<String> watchUntilFlushed(int count) throws IOException {
    Process watch = start("watch", "sync() { echo \"$1\"; }\n" + SCRIPT);
    try {
      return watch.inputReader(ISO_8859_1).lines().limit(count).toList();
    } finally {
      stop(watch);
    }
  }

  @Override
  void recordWitness() throws Exception {
    run("record", SCRIPT);
  }

  @Override
  void checkLastDeletes() throws Exception {
    run("last-check", SCRIPT);
  }

  @Override
  boolean decidesWithin(int rounds) throws Exception {
    String limit = "elif ((++rounds == %d)); then exit %d".formatted(rounds, STOPPED);
    // A busy machine needs longer than the script's limits to read thousands of sets.
    String script = SCRIPT.replaceAll("timeout[ =][45]", "$0\\0");
    return run("decide", script.replace("else sleep 1", limit)) == 0;
  }

  @Override
  void decideImpatiently() throws Exception {
    assertThat(run("decide", SCRIPT.replace("SECONDS - since < 60", "0"))).isZero();
  }

  @Override
  void decideUntilZeroing() throws Exception {
    String zero = "zero \"$1\" 4096";
    assertThat(run("decide", SCRIPT.replace(zero, "exit " + STOPPED + "; " + zero)))
        .isEqualTo(STOPPED);
  }

  @Override
  String log() {
    return log.toString();
  }

  private int run(String task, String script) throws IOException, InterruptedException {
    Process process = start(task, script);
    log.append(new String(process.getInputStream().readAllBytes(), ISO_8859_1));
    assertThat(process.waitFor()).as(log()).isIn(0, STOPPED);
    return process.exitValue();
  }

  private Process start(String task, String text) throws IOException {
    String script =
        text.replace("[ -b \"$1\" ]", "[[ $1 == *.raw ]]")
            .replace("blockdev --getsize64", "stat -c %s")
            .replace("/etc/aerospike", directory + "/etc")
            .replace("/configmap/", directory + "/")
            .replaceAll("\\$?EPOCHSECONDS", String.valueOf(NOW.getEpochSecond()))
            .replace("sleep 0.2", "true");
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", script, task).redirectErrorStream(true);
    builder.environment().put("POD_NAME", POD);
    builder.environment().put(SurplusScript.VARIABLE, script);
    builder
        .environment()
        .put(MigrationAgent.PORT_VARIABLE, String.valueOf(nodes.getFirst().port()));
    return builder.start();
  }

  private static void stop(Process watch) {
    watch.descendants().forEach(ProcessHandle::destroyForcibly);
    watch.destroyForcibly().onExit().join();
  }
}
