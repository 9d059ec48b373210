package io.acko.adapters.simulation.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a user's JUnit tests in a JVM without this project's test classes, logging or options. */
@Tag("full")
class OutsideProjectTest {
  private static final Pattern NOT_A_DEPENDENCY =
      Pattern.compile("test-classes|-tests\\.jar|logback");

  private static final String SOURCE =
      """
      import com.google.inject.*;
      import io.acko.adapters.simulation.api.*;
      import io.acko.application.port.kubernetes.EventRecorder;
      import java.nio.file.Path;
      import org.junit.jupiter.api.*;
      import org.junit.platform.engine.discovery.DiscoverySelectors;
      import org.junit.platform.launcher.core.*;
      import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

      @SimulationTest
      public class UserTest {
        final SimulatedCluster cluster = SimulatedCluster.fromFile(Path.of("src/test/resources%s"));

        @Test
        void ownAssertion() {
          Assertions.assertEquals(4, cluster.withSeed(7).start().pods().size());
        }

        @Test
        void wiringMistake() {
          cluster.with(new AbstractModule() {
            @Provides
            EventRecorder events(Runnable unbound) {
              return (about, event) -> unbound.run();
            }
          }).start();
        }

        public static void main(String[] args) {
          var summary = new SummaryGeneratingListener();
          var tests = DiscoverySelectors.selectClass(UserTest.class);
          LauncherFactory.create()
              .execute(LauncherDiscoveryRequestBuilder.request().selectors(tests).build(), summary);
          summary.getSummary().getFailures().forEach(one -> one.getException().printStackTrace(System.out));
        }
      }
      """
          .formatted(SimulatedClusterTest.SHOP);

  @Test
  void failuresExplainThemselvesAndNothingWarns(@TempDir Path folder)
      throws IOException, InterruptedException {
    String classPath =
        Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
            .filter(NOT_A_DEPENDENCY.asPredicate().negate())
            .collect(Collectors.joining(File.pathSeparator));
    Path source = Files.writeString(folder.resolve("UserTest.java"), SOURCE);
    Path errors = folder.resolve("errors");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

    Process process =
        new ProcessBuilder(java, "-XX:TieredStopAtLevel=1", "-cp", classPath, source.toString())
            .redirectError(errors.toFile())
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(process.waitFor()).as(Files.readString(errors)).isZero();
    assertThat(output)
        .containsSubsequence("expected: <4> but was: <3>", "seed 7", "pod shop-0-2 is ready")
        .containsSubsequence("[Guice/MissingImplementation]", "Runnable", "for 1st parameter");
    assertThat(errors).isEmptyFile();
  }
}
