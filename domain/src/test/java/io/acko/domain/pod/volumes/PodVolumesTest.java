package io.acko.domain.pod.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodVolumesTest {
  private static final PodVolumes POD =
      PodVolumes.of(Map.of("POD_NAME", "p-1", "VOLUME_INIT_ID", "id", "VOLUME_NAMES", "a b"));

  @Test
  void marksADirectoryInItsRoot() {
    assertThat(PodVolumes.markerPath("a")).isEqualTo("/volumes/a/.acko-initialized");
    assertThat(POD.markerText()).isEqualTo("id p-1\n");
  }

  @Test
  void startsUnattendedOnlyIfItIsListedAndAllVolumesAreUsed() {
    assertThat(POD.mayStartUnattended("p-0\np-1", _ -> VolumeUse.USED)).isTrue();
    assertThat(POD.mayStartUnattended("p-10", _ -> VolumeUse.USED)).isFalse();
    assertThat(
            POD.mayStartUnattended(
                "p-1", name -> name.equals("a") ? VolumeUse.USED : VolumeUse.UNKNOWN))
        .isFalse();
    assertThat(
            new PodVolumes("p-1", "id", List.of()).mayStartUnattended("p-1", _ -> VolumeUse.USED))
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource({"id p-1,false,USED", "id p-2,false,UNUSED", ",true,UNUSED", ",false,UNKNOWN"})
  void directoryIsUsedIfItHasThePodsMarker(String marker, boolean isMissing, VolumeUse use) {
    assertThat(VolumeUse.ofDirectory(POD, Optional.ofNullable(marker), isMissing)).isEqualTo(use);
  }

  @ParameterizedTest
  @CsvSource({"2203737572744943,USED", "61636b6f2d657261,USED", "22037375,UNUSED", ",UNKNOWN"})
  void deviceIsUsedIfItHasAHeaderOrTheNoteOfAnErasure(String start, VolumeUse use) {
    assertThat(VolumeUse.ofDevice(Optional.ofNullable(start).map(HexFormat.of()::parseHex)))
        .isEqualTo(use);
  }
}
