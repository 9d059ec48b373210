package io.acko.domain.status;

import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The state that the operator keeps in the status so that it survives an operator restart.
 *
 * @param disruption the last stable state of the cluster, the Aerospike nodes that have left since
 *     then, and the unfinished restarts and removals of pods
 * @param dynamicConfig the dynamic configuration change in progress
 * @param operation the progress of the on-demand operation in the spec
 * @param hibernation present from the start of hibernation until the cluster has resumed
 * @param possibleDataLoss the most recent loss of all replicas of some records
 * @param sizeIncreaseTime when the desired size was last raised; absent once a pod has been removed
 */
public record PersistedOperatorState(
    DisruptionState disruption,
    Optional<DynamicConfigRollout> dynamicConfig,
    Optional<OperationState> operation,
    Optional<HibernationState> hibernation,
    Optional<PossibleDataLoss> possibleDataLoss,
    Optional<Instant> sizeIncreaseTime) {

  /** The state of a new cluster, or of one whose status was lost. */
  public static final PersistedOperatorState EMPTY =
      new PersistedOperatorState(
          DisruptionState.EMPTY,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());

  /** Returns a copy with the given change applied to the disruption state. */
  public PersistedOperatorState withDisruption(UnaryOperator<DisruptionState> change) {
    return new PersistedOperatorState(
        change.apply(disruption),
        dynamicConfig,
        operation,
        hibernation,
        possibleDataLoss,
        sizeIncreaseTime);
  }

  public Journal journal() {
    return disruption.journal();
  }

  /** Returns a copy with the given change applied to the journal. */
  public PersistedOperatorState withJournal(UnaryOperator<Journal> change) {
    return withDisruption(state -> state.withJournal(change.apply(state.journal())));
  }

  public PersistedOperatorState withDynamicConfig(Optional<DynamicConfigRollout> next) {
    return new PersistedOperatorState(
        disruption, next, operation, hibernation, possibleDataLoss, sizeIncreaseTime);
  }

  public PersistedOperatorState withOperation(Optional<OperationState> next) {
    return new PersistedOperatorState(
        disruption, dynamicConfig, next, hibernation, possibleDataLoss, sizeIncreaseTime);
  }

  public PersistedOperatorState withHibernation(Optional<HibernationState> next) {
    return new PersistedOperatorState(
        disruption, dynamicConfig, operation, next, possibleDataLoss, sizeIncreaseTime);
  }

  public PersistedOperatorState withPossibleDataLoss(Optional<PossibleDataLoss> next) {
    return new PersistedOperatorState(
        disruption, dynamicConfig, operation, hibernation, next, sizeIncreaseTime);
  }

  public PersistedOperatorState withSizeIncreaseTime(Optional<Instant> next) {
    return new PersistedOperatorState(
        disruption, dynamicConfig, operation, hibernation, possibleDataLoss, next);
  }
}
