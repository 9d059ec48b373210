package io.acko.domain.pod.refill;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RefillOutcomeTest {
  @Test
  void readsWhatItWrites() {
    RefillOutcome erasing = new RefillOutcome.Erasing(List.of("a", "b"));

    assertThat(erasing.text()).isEqualTo("erasing a,b");
    assertThat(RefillOutcome.parse("erasing a,b")).isEqualTo(erasing);
    assertThat(RefillOutcome.parse("emptied")).isEqualTo(new RefillOutcome.Ended("emptied"));
  }

  @Test
  void logSaysWhyTheStorageWasKept() {
    assertThat(new RefillOutcome.Ended("emptied").logLine()).isEqualTo("emptied the storage");
    assertThat(new RefillOutcome.Ended("why").logLine()).isEqualTo("kept the storage: why");
  }
}
