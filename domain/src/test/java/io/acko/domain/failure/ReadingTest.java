package io.acko.domain.failure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** No operation turns an unknown value into an answer. */
class ReadingTest {
  private static final Reading<Integer> THREE = new Reading.Known<>(3);
  private static final Reading<Integer> UNKNOWN = new Reading.Unknown<>("timed out");

  @Test
  void aKnownValueCanBeReadAndTransformed() {
    assertThat(Reading.of(Optional.of(3), "timed out")).isEqualTo(THREE);
    assertThat(THREE.known()).contains(3);
    assertThat(THREE.unknownReason()).isEmpty();
    assertThat(THREE.is(3)).isTrue();
    assertThat(THREE.is(4)).isFalse();
    assertThat(THREE.map(size -> size + 1)).isEqualTo(new Reading.Known<>(4));
    assertThat(THREE.flatMap(_ -> UNKNOWN)).isEqualTo(UNKNOWN);
    assertThat(THREE.withSubject("demo-0-0")).isEqualTo(THREE);
  }

  @Test
  void anUnknownValueStaysUnknownAndKeepsItsReason() {
    assertThat(Reading.of(Optional.empty(), "timed out")).isEqualTo(UNKNOWN);
    assertThat(UNKNOWN.known()).isEmpty();
    assertThat(UNKNOWN.unknownReason()).contains("timed out");
    assertThat(UNKNOWN.is(3)).isFalse();
    assertThat(UNKNOWN.map(size -> size + 1)).isEqualTo(UNKNOWN);
    assertThat(UNKNOWN.flatMap(_ -> THREE)).isEqualTo(UNKNOWN);
    assertThat(UNKNOWN.withSubject("demo-0-0").unknownReason()).contains("demo-0-0 timed out");
  }
}
