package io.acko.domain.pod.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.spec.VolumeInitMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeErasureTest {
  private static VolumeErasure.Decision decide(
      String word, VolumeErasure.Mount mount, VolumeUse use) {
    return VolumeErasure.parse(word).decide(_ -> mount, _ -> use);
  }

  @ParameterizedTest
  @CsvSource({
    "a=dd, DEVICE, USED, DD",
    "a=dd, DEVICE, UNKNOWN, DD",
    "'a-1=deleteFiles,unlessUsed', DIRECTORY, UNUSED, DELETE_FILES",
    "a=none, DIRECTORY, USED, NONE"
  })
  void erases(String word, VolumeErasure.Mount mount, VolumeUse use, VolumeInitMethod method) {
    assertThat(decide(word, mount, use)).isEqualTo(new VolumeErasure.Erase(method));
  }

  @Test
  void guardedCommandKeepsAUsedVolume() {
    assertThat(decide("a=dd,unlessUsed", VolumeErasure.Mount.DEVICE, VolumeUse.USED))
        .isEqualTo(new VolumeErasure.Keep());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ..=dd           | DEVICE    | '..' is not the name of a volume
          a=dd            | MISSING   | volume a is not mounted
          a=dd,unlessUsed | DEVICE    | volume a cannot be read and may hold records, so it is not erased
          a=shred         | DEVICE    | unknown method 'shred' for volume a
          a=dd            | DIRECTORY | volume a is a directory, but dd requires a block device
          a=deleteFiles   | DEVICE    | volume a is not a directory, which deleteFiles requires
          """)
  void fails(String word, VolumeErasure.Mount mount, String reason) {
    assertThat(decide(word, mount, VolumeUse.UNKNOWN)).isEqualTo(new VolumeErasure.Fail(reason));
  }
}
