package io.acko.adapters.pod.refill;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.manifest.InitScripts;
import java.nio.file.Files;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Runs the script in a shell. */
class RefillScriptTest extends RefillCases {
  private static final int WAITS = 75;

  private UnaryOperator<String> edit = UnaryOperator.identity();

  @Test
  void podThatIsDeletedBeforeTheWipeKeepsItsRecords() throws Exception {
    // Like process 1 of a container, this shell survives a signal that the script does not handle.
    edit =
        script ->
            "trap : TERM\n"
                + script
                    .replace("exit 143", "exit " + WAITS)
                    .replace("words=()", "words=(); kill $BASHPID");

    assertThat(run()).isEqualTo("waits");
    assertKept();
  }

  @Test
  void podThatIsDeletedDuringTheWipeCompletesIt() throws Exception {
    edit = script -> script.replace("say \"zeroing $end bytes of $1\"", "kill $BASHPID");

    assertThat(run()).isEqualTo("emptied");
    assertThat(isDeviceZeroed()).isTrue();
  }

  @Test
  void containsNothingThatTheKubeletExpands() {
    assertThat(InitScripts.REFILL).doesNotContain("$$").doesNotContainPattern("\\$\\(\\w+\\)");
  }

  @Test
  void emptiesTheStorageWithoutAWorkingLock() throws Exception {
    breakLock();

    assertThat(run()).isEqualTo("emptied");
  }

  @Test
  void emptiesAFileOfAnotherNamespace() throws Exception {
    useHeaderOfAnotherNamespace();

    assertThat(run()).isEqualTo("emptied");
  }

  @Override
  void killBeforeZeroing() throws Exception {
    edit = script -> script.replace("say \"zeroing $end bytes of $1\"", "exit " + WAITS);
    assertThat(run()).isEqualTo("waits");
    edit = UnaryOperator.identity();
  }

  @Override
  String run(Duration waited) throws Exception {
    String script =
        edit.apply(InitScripts.REFILL)
            .replace(
                "valid_at=0 reached_at=0", "valid_at=0 reached_at=0 SECONDS=" + waited.toSeconds())
            .replace("/refill-command/", "")
            .replace("/configmap/", "")
            .replace("/etc/aerospike", "etc")
            .replace("/dev/termination-log", "report")
            .replace("[ -b \"$1\" ]", "[[ $1 == *.raw ]]")
            .replace("blockdev --getsize64", "stat -c %s")
            .replace("sleep \"$pause\"", "exit " + WAITS);
    ProcessBuilder shell = new ProcessBuilder("bash", "-c", script, "refill");
    shell.command().addAll(PLACES);
    Process process = shell.directory(directory.toFile()).redirectErrorStream(true).start();
    String log = new String(process.getInputStream().readAllBytes(), ISO_8859_1);
    assertThat(process.waitFor()).as(log).isIn(0, WAITS);
    return process.exitValue() == WAITS ? "waits" : Files.readString(directory.resolve("report"));
  }
}
