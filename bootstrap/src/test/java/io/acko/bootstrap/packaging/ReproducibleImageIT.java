package io.acko.bootstrap.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the two images that the nightly profile builds without a shared cache. */
@Tag("nightly")
@Tag("packages")
class ReproducibleImageIT {
  private static final Path BUILT = Path.of("target", "image");

  @Test
  void twoBuildsAreIdentical() throws IOException {
    assertThat(Files.mismatch(BUILT.resolve("first.tar"), BUILT.resolve("second.tar")))
        .isEqualTo(-1);
  }
}
