package io.acko.adapters.cli.output;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressPrinterTest {
  @ParameterizedTest
  @CsvSource({
    "NO_ROOM_FOR_NODE_LOSS, the step",
    "NEARLY_FULL, the step",
    "MEMBER_SPLIT, the problem"
  })
  void onlyAWarningAboutCapacityLeavesTheCurrentStepVisible(Reason reason, String shown) {
    ClusterStatus status =
        ClusterStatus.NONE.toBuilder()
            .phase(Optional.of(ClusterPhase.ROLLING_RESTART))
            .phaseReason("the step")
            .problems(List.of(new Problem(reason, "the problem")))
            .build();

    assertThat(ProgressPrinter.reason(status)).startsWith(shown);
  }
}
