package io.acko.adapters.simulation.scenario.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Simulation;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Actor;
import io.acko.adapters.simulation.scenario.timeline.EventLog.Entry;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class SeedReplayTest {

  @ParameterizedTest
  @ValueSource(longs = {1, 3})
  void recordingDoesNotAffectTheRun(long seed) {
    assertThat(new SeedReplay(Scenario.durability(seed)).outcome().traceHash())
        .isEqualTo(Simulation.run(Scenario.durability(seed)).traceHash());
    assertThat(new SeedReplay(Scenario.of(seed)).outcome().traceHash())
        .isEqualTo(Simulation.run(Scenario.of(seed)).traceHash());
  }

  @Test
  void recordsInjectedFaults() {
    ChoiceScript one =
        ChoiceScript.NONE
            .setting("environment", "WATCH_DROPPED", "true")
            .fault("WATCH_DROPPED", 1, "injected");

    assertThat(
            texts(new SeedReplay(Scenario.durability(2).withChoices(one)).recording("durability")))
        .contains("watch dropped");
  }

  @Test
  void recordsPodsMigrationsAndPlan() {
    RunRecording seen = new SeedReplay(Scenario.durability(2)).recording("durability");

    assertThat(seen.passed()).isTrue();
    assertThat(texts(seen))
        .anyMatch(text -> text.matches("pod demo-.* is ready"))
        .anyMatch(text -> text.matches("pod demo-.* is scheduled on host-.*"))
        .contains("migrations started", "migrations finished")
        .anyMatch(text -> text.startsWith("plan: "));
    assertThat(seen.timeline().entries())
        .isSortedAccordingTo(Comparator.comparing(Entry::at))
        .extracting(Entry::actor)
        .contains(Actor.AEROSPIKE, Actor.USER, Actor.FAULT);
    assertThat(seen.chart().last().acknowledged()).isPositive();
    assertThat(seen.chart().last().missing()).isZero();
  }

  @Test
  void podTimelinesHaveGapsOnlyAtRestarts() {
    RunRecording seen = new SeedReplay(Scenario.durability(3)).recording("durability");

    assertThat(seen.chart().pods()).isNotEmpty();
    for (PodTimeline podTimeline : seen.chart().pods()) {
      Duration last = Duration.ZERO;
      for (PodInterval stay : podTimeline.intervals()) {
        assertThat(stay.from()).isGreaterThanOrEqualTo(last);
        assertThat(
                stay.from().equals(last)
                    || stay.state() == PodDisplayState.WAITING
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
