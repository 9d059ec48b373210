package io.acko.adapters.simulation.engine.decision;

import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.engine.decision.RandomChoice.Hit;
import io.acko.adapters.simulation.engine.decision.RandomChoice.Setting;
import io.acko.adapters.simulation.engine.decision.RandomChoice.TimedAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Decides what happens in a world, by chance or by a list, and writes down what fired. */
public final class FaultScheduler {
  private final World world;
  private final List<FiredChoice> fired = new ArrayList<>();
  private Optional<ChoiceScript> given = Optional.empty();

  public FaultScheduler(World world) {
    this.world = world;
  }

  /** From now on this list decides instead of chance. */
  public void follow(ChoiceScript list) {
    given = Optional.of(list);
  }

  /** Whether a list decides. */
  public boolean follows() {
    return given.isPresent();
  }

  /** What fired, in this order. */
  public List<FiredChoice> fired() {
    return List.copyOf(fired);
  }

  /**
   * How something is from the start.
   *
   * @param byChance what chance says; drawn in any case, so that the next draw is the same
   * @param plain how it is if nothing is decided
   */
  public String text(String actor, String what, String byChance, String plain) {
    String value = given.map(list -> list.setting(actor, what).orElse(plain)).orElse(byChance);
    if (!value.equals(plain)) {
      note(new Setting(actor, what, value));
    }
    return value;
  }

  public int number(String actor, String what, int byChance, int plain) {
    return Integer.parseInt(text(actor, what, String.valueOf(byChance), String.valueOf(plain)));
  }

  /** Whether something is so, which it plainly is not. */
  public boolean flag(String actor, String what, boolean byChance) {
    return Boolean.parseBoolean(text(actor, what, String.valueOf(byChance), "false"));
  }

  public Duration time(String actor, String what, Duration byChance, Duration plain) {
    return Duration.parse(text(actor, what, byChance.toString(), plain.toString()));
  }

  /**
   * Plans what an actor does from now on.
   *
   * @param count how many deeds chance wants
   * @param byChance draws one
   * @param play does it, and says when it begins
   */
  public void plan(
      String actor, int count, Supplier<Planned> byChance, Consumer<ScheduledAction> play) {
    List<TimedAction> deeds =
        given.map(list -> list.deeds(actor)).orElseGet(() -> draw(actor, count, byChance));
    for (TimedAction deed : deeds) {
      ScheduledAction turn = new ScheduledAction(this, deed);
      world.after(deed.after(), () -> play.accept(turn));
    }
  }

  private static List<TimedAction> draw(String actor, int count, Supplier<Planned> byChance) {
    List<TimedAction> deeds = new ArrayList<>();
    for (int number = 1; number <= count; number++) {
      Planned planned = byChance.get();
      deeds.add(new TimedAction(actor, number, planned.after(), planned.what(), new TreeMap<>()));
    }
    return deeds;
  }

  /** The chances of something to be hit, counted from now on. */
  public FaultPoint exposure(String actor) {
    return new FaultPoint(this, actor, given.map(list -> list.hits(actor)));
  }

  void hit(String actor, long number, String what) {
    note(new Hit(actor, number, what));
  }

  /** Where the deed stands in the list. */
  int begun(TimedAction deed) {
    note(deed);
    return fired.size() - 1;
  }

  void specify(int place, TimedAction deed) {
    fired.set(place, new FiredChoice(fired.get(place).at(), deed));
  }

  private void note(RandomChoice decision) {
    fired.add(new FiredChoice(world.clock().elapsed(), decision));
  }

  /** A deed that chance wants, and how long from now. */
  public record Planned(String what, Duration after) {}
}
