package io.acko.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs commands on a class path like that of the operator image. */
@Tag("full")
class WithoutSimulatorTest {
  private static final Pattern NOT_IN_IMAGE =
      Pattern.compile("adapters?[-/](simulation|testkit)|test-classes|src/test|-tests\\.jar");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      webhook                                  | 0 | kind: ValidatingWebhookConfiguration
      run --kubeconfig=/nonexistent            | 2 | /nonexistent
      simulate --seeds 3                       | 3 | has no simulator
      plan --simulate -f samples/memory-3.yaml | 3 | has no simulator
      """)
  void commandRunsOrReportsTheMissingSimulator(String arguments, int exitCode, String output)
      throws IOException, InterruptedException {
    String classPath =
        Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(NOT_IN_IMAGE.asPredicate().negate())
            .collect(Collectors.joining(File.pathSeparator));
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@bin/jvm.options",
                "-cp",
                classPath,
                Main.class.getName()));
    command.addAll(List.of(arguments.split(" ")));

    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();

    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains(output);
    assertThat(process.waitFor()).isEqualTo(exitCode);
  }
}
