package io.acko.adapters.testkit.cluster;

import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** What tests need on the PATH. */
public final class Programs {
  private Programs() {}

  /** Without one of them the test is skipped loudly, or fails where real things are required. */
  public static void need(String otherwise, String... programs) {
    if (!Arrays.stream(programs).allMatch(Programs::isThere)) {
      String lacking = String.join(" or ", programs) + " is missing: " + otherwise;
      System.err.println(lacking);
      if (Boolean.getBoolean("control-plane.required")) {
        throw new AssertionError(lacking);
      }
      abort(lacking);
    }
  }

  private static boolean isThere(String program) {
    return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(":"))
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
  }
}
