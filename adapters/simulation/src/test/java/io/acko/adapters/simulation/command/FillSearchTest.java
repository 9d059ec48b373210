package io.acko.adapters.simulation.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FillSearchTest {
  private final List<Integer> tried = new ArrayList<>();

  @Test
  void findsEveryLimitFromEveryEstimateAndRunsBothSidesOfIt() {
    for (int limit = 0; limit < 95; limit += 5) {
      for (int estimate = 0; estimate <= 100; estimate += 7) {
        assertThat(search(estimate, 100, limit)).isEqualTo(limit);
        assertThat(tried).contains(limit, limit + 5).doesNotHaveDuplicates().hasSizeLessThan(9);
      }
    }
  }

  @Test
  void rightEstimateNeedsTwoRuns() {
    assertThat(search(46, 100, 46)).isEqualTo(45);
    assertThat(tried).containsExactly(45, 50);
  }

  @Test
  void failureAtEveryFillNeedsThreeRuns() {
    assertThat(search(46, 100, -1)).isEqualTo(-1);
    assertThat(tried).containsExactly(45, 40, 0);
  }

  @Test
  void staysBelowAFillThatHasFailed() {
    assertThat(search(65, 48, 100)).isEqualTo(45);
    assertThat(tried).containsExactly(45);
  }

  private int search(int estimate, int tooFull, int limit) {
    tried.clear();
    return FillSearch.highest(estimate, tooFull, fill -> tried.add(fill) && fill <= limit)
        .orElse(-1);
  }
}
