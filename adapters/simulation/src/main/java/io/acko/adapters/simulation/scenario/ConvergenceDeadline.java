package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.BreakerLimits;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreakerState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The maximum time to reach the desired state after faults stop. It is the sum of the breaker's
 * remaining delay, {@link #ONCE}, and {@link #EACH} for every existing pod and for every desired
 * pod.
 */
final class ConvergenceDeadline {
  /**
   * Time for three backoffs of at most 5 min each: of a crashing container, of a reconcile and of a
   * status write.
   */
  private static final Duration ONCE = Duration.ofMinutes(15);

  /**
   * Time to remove or create one pod. Covers its termination and startup, migrations, two stability
   * checks and PDB retries.
   */
  private static final Duration EACH = Duration.ofMinutes(5);

  private ConvergenceDeadline() {}

  static Duration of(SimulationEnvironment env) {
    int nodes = env.user().pods().size() + env.user().spec().size();
    Duration breaker = env.user().cluster().map(one -> breaker(env, one)).orElse(Duration.ZERO);
    return breaker.plus(ONCE).plus(EACH.multipliedBy(nodes));
  }

  /** Returns the breaker's remaining delay, capped at the limit for its kind of failure. */
  private static Duration breaker(SimulationEnvironment env, StoredObject cluster) {
    Instant now = env.engine().now();
    CircuitBreakerState state = cluster.clusterStatus().breaker().state();
    Duration wait = Duration.between(now, due(state).filter(now::isBefore).orElse(now));
    return Collections.min(List.of(wait, BreakerLimits.longestWait(state, cluster.spec())));
  }

  private static Optional<Instant> due(CircuitBreakerState state) {
    return switch (state) {
      case BreakerOpenState open -> Optional.of(open.nextTrial());
      case BreakerClosedState closed -> closed.nextAttempt();
      case BreakerHalfOpenState _ -> Optional.empty();
    };
  }
}
