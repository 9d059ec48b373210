package io.acko.domain.policy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.failure.Obstacle;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class DisruptionPlannerTest {
  @Test
  void manyMessagesOfOneCheckHideNoOtherCheck() {
    List<FailedSafetyCheck> blockers =
        new ArrayList<>(
            Collections.nCopies(
                7, new FailedSafetyCheck(SafetyCheck.NO_OTHER_DISRUPTION, Obstacle.of("open"))));
    blockers.add(new FailedSafetyCheck(SafetyCheck.UNREADY_POD_IGNORABLE, Obstacle.of("remedy")));

    assertThat(DisruptionPlanner.summary(blockers).message())
        .isEqualTo("open; ".repeat(5) + "remedy; and 2 more");
  }
}
