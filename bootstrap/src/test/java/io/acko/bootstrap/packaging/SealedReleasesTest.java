package io.acko.bootstrap.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.bootstrap.wiring.OperatorModule;
import io.acko.domain.FrozenRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that the frozen files of a released version never change. An upgrade test that reads
 * edited files would pass for data that no user has.
 */
class SealedReleasesTest {
  private static final String SEAL = "SHA256SUMS";

  /** The version in development may still be frozen again. */
  static Stream<FrozenRelease> released() {
    return FrozenRelease.all().stream()
        .filter(release -> !release.version().equals(OperatorModule.VERSION));
  }

  @ParameterizedTest
  @MethodSource("released")
  void filesAreThoseThatWereSealed(FrozenRelease release)
      throws IOException, NoSuchAlgorithmException {
    Path seal = release.directory().resolve(SEAL);
    assertThat(seal).as("the seal; see docs/development/releasing.md").exists();

    List<String> checksums = new ArrayList<>();
    try (Stream<Path> files = Files.list(release.directory())) {
      for (Path file : files.filter(one -> !one.equals(seal)).toList()) {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(file));
        checksums.add(HexFormat.of().formatHex(digest) + "  " + file.getFileName());
      }
    }

    assertThat(checksums)
        .as("the files of %s; restore them, and change the code that reads them", release.version())
        .containsExactlyInAnyOrderElementsOf(Files.readAllLines(seal));
  }
}
