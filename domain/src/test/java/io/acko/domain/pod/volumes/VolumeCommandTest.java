package io.acko.domain.pod.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VolumeCommandTest {
  @Test
  void readsTheVolumesToErase() {
    assertThat(VolumeCommand.parse("prepare 2 a=dd b=deleteFiles,unlessUsed\nc=dd"))
        .isEqualTo(
            new VolumeCommand.Prepare(
                2,
                List.of(
                    new VolumeErasure("a", "dd", false),
                    new VolumeErasure("b", "deleteFiles", true))));
    assertThat(VolumeCommand.parse("prepare 0")).isEqualTo(new VolumeCommand.Prepare(1, List.of()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Start", "prepared 1 a=dd", "prepare", "prepare a=dd"})
  void anyOtherTextIsUnknown(String text) {
    assertThat(VolumeCommand.parse(text)).isEqualTo(new VolumeCommand.Unknown());
  }
}
