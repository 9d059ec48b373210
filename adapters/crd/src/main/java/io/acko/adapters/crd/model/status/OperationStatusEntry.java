package io.acko.adapters.crd.model.status;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.OperationKind;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.OperationState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The progress of an on-demand operation in {@code spec.operations}.
 *
 * <p>An operation that the Go operator started has no {@code pods} field. If such an operation is
 * unfinished, this operator continues it with the pods that exist.
 */
record OperationStatusEntry(
    @JsonPropertyDescription("ID of the operation.") String id,
    @JsonPropertyDescription("Type of the operation.") String kind,
    @JsonPropertyDescription("Phase of the operation.") String phase,
    @JsonPropertyDescription("Pods on which the operation has completed.")
        List<String> completedPods,
    @JsonPropertyDescription("Pods on which the operation failed.") List<String> failedPods,
    @JsonPropertyDescription(
            "Pods that still need a restart, with the UID that each had when the "
                + "operation started.")
        Map<String, String> pods,
    @JsonPropertyDescription(
            "Details of a failure, or of a difference from the requested operation.")
        String message) {

  static OperationStatusEntry of(OperationState run) {
    return new OperationStatusEntry(
        run.id(),
        run.kind().text(),
        run.stage().text(),
        List.copyOf(run.completed()),
        List.copyOf(run.failed()),
        mapValues(run.pendingPods(), Uid::text),
        run.message());
  }

  /**
   * Returns the operation even if its kind or phase is unknown, so that completed pods are not
   * restarted again.
   */
  Optional<OperationState> toDomain() {
    return id.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new OperationState(
                id,
                OperationKind.of(kind).orElse(OperationKind.POD_RESTART),
                ApiEnum.parse(OperationState.Stage.values(), phase)
                    .orElse(OperationState.Stage.IN_PROGRESS),
                mapValues(pods, Uid::new),
                new TreeSet<>(completedPods),
                new TreeSet<>(failedPods),
                message));
  }
}
