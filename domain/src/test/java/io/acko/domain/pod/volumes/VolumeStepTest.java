package io.acko.domain.pod.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VolumeStepTest {
  @ParameterizedTest
  @CsvSource({
    "'', 19, WAIT, WAIT",
    "'', 20, TRY_WITHOUT_OPERATOR, WAIT",
    "garbage, 20, WAIT, WAIT",
    "start, 0, START, START",
    "prepare 1 a=dd, 0, ERASE, WAIT"
  })
  void followsTheCommandUnlessThePodHasStartedWithoutIt(
      String text, int seconds, VolumeStep first, VolumeStep second) {
    VolumeCommand command = VolumeCommand.parse(text);
    Duration waited = Duration.ofSeconds(seconds);

    assertThat(VolumeStep.toPrepare(command, false, waited)).isEqualTo(first);
    assertThat(VolumeStep.toStart(command, false)).isEqualTo(second);
    assertThat(VolumeStep.toPrepare(command, true, waited))
        .isEqualTo(VolumeStep.toStart(command, true))
        .isEqualTo(VolumeStep.START_WITHOUT_OPERATOR);
  }
}
