package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * An entry of {@code spec.operations}.
 *
 * @param pods the pods to restart; empty for all
 * @param refill whether the pods return with empty storage and get their records from the other
 *     replicas, regardless of {@code spec.lifecycle.onPlannedRestart}
 */
public record OnDemandOperation(String id, OperationKind kind, List<String> pods, boolean refill) {

  public OnDemandOperation {
    pods = List.copyOf(pods);
  }

  /** Parses an entry; absent if it has no id or an unknown kind. */
  static Optional<OnDemandOperation> read(JsonObject operation) {
    List<String> pods = operation.list("podList").texts();
    return operation
        .text("kind")
        .flatMap(OperationKind::of)
        .flatMap(
            kind ->
                operation
                    .nonEmptyText("id")
                    .map(id -> new OnDemandOperation(id, kind, pods, operation.isTrue("refill"))));
  }

  /** Whether the operation applies to this pod. */
  public boolean isFor(String pod) {
    return pods.isEmpty() || pods.contains(pod);
  }
}
