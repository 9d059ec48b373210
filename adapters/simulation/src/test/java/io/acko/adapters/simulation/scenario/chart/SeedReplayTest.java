package io.acko.adapters.simulation.scenario.chart;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Simulation;
import io.acko.adapters.simulation.scenario.chart.EventLog.Actor;
import io.acko.adapters.simulation.scenario.chart.EventLog.Entry;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SeedReplayTest {

  @ParameterizedTest
  @ValueSource(longs = {1, 3})
  void recordingDoesNotAffectTheRun(long seed) {
    assertThat(new SeedReplay(Scenario.promise(seed)).outcome().traceHash())
        .isEqualTo(Simulation.run(Scenario.promise(seed)).traceHash());
    assertThat(new SeedReplay(Scenario.of(seed)).outcome().traceHash())
        .isEqualTo(Simulation.run(Scenario.of(seed)).traceHash());
  }

  @Test
  void recordsInjectedFaults() {
    ChoiceScript one =
        ChoiceScript.NONE
            .setting("environment", "WATCH_DROPPED", "true")
            .hit("WATCH_DROPPED", 1, "injected");

    assertThat(texts(new SeedReplay(Scenario.promise(2).deciding(one)).performance("durability")))
        .contains("watch dropped");
  }

  @Test
  void recordsPodsMigrationsAndPlan() {
    RunRecording seen = new SeedReplay(Scenario.promise(2)).performance("durability");

    assertThat(seen.holds()).isTrue();
    assertThat(texts(seen))
        .anyMatch(text -> text.matches("pod demo-.* is ready"))
        .anyMatch(text -> text.matches("pod demo-.* is scheduled on host-.*"))
        .contains("migrations started", "migrations finished")
        .anyMatch(text -> text.startsWith("plan: "));
    assertThat(seen.timeline().entries())
        .isSortedAccordingTo(Comparator.comparing(Entry::at))
        .extracting(Entry::actor)
        .contains(Actor.SERVERS, Actor.USER, Actor.FATE);
    assertThat(seen.chart().last().acknowledged()).isPositive();
    assertThat(seen.chart().last().missing()).isZero();
  }

  @Test
  void podTimelinesHaveGapsOnlyAtRestarts() {
    RunRecording seen = new SeedReplay(Scenario.promise(3)).performance("durability");

    assertThat(seen.chart().lanes()).isNotEmpty();
    for (PodTimeline lane : seen.chart().lanes()) {
      Duration last = Duration.ZERO;
      for (PodInterval stay : lane.stays()) {
        assertThat(stay.from()).isGreaterThanOrEqualTo(last);
        assertThat(
                stay.from().equals(last)
                    || stay.look() == PodDisplayState.WAITING
                    || stay.restarted())
            .as("%s", stay)
            .isTrue();
        last = stay.to();
      }
    }
  }

  private static List<String> texts(RunRecording recording) {
    return recording.timeline().entries().stream().map(Entry::text).toList();
  }
}
