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

  @Override
  default void changed(StoreChange change) {}

  @Override
  default void onResponse(FaultInjectingApi.Verb verb, ObjectKey key, WriteResponse response) {}

  /** Makes the final checks. It is called again if the run then changes and reverts the spec. */
  default void ended() {}
}
