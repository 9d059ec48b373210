package io.acko.adapters.simulation.engine.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.PlannedAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FaultSchedulerTest {
  private static final Duration LONG = Duration.ofMinutes(10);

  /** A small run with all three types of choices. */
  private static final class Small {
    private final SimulationEngine engine = new SimulationEngine(new Seed(5));
    private final FaultScheduler scheduler = new FaultScheduler(engine);
    private final RandomStream random = engine.seed().stream("small");
    private final List<String> done = new ArrayList<>();

    Small runScenario() {
      done.add("size " + scheduler.number("cluster", "size", 2 + random.nextInt(9), 2));
      scheduler.plan("user", 6, this::drawn, this::act);
      FaultPoint writes = scheduler.faultPoint("write");
      RandomStream faults = engine.seed().stream("faults");
      for (int i = 0; i < 40; i++) {
        engine.run(Duration.ofSeconds(10));
        int now = i;
        Optional<String> hit =
            writes.next(i < 30, () -> faults.happens(0.3) ? Optional.of("500") : Optional.empty());
        hit.ifPresent(what -> done.add(what + " at " + now));
      }
      engine.run(LONG);
      return this;
    }

    private PlannedAction drawn() {
      return new PlannedAction("act" + random.nextInt(3), random.between(Duration.ZERO, LONG));
    }

    private void act(ScheduledAction scheduled) {
      scheduled.markStarted();
      done.add(
          scheduled.name()
              + " for "
              + scheduled.time("for", () -> random.between(Duration.ZERO, LONG)));
    }
  }

  private static Small following(List<RandomChoice> list) {
    Small small = new Small();
    small.scheduler.replay(new ChoiceScript(list));
    return small.runScenario();
  }

  @Test
  void recordedScriptReplaysTheRun() {
    Small byChance = new Small().runScenario();

    Small again = following(ChoiceScript.of(byChance.scheduler.fired()).all());

    assertThat(byChance.done).hasSizeGreaterThan(10);
    assertThat(again.done).isEqualTo(byChance.done);
    assertThat(again.scheduler.fired()).isEqualTo(byChance.scheduler.fired());
  }

  @Test
  void removingOneChoiceKeepsTheOthers() {
    List<RandomChoice> all = ChoiceScript.of(new Small().runScenario().scheduler.fired()).all();

    for (int i = 0; i < all.size(); i++) {
      List<RandomChoice> fewer = new ArrayList<>(all);
      fewer.remove(i);
      assertThat(ChoiceScript.of(following(fewer).scheduler.fired()).all()).isEqualTo(fewer);
    }
  }

  @Test
  void emptyScriptInjectsNothing() {
    Small quiet = following(List.of());

    assertThat(quiet.done).containsExactly("size 2");
    assertThat(quiet.scheduler.fired()).isEmpty();
  }

  @Test
  void unstartedActionIsNotRecorded() {
    SimulationEngine engine = new SimulationEngine(new Seed(1));
    FaultScheduler scheduler = new FaultScheduler(engine);
    scheduler.plan("user", 1, () -> new PlannedAction("nothing", Duration.ZERO), _ -> {});
    engine.run(LONG);

    assertThat(scheduler.fired()).isEmpty();
  }

  @Test
  void buildsScriptInCode() {
    ChoiceScript written =
        ChoiceScript.NONE
            .setting("cluster", "size", "3")
            .action(
                "pod faults", 2, "PT1M2S", "SERVER_UNRESPONSIVE", "pod", "demo-0-1", "for", "PT20S")
            .fault("api call", 17, "500");

    assertThat(written.setting("cluster", "size")).contains("3");
    assertThat(written.actions("pod faults"))
        .singleElement()
        .hasToString("pod faults: SERVER_UNRESPONSIVE {for=PT20S, pod=demo-0-1}");
    assertThat(written.faults("api call")).containsEntry(17L, "500");
  }
}
