package io.acko.adapters.simulation.operator;

import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
import java.util.List;
import java.util.Optional;

/** A fault planted into the operator, to show that an oracle notices it. */
public interface InjectedBug {
  /** The operator as it is. */
  InjectedBug NONE = new InjectedBug() {};

  /** What is asked of the world instead. */
  default PortRequest asked(PortRequest call) {
    return call;
  }

  /** An answer made up without asking the world. */
  default Optional<PortResponse> madeUp(PortRequest call) {
    return Optional.empty();
  }

  /** Calls that are made besides, once this one has had its effect. */
  default List<PortRequest> besides(PortRequest call) {
    return List.of();
  }

  /** Whether the process minds that it does not hold the lease any more. */
  default boolean mindsTheLease() {
    return true;
  }

  /** What the pass hears instead. */
  default PortResponse heard(PortRequest call, PortResponse answer) {
    return answer;
  }
}
