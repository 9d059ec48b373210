package io.acko.adapters.testkit.cluster;

import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/** Checks for external programs on the PATH. */
public final class RequiredPrograms {
  private RequiredPrograms() {}

  /**
   * Skips the test if any of the programs is missing. With {@code -Dcontrol-plane.required=true},
   * the test fails instead.
   *
   * @param otherwise the end of the message, which states the consequence of a missing program
   */
  public static void need(String otherwise, String... programs) {
    if (!Arrays.stream(programs).allMatch(program -> find(program).isPresent())) {
      String lacking = String.join(" or ", programs) + " is missing: " + otherwise;
      System.err.println(lacking);
      if (Boolean.getBoolean("control-plane.required")) {
        throw new AssertionError(lacking);
      }
      abort(lacking);
    }
  }

  /** Returns the location of a program on the PATH. */
  public static Optional<Path> find(String program) {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":"))
        .map(folder -> Path.of(folder, program))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
