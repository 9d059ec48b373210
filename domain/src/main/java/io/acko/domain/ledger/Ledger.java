package io.acko.domain.ledger;

import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The state that the operator keeps in the status so that it survives an operator restart.
 *
 * @param disruption the cluster's node history and the disruption in progress
 * @param dynamicConfig the dynamic configuration change in progress
 * @param operation the progress of the on-demand operation in the spec
 * @param hibernation present from the start of hibernation until the cluster has resumed
 */
public record Ledger(
    DisruptionState disruption,
    Optional<LiveTrial> dynamicConfig,
    Optional<OperationRun> operation,
    Optional<Sleep> hibernation) {

  /** The state of a new cluster, or of one whose status was lost. */
  public static final Ledger EMPTY =
      new Ledger(DisruptionState.EMPTY, Optional.empty(), Optional.empty(), Optional.empty());

  /** Returns a copy with the given change applied to the disruption state. */
  public Ledger withDisruption(UnaryOperator<DisruptionState> change) {
    return new Ledger(change.apply(disruption), dynamicConfig, operation, hibernation);
  }

  public Ledger withDynamicConfig(Optional<LiveTrial> next) {
    return new Ledger(disruption, next, operation, hibernation);
  }

  public Ledger withOperation(Optional<OperationRun> next) {
    return new Ledger(disruption, dynamicConfig, next, hibernation);
  }

  public Ledger withHibernation(Optional<Sleep> next) {
    return new Ledger(disruption, dynamicConfig, operation, next);
  }
}
