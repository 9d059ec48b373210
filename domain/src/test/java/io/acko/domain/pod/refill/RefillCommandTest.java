package io.acko.domain.pod.refill;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.erasure.ErasureRule;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RefillCommandTest {
  @ParameterizedTest
  @ValueSource(strings = {"", " ", "\nrefill B0B false test a:1"})
  void emptyFirstLineIsNoCommand(String text) {
    assertThat(RefillCommand.parse(text)).isEqualTo(new RefillCommand.Absent());
  }

  @ParameterizedTest
  @ValueSource(strings = {"keep", "refill", "refill B0B false test", "refil B0B false test a:1"})
  void anyOtherTextIsARefusal(String text) {
    assertThat(RefillCommand.parse(text)).isEqualTo(new RefillCommand.Refusal());
  }

  @Test
  void readsAPlannedRefill() {
    var command =
        (RefillCommand.Authorization) RefillCommand.parse("refill B0B true a,b x:1 y:2\nA0");

    assertThat(command)
        .isEqualTo(
            new RefillCommand.Authorization(
                "B0B", "true", List.of("a", "b"), List.of("x:1", "y:2"), Optional.of("A0")));
    assertThat(command.stabilityQuery()).isEqualTo("cluster-stable:size=2;ignore-migrations=true");
    assertThat(command.origin()).isEqualTo(new ErasureRule.Origin.Cluster("A0"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n", "\n \n"})
  void authorizationWithoutALeftKeyIsARepair(String end) {
    var command = (RefillCommand.Authorization) RefillCommand.parse("refill B0B false a x:1" + end);

    assertThat(command.origin()).isEqualTo(new ErasureRule.Origin.Repair());
  }
}
