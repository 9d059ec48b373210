package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.operator.OperatorListener;

/** Checks an invariant during a simulation run. */
public interface Oracle extends StoreChange.Listener, FaultInjectingApi.Observer, OperatorListener {

  /** The name shown in violations. */
  default String name() {
    return getClass().getSimpleName();
  }

  /**
   * Returns whether a violation can mean that data was lost or endangered. A nightly run with such
   * a violation blocks a release. Return true if any one check of the oracle finds one of these:
   *
   * <ul>
   *   <li>A record, a backup or metadata was lost or overwritten, or a deleted record has returned.
   *   <li>The operator broke a rule that protects the last replica of a record, even if this run
   *       happened to lose nothing.
   *   <li>The status hides a loss, or reports replicas that do not exist.
   * </ul>
   *
   * <p>The method has no default, so that the author of each new oracle has to decide.
   */
  boolean reportsDataLoss();

  @Override
  default void changed(StoreChange change) {}

  @Override
  default void onResponse(FaultInjectingApi.Verb verb, ObjectKey key, WriteResponse response) {}

  /** Makes the final checks. It is called again if the run then changes and reverts the spec. */
  default void ended() {}
}
