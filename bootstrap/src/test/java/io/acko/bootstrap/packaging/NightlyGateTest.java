package io.acko.bootstrap.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code .ci/release check-nightly}, with a shell function in place of GitHub's CLI. */
@Tag("full")
class NightlyGateTest {

  @ParameterizedTest
  @CsvSource({
    "echo success, 0, ''",
    "echo cancelled; echo success, 0, ''",
    "true, 1, has not passed on abc",
    "echo cancelled, 1, has not passed on abc",
    "echo success; echo failure, 1, has failed on abc",
    "echo success; return 4, 4, ''"
  })
  void releaseNeedsAPassedRunAndNoFailedOne(String gh, int exitCode, String message)
      throws IOException, InterruptedException {
    String script = "gh() { %s; }; export -f gh; .ci/release check-nightly abc".formatted(gh);

    Shell.Result result = new Shell(Path.of("..")).run("bash", "-c", script);

    assertThat(result.code()).as(result.out()).isEqualTo(exitCode);
    assertThat(result.out()).contains(message);
  }
}
