package io.acko.adapters.simulation.scenario.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The demo has its own assertions; these tests run it with many seeds. */
class DemoScenarioTest {
  private static final RunRecording RUN = new DemoScenario(7).run();

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 5, 8, 13, 21, 34, 55, 89, -1, Long.MAX_VALUE})
  @Tag("nightly")
  void passesWithAnySeed(long seed) {
    EventLog timeline = new DemoScenario(seed).run().timeline();
    assertThat(timeline.entries()).isNotEmpty();
  }

  @Test
  @Tag("full")
  void isDeterministic() {
    assertThat(new DemoScenario(7).run()).isEqualTo(RUN);
  }

  @Test
  @Tag("B088")
  @Tag("F004")
  void emitsOneEventPerPermanentErrorWithForceReconcileHint() {
    List<String> reported =
        RUN.timeline().entries().stream()
            .map(EventLog.Entry::text)
            .filter(text -> text.startsWith("event PermanentError"))
            .toList();
    assertThat(reported).hasSize(2);
    assertThat(reported.getLast()).contains("10.255.255.1", "CRITICAL");
    assertThat(reported.getFirst())
        .contains("aerospikeConfig.xdr")
        .contains("acko.io/force-reconcile");
  }

  @Test
  void writesLittleToCreateAClusterOfThree() {
    EventLog timeline = RUN.timeline();
    long writes =
        timeline.entries().stream()
            .takeWhile(entry -> !entry.phase().equals("Completed"))
            .filter(entry -> entry.text().startsWith("wrote"))
            .count();
    assertThat(writes).isEqualTo(4);
  }
}
