package io.acko.adapters.simulation.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Forbids sources of nondeterminism in the simulation code. */
class DeterministicSourcesTest {
  private static final Path SOURCES = Path.of("src/main/java/io/acko/adapters/simulation");

  /**
   * Code that runs around the simulations, a cache that is never iterated, and a thread that runs
   * only while the simulation waits.
   */
  private static final List<String> EXEMPT =
      List.of(
          "command",
          "report",
          "scenario/seedrun",
          "kubernetes/StoredObject.java",
          "operator/SuspendedReconcile.java");

  private static final Pattern FORBIDDEN =
      Pattern.compile(
          "\\b(Linked)?HashMap\\b|\\bHashSet\\b|IdentityHashMap|identityHashCode|randomUUID"
              + "|currentTimeMillis|nanoTime|Instant\\.now|new Random\\b|ThreadLocalRandom"
              + "|\\bThread\\b|\\bExecutor(s|Service)?\\b|java\\.util\\.concurrent|\\.parallel\\(");

  @Test
  void usesNoWallClockThreadsHashOrderOrSharedRandom() throws IOException {
    assertThat(violations()).isEmpty();
  }

  @Test
  void patternDetectsViolations() {
    assertThat(FORBIDDEN.matcher("var map = new HashMap<String, String>();").find()).isTrue();
    assertThat(FORBIDDEN.matcher("Instant.now()").find()).isTrue();
    assertThat(FORBIDDEN.matcher("new TreeMap<>()").find()).isFalse();
  }

  private static List<String> violations() throws IOException {
    try (Stream<Path> files = Files.walk(SOURCES)) {
      List<Path> all =
          files
              .filter(file -> file.toString().endsWith(".java"))
              .filter(file -> EXEMPT.stream().noneMatch(SOURCES.relativize(file)::startsWith))
              .sorted()
              .toList();
      assertThat(all).hasSizeGreaterThan(100);
      return all.stream().flatMap(DeterministicSourcesTest::violations).toList();
    }
  }

  private static Stream<String> violations(Path file) {
    try {
      return Files.readAllLines(file).stream()
          .filter(line -> FORBIDDEN.matcher(line).find())
          .map(line -> file.getFileName() + ": " + line.strip());
    } catch (IOException unreadable) {
      throw new IllegalStateException(unreadable);
    }
  }
}
