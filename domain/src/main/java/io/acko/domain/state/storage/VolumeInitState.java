package io.acko.domain.state.storage;

import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import java.util.List;

/**
 * Whether a volume with an init or wipe method has yet to be erased, is being erased, or is in use.
 * The state is stored in a PVC annotation, so that a restart does not erase the volume again.
 *
 * <p>Each write of the annotation requires that the PVC's UID and resourceVersion are unchanged, so
 * only one of two concurrent writers succeeds.
 *
 * <p>The StatefulSet puts the same ID on its PVCs and its pods. This ID is the {@link
 * VolumeInitMarker}, called {@code mark} below. Pods with the marker wait for the operator before
 * they start, unless they are listed in {@link InitializedPods}. The operator therefore knows
 * whether a server may have used the volume.
 */
public sealed interface VolumeInitState {
  /** Why a volume must be erased. */
  enum Task {
    /** The volume is new. */
    INIT("new", "initialising"),
    /** A scaled-down pod used the volume, and the user has approved its reuse. */
    WIPE("discarded", "wiping");

    private final String due;
    private final String underWay;

    Task(String due, String underWay) {
      this.due = due;
      this.underWay = underWay;
    }
  }

  /**
   * Returns the annotation value, such as {@code new MARK}, {@code initialising MARK POD_UID} or
   * {@code used POD_UID}.
   */
  default String text() {
    return switch (this) {
      case Pending(Task task, String mark) -> task.due + " " + mark;
      case InProgress(Task task, String mark, Uid pod) ->
          task.underWay + " " + mark + " " + pod.text();
      case InUse(Uid pod) -> USED + " " + pod.text();
      case Unknown _ -> "";
    };
  }

  /** The first pod with this marker will erase the volume. */
  record Pending(Task task, String mark) implements VolumeInitState {}

  /**
   * The pod may be erasing the volume. No server has started on the volume since its state became
   * {@link Pending}.
   */
  record InProgress(Task task, String mark, Uid pod) implements VolumeInitState {}

  /** The pod's server may have written to the volume. */
  record InUse(Uid pod) implements VolumeInitState {}

  /** The annotation is missing or unreadable, so the volume may hold data. */
  record Unknown() implements VolumeInitState {}

  /** The annotation prefix of {@link InUse}. */
  String USED = "used";

  static VolumeInitState of(ObservedObject pvc) {
    return read(pvc.annotation(ObjectNames.VOLUME_STATE).orElse(""));
  }

  /** Parses an annotation value. */
  static VolumeInitState read(String text) {
    List<String> words = List.of(text.split(" ", -1));
    if (words.size() == 2 && words.getFirst().equals(USED)) {
      return new InUse(new Uid(words.get(1)));
    }
    for (Task task : Task.values()) {
      if (words.size() == 2 && words.getFirst().equals(task.due)) {
        return new Pending(task, words.get(1));
      }
      if (words.size() == 3 && words.getFirst().equals(task.underWay)) {
        return new InProgress(task, words.get(1), new Uid(words.get(2)));
      }
    }
    return new Unknown();
  }
}
