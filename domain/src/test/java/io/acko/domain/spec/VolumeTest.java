package io.acko.domain.spec;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeTest {
  @ParameterizedTest
  @CsvSource({
    "/opt/data/test.dat, true",
    "/opt/database/test.dat, false",
    "/opt/data/../test.dat, false",
    "/opt/data/./../test.dat, false",
    "/opt/other/../data/test.dat, true",
    "/opt/data/..test.dat, true"
  })
  void containsThePathsThatLeadIntoItsDirectory(String path, boolean isInside) {
    assertThat(Volume.containsPath("/opt/data", path)).isEqualTo(isInside);
  }
}
