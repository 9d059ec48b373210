package io.acko.domain.status;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.OperationKind;
import io.acko.domain.spec.Uid;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The progress of an on-demand operation, kept until it is removed from the spec.
 *
 * @param id the operation id; each id runs once, even if other fields change
 * @param pendingPods the pods still to restart, with their UIDs at the start. A pod that was
 *     recreated for any reason counts as restarted
 * @param completed the pods that were restarted
 * @param failed the pods that did not start again or do not belong to the cluster
 * @param message details for the user; may be empty
 */
public record OperationState(
    String id,
    OperationKind kind,
    Stage stage,
    SortedMap<String, Uid> pendingPods,
    SortedSet<String> completed,
    SortedSet<String> failed,
    String message) {

  /** The phase of an operation. The names come from the Go operator. */
  public enum Stage implements ApiEnum {
    IN_PROGRESS,
    COMPLETED,
    ERROR
  }

  public OperationState {
    pendingPods = ImmutableSortedMap.copyOf(pendingPods);
    completed = Collections.unmodifiableSortedSet(new TreeSet<>(completed));
    failed = Collections.unmodifiableSortedSet(new TreeSet<>(failed));
  }

  /** Returns the state of an operation that has just started. */
  public static OperationState started(String id, OperationKind kind) {
    return new OperationState(
        id,
        kind,
        Stage.IN_PROGRESS,
        /* pendingPods= */ new TreeMap<>(),
        /* completed= */ new TreeSet<>(),
        /* failed= */ new TreeSet<>(),
        /* message= */ "");
  }

  public boolean isInProgress() {
    return stage == Stage.IN_PROGRESS;
  }

  /** Returns whether the pod with this UID still has to be restarted. */
  public boolean isPending(String pod, Uid uid) {
    return isInProgress() && uid.equals(pendingPods.get(pod));
  }
}
