package io.acko.adapters.simulation.scenario.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.scenario.timeline.EventLog;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import java.time.Duration;
import java.time.LocalTime;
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
    assertThat(new DemoScenario(seed).run().problems()).isEmpty();
  }

  @Test
  @Tag("full")
  void isDeterministic() {
    assertThat(new DemoScenario(7).run()).isEqualTo(RUN);
    assertThat(new DemoScenario(8).run().timeline()).isNotEqualTo(RUN.timeline());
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
    assertThat(reported).as("the first attempt and the forced retry").hasSize(2);
    assertThat(reported.getFirst())
        .contains("aerospikeConfig.xdr")
        .contains("acko.io/force-reconcile");
  }

  @Test
  void recordsEachAttemptAndTheTrials() {
    assertThat(RUN.problems()).isEmpty();
    assertThat(RUN.chart().attempts())
        .extracting(attempt -> attempt.text())
        .hasSize(15)
        .startsWith("attempt failed", "forced retry failed", "attempt succeeded")
        .endsWith("attempt failed", "trial failed", "trial succeeded");
    assertThat(RUN.timeline().entries()).anyMatch(entry -> entry.breaker().equals("HalfOpen"));
  }

  @Test
  void trialRunsAtTheTimeThatTheEventAnnounces() {
    String announced =
        first("event CircuitBreakerActive")
            .text()
            .replaceFirst(".*suspended until (\\S+);.*", "0$1");
    Duration due = Duration.ofSeconds(LocalTime.parse(announced).toSecondOfDay());

    assertThat(first("trial failed").at()).isBetween(due, due.plusSeconds(2));
  }

  @Test
  void permanentErrorCountsAsOneFailedAttempt() {
    assertThat(first("attempt failed").failures()).isEqualTo(1);
  }

  private static EventLog.Entry first(String start) {
    return RUN.timeline().entries().stream()
        .filter(entry -> entry.text().startsWith(start))
        .findFirst()
        .orElseThrow();
  }
}
