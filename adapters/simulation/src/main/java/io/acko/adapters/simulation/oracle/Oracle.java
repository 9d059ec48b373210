package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.operator.OperatorListener;

/** Judges a run while it goes on. */
public interface Oracle extends StoreChange.Listener, FaultInjectingApi.Observer, OperatorListener {

  /** The name that findings carry. */
  default String name() {
    return getClass().getSimpleName();
  }

  @Override
  default void changed(StoreChange change) {}

  @Override
  default void called(FaultInjectingApi.Verb verb, ObjectKey key, WriteResponse answer) {}

  /** The run is over and everything has had its time. */
  default void ended() {}
}
