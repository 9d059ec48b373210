package io.acko.domain.pod.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FillProgressTest {
  @ParameterizedTest
  @CsvSource({"A, A, true", "A, B, false", ", A, false", "A, , false", ", , false"})
  void serverIsFilledAfterTwoStableReadingsOfOneCluster(
      @Nullable String first, @Nullable String second, boolean isFilled) {
    FillProgress progress = FillProgress.BEGIN.after(Optional.ofNullable(first));

    assertThat(progress.isFilled()).isFalse();
    assertThat(progress.after(Optional.ofNullable(second)).isFilled()).isEqualTo(isFilled);
  }

  @ParameterizedTest
  @CsvSource({"3, 2, true", "3, 3, false", "3, , false", ", 2, false"})
  void lowersOnlyARaisedMinimumAboveTheNormalOne(
      @Nullable Integer raised, @Nullable String normal, boolean lowers) {
    assertThat(
            FillProgress.Lowering.of(Optional.ofNullable(raised), Entries.of(null, null, normal)))
        .isEqualTo(Optional.of(new FillProgress.Lowering(3, 2)).filter(_ -> lowers));
  }

  @Test
  void keepsAValueThatHasReplacedTheRaisedOne() {
    FillProgress.Lowering lowering = new FillProgress.Lowering(3, 2);

    assertThat(lowering.command("min-cluster-size=3"))
        .contains("set-config:context=service;min-cluster-size=2");
    assertThat(lowering.command("a=1;min-cluster-size=31")).isEmpty();
  }
}
