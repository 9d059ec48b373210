package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;

/**
 * Checks a run in which every spec is valid, and in which only a cause outside the spec can make a
 * write fail. The breaker must never call such a failure permanent. Once the cause is removed, the
 * change must go on within one maximum backoff, although the user does not force a retry.
 */
public final class OutsideCauseOracle implements Oracle {

  /** The StatefulSet controller has a backoff of its own, and a reconcile takes time. */
  private static final Duration TOLERANCE = Duration.ofSeconds(20);

  private final SimulationEngine engine;
  private final ConvergenceOracle convergence;
  private final OracleViolations violations;
  private boolean wentOn;

  public OutsideCauseOracle(
      SimulationEngine engine, ConvergenceOracle convergence, OracleViolations violations) {
    this.engine = engine;
    this.convergence = convergence;
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.CLUSTER)
        && change.after().clusterStatus().breaker().state() instanceof BreakerOpenState open
        && open.cause() == BreakerOpenCause.PERMANENT_ERROR
        && !open.equals(change.before().clusterStatus().breaker().state())) {
      violations.reportNonBlocking(this, "a cause outside the spec is called permanent: " + open);
    }
  }

  /**
   * Counts a successful write as progress. Writes that only protect the pods, such as a PDB update,
   * do not count, because the operator also makes them while the breaker is open.
   */
  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    wentOn |=
        call instanceof IoRequest.Write write
            && !PermanentFailureOracle.protectsPods(write.step())
            && response instanceof IoResponse.Executed(StepOutcome.Done _);
  }

  /**
   * Call this when the cause is removed. Advances time until the change takes its next step or is
   * complete.
   */
  public void requireProgress(StoredObject cluster) {
    wentOn = false;
    Duration limit = BreakerLimits.maxBackoff(cluster.spec()).plus(TOLERANCE);
    if (!engine.runUntil(() -> wentOn || convergence.isConverged(), limit)) {
      violations.reportNonBlocking(
          this, "the change did not go on within " + limit + " of the cure");
    }
  }
}
