package io.acko.domain.status;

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
public record OperatorState(
    DisruptionState disruption,
    Optional<DynamicConfigRollout> dynamicConfig,
    Optional<OperationState> operation,
    Optional<HibernationState> hibernation) {

  /** The state of a new cluster, or of one whose status was lost. */
  public static final OperatorState EMPTY =
      new OperatorState(
          DisruptionState.EMPTY, Optional.empty(), Optional.empty(), Optional.empty());

  /** Returns a copy with the given change applied to the disruption state. */
  public OperatorState withDisruption(UnaryOperator<DisruptionState> change) {
    return new OperatorState(change.apply(disruption), dynamicConfig, operation, hibernation);
  }

  public OperatorState withDynamicConfig(Optional<DynamicConfigRollout> next) {
    return new OperatorState(disruption, next, operation, hibernation);
  }

  public OperatorState withOperation(Optional<OperationState> next) {
    return new OperatorState(disruption, dynamicConfig, next, hibernation);
  }

  public OperatorState withHibernation(Optional<HibernationState> next) {
    return new OperatorState(disruption, dynamicConfig, operation, next);
  }
}
