package io.acko.adapters.simulation.engine.decision;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.engine.decision.FaultScheduler.Planned;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What is decided by chance is written down, and played again from the list. */
class FaultSchedulerTest {
  private static final Duration LONG = Duration.ofMinutes(10);

  /** A small world of all three kinds of decisions. */
  private static final class Small {
    private final World world = new World(new Seed(5));
    private final FaultScheduler decider = new FaultScheduler(world);
    private final RandomStream chance = world.seed().stream("small");
    private final List<String> done = new ArrayList<>();

    Small play() {
      done.add("size " + decider.number("cluster", "size", 2 + chance.below(9), 2));
      decider.plan("user", 6, this::drawn, this::act);
      FaultPoint writes = decider.exposure("write");
      RandomStream faults = world.seed().stream("faults");
      for (int i = 0; i < 40; i++) {
        world.run(Duration.ofSeconds(10));
        int now = i;
        Optional<String> hit =
            writes.next(i < 30, () -> faults.happens(0.3) ? Optional.of("500") : Optional.empty());
        hit.ifPresent(what -> done.add(what + " at " + now));
      }
      world.run(LONG);
      return this;
    }

    private Planned drawn() {
      return new Planned("act" + chance.below(3), chance.between(Duration.ZERO, LONG));
    }

    private void act(ScheduledAction turn) {
      turn.begins();
      done.add(turn.what() + " for " + turn.time("for", () -> chance.between(Duration.ZERO, LONG)));
    }
  }

  private static Small following(List<RandomChoice> list) {
    Small small = new Small();
    small.decider.follow(new ChoiceScript(list));
    return small.play();
  }

  @Test
  void theListOfARunPlaysThatRun() {
    Small byChance = new Small().play();

    Small again = following(ChoiceScript.of(byChance.decider.fired()).all());

    assertThat(byChance.done).hasSizeGreaterThan(10);
    assertThat(again.done).isEqualTo(byChance.done);
    assertThat(again.decider.fired()).isEqualTo(byChance.decider.fired());
  }

  @Test
  void whatIsTakenOutLeavesAllOthersAsTheyWere() {
    List<RandomChoice> all = ChoiceScript.of(new Small().play().decider.fired()).all();

    for (int i = 0; i < all.size(); i++) {
      List<RandomChoice> fewer = new ArrayList<>(all);
      fewer.remove(i);
      assertThat(ChoiceScript.of(following(fewer).decider.fired()).all()).isEqualTo(fewer);
    }
  }

  @Test
  void withoutAnythingDecidedNothingHappens() {
    Small quiet = following(List.of());

    assertThat(quiet.done).containsExactly("size 2");
    assertThat(quiet.decider.fired()).isEmpty();
  }

  @Test
  void whatWasPlannedAndNeverBeganHasNotFired() {
    World world = new World(new Seed(1));
    FaultScheduler decider = new FaultScheduler(world);
    decider.plan("user", 1, () -> new Planned("nothing", Duration.ZERO), _ -> {});
    world.run(LONG);

    assertThat(decider.fired()).isEmpty();
  }

  @Test
  void aListInCodeIsTheListOfARun() {
    ChoiceScript written =
        ChoiceScript.NONE
            .setting("cluster", "size", "3")
            .deed("pod faults", 2, "PT1M2S", "SERVER_UNRESPONSIVE", "pod", "demo-0-1", "for", "PT20S")
            .hit("api call", 17, "500");

    assertThat(written.setting("cluster", "size")).contains("3");
    assertThat(written.deeds("pod faults"))
        .singleElement()
        .hasToString("pod faults: SERVER_UNRESPONSIVE {for=PT20S, pod=demo-0-1}");
    assertThat(written.hits("api call")).containsEntry(17L, "500");
  }
}
