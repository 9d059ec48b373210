package io.acko.bootstrap.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the checks of {@code .ci/release}, with shell functions in place of gh and crane. */
@Tag("full")
class NightlyGateTest {

  @ParameterizedTest
  @CsvSource({
    "echo success, true, 0, ''",
    "echo cancelled; echo success, true, 0, ''",
    "true, true, 1, has not passed on abc",
    "echo cancelled, true, 1, has not passed on abc",
    "echo success; echo failure, true, 1, has failed on abc",
    "echo success; return 4, true, 4, ''",
    "echo success, echo issues/7; echo issues/8, 1, close issues/7 issues/8",
    "echo success, return 4, 4, ''"
  })
  void releaseNeedsAPassedRunAndNoFailedOneOrOpenBlocker(
      String runs, String blockers, int exitCode, String message)
      throws IOException, InterruptedException {
    String gh = "case $* in *--commit*) %s;; issue*) %s;; esac".formatted(runs, blockers);

    Shell.Result result = release("gh", gh, "check-nightly abc");

    assertThat(result.code()).as(result.out()).isEqualTo(exitCode);
    assertThat(result.out()).contains(message);
  }

  @Test
  void releaseWaitsForARunThatMayStillReportABlocker() throws IOException, InterruptedException {
    String gh = "case $* in *--commit*) echo success;; *in_progress*) echo runs/12;; esac";

    Shell.Result result = release("gh", gh, "check-nightly abc");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out()).contains("is still running", "runs/12");
  }

  @Test
  void findingsThatDoNotBlockGetTheLabelTriage(@TempDir Path findings)
      throws IOException, InterruptedException {
    assertThat(report(findings.resolve("absent"))).isEmpty();
    assertThat(report(findings)).isEmpty();

    Files.writeString(findings.resolve("non-blocking.txt"), "replay: acko simulate --seed 7\n");
    assertThat(report(findings))
        .contains("issue create --label triage", "runs/12", "acko simulate --seed 7");
  }

  @ParameterizedTest
  @CsvSource({
    "blocking.txt, 3 writes were lost, 3 writes were lost",
    // A step that hangs leaves only its log.
    "explore.log, 100 of 2000 seeds, runs/12",
    "explore.log, replay: acko simulate --seed 8, acko simulate --seed 8"
  })
  void blockingFindingOrFailedStepBlocksARelease(
      String file, String content, String expected, @TempDir Path findings)
      throws IOException, InterruptedException {
    Path artifact = Files.createDirectories(findings.resolve("findings-seeds-1"));
    Files.writeString(artifact.resolve("non-blocking.txt"), "a false alarm\n");
    Files.writeString(artifact.resolve(file), content + "\n");

    assertThat(report(findings))
        .contains("issue create --label release-blocker", expected, "a false alarm");
  }

  @Test
  void namesEveryDefaultImageThatDoesNotResolve() throws IOException, InterruptedException {
    assertThat(release("crane", "true", "check-images").code()).isZero();

    Shell.Result result =
        release("crane", "[[ $3 != *absctl* && $3 != *temurin* ]]", "check-images");

    assertThat(result.code()).isEqualTo(1);
    assertThat(result.out())
        .containsPattern("cannot resolve docker.io/aerospike/absctl:\\S+ eclipse-temurin:\\S+;");
  }

  private static String report(Path findings) throws IOException, InterruptedException {
    Shell.Result result =
        release("gh", "echo \"$@\"", "report-findings '" + findings + "' runs/12");
    assertThat(result.code()).as(result.out()).isZero();
    return result.out();
  }

  private static Shell.Result release(String program, String body, String arguments)
      throws IOException, InterruptedException {
    String script =
        "%s() { %s; }; export -f %s; .ci/release %s".formatted(program, body, program, arguments);
    return new Shell(Path.of("..")).run("bash", "-c", script);
  }
}
