package io.acko.domain.pod.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeEntryTest {
  @ParameterizedTest
  @CsvSource({"/v/a.dat,false", "/v/a.dat.acko-lock,true"})
  void dataFileAndLockFileBelongTogether(String path, boolean isLockFile) {
    VolumeEntry entry = new VolumeEntry(path, false);

    assertThat(entry.isLockFile()).isEqualTo(isLockFile);
    assertThat(entry.dataFile()).isEqualTo("/v/a.dat");
    assertThat(entry.lockFile()).isEqualTo("/v/a.dat.acko-lock");
  }

  @Test
  void onlyTheLostAndFoundOfTheRootIsPartOfTheFileSystem() {
    assertThat(new VolumeEntry("/v/lost+found", true).isPartOfFileSystem("/v")).isTrue();
    assertThat(new VolumeEntry("/v/a/lost+found", true).isPartOfFileSystem("/v")).isFalse();
  }
}
