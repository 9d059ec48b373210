package io.acko.adapters.simulation.engine.decision;

import java.util.Optional;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** A place where faults can be injected, such as an API write. Calls are numbered for replay. */
public final class FaultPoint {
  private static final Optional<String> INJECTED = Optional.of("injected");

  private final FaultScheduler scheduler;
  private final String actor;

  /** During a replay, the script's faults by call number. Empty in a random run. */
  private final Optional<? extends SortedMap<Long, String>> given;

  private long number;

  FaultPoint(
      FaultScheduler scheduler, String actor, Optional<? extends SortedMap<Long, String>> given) {
    this.scheduler = scheduler;
    this.actor = actor;
    this.given = given;
  }

  /**
   * Returns the fault for this call, if any.
   *
   * @param enabled whether faults are allowed now; the call is counted either way
   * @param random draws a fault, unless a script is replayed. It is also called while faults are
   *     disabled, so that later random numbers do not depend on {@code enabled}
   */
  public Optional<String> next(boolean enabled, Supplier<Optional<String>> random) {
    number++;
    Optional<String> what =
        given.isPresent() ? Optional.ofNullable(given.get().get(number)) : random.get();
    if (!enabled || what.isEmpty()) {
      return Optional.empty();
    }
    scheduler.recordFault(actor, number, what.get());
    return what;
  }

  /** Like {@link #next}, for a point with only one type of fault. */
  public boolean fires(boolean enabled, BooleanSupplier random) {
    return next(enabled, () -> random.getAsBoolean() ? INJECTED : Optional.empty()).isPresent();
  }
}
