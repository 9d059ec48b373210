package io.acko.adapters.simulation.scenario;

import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreakerState;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The maximum time to reach the desired state after faults stop: the breaker's remaining delay,
 * plus {@link #ONCE}, plus {@link #EACH} for every pod to remove or create.
 */
final class ConvergenceDeadline {
  /** The maximum crash loop, reconcile and status write backoffs, 5 min each. */
  private static final Duration ONCE = Duration.ofMinutes(15);

  /** Termination (30 s), startup (35 s), migrations, two stability checks and PDB retries. */
  private static final Duration EACH = Duration.ofMinutes(5);

  /** A longer stored delay comes from a wrong clock and is ignored by the operator. */
  private static final Duration LONGEST_WAIT = Duration.ofHours(4);

  private ConvergenceDeadline() {}

  static Duration of(SimulationEnvironment env) {
    int nodes = env.user().pods().size() + env.user().spec().size();
    return breaker(env).plus(ONCE).plus(EACH.multipliedBy(nodes));
  }

  private static Duration breaker(SimulationEnvironment env) {
    Instant now = env.engine().now();
    return env.user()
        .cluster()
        .flatMap(cluster -> due(cluster.clusterStatus().breaker().state()))
        .map(due -> Duration.between(now, due))
        .filter(wait -> !wait.isNegative())
        .map(wait -> wait.compareTo(LONGEST_WAIT) > 0 ? LONGEST_WAIT : wait)
        .orElse(Duration.ZERO);
  }

  private static Optional<Instant> due(CircuitBreakerState state) {
    return switch (state) {
      case BreakerOpenState open -> Optional.of(open.nextTrial());
      case BreakerClosedState closed -> closed.nextAttempt();
      case BreakerHalfOpenState _ -> Optional.empty();
    };
  }
}
