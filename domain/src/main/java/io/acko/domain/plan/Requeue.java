package io.acko.domain.plan;

import io.acko.domain.api.Provisional;
import java.time.Instant;
import java.util.Optional;

/** When to reconcile the cluster again without a watch event. */
@Provisional
public record Requeue(Optional<Instant> at) {

  /** No timed reconcile; only a watch event starts the next one. */
  public static final Requeue ON_CHANGE = new Requeue(Optional.empty());

  public static Requeue at(Instant time) {
    return new Requeue(Optional.of(time));
  }

  /** Returns the earlier of the two. */
  public Requeue or(Requeue other) {
    return at.isEmpty() || other.at.filter(time -> time.isBefore(at.get())).isPresent()
        ? other
        : this;
  }
}
