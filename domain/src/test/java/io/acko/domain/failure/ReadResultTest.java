package io.acko.domain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class ReadResultTest {

  @Test
  void aFoundObjectCanBeTransformed() {
    assertThat(ReadResult.of(Optional.of("pod")).map(String::length).found()).contains(3);
  }

  @Test
  void anAbsentObjectStaysAbsent() {
    ReadResult<String> absent = ReadResult.of(Optional.empty());

    assertThat(absent.found()).isEmpty();
    assertThat(absent.map(String::length)).isEqualTo(new ReadResult.NotFound<>());
  }

  @Test
  void aFailedReadIsNeverTakenForAnAbsentObject() {
    ReadResult<String> failed = new ReadResult.Unknown<>("timed out");

    assertThat(failed.found()).isEmpty();
    assertThat(failed.map(String::length)).isEqualTo(new ReadResult.Unknown<>("timed out"));
  }
}
