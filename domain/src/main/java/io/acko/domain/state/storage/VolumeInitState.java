package io.acko.domain.state.storage;

import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import java.util.List;

/**
 * What a claim says of its volume, in one annotation.
 *
 * <p>Each change of it is written under the claim's UID and version, so of two that decide on the
 * same view one loses. A mark ties a claim to the pods of the StatefulSet that made it: all of them
 * wait for the operator's word before their servers start, so no server ran on it unrecorded.
 */
public sealed interface VolumeInitState {
  /** Why a volume is to be emptied. */
  enum Task {
    /** It is new. */
    INIT("new", "initialising"),
    /** An earlier pod left it for good, and a person lets another have it. */
    WIPE("discarded", "wiping");

    private final String due;
    private final String underWay;

    Task(String due, String underWay) {
      this.due = due;
      this.underWay = underWay;
    }
  }

  /** As the annotation has it. */
  String text();

  /** To be emptied by the first pod with that mark. */
  record Pending(Task task, String mark) implements VolumeInitState {
    @Override
    public String text() {
      return task.due + " " + mark;
    }
  }

  /** That pod may be emptying it, and no server started on it since it was due. */
  record InProgress(Task task, String mark, Uid pod) implements VolumeInitState {
    @Override
    public String text() {
      return task.underWay + " " + mark + " " + pod.text();
    }
  }

  /** The server of that pod may have written on it. */
  record InUse(Uid pod) implements VolumeInitState {
    @Override
    public String text() {
      return USED + " " + pod.text();
    }
  }

  /** It says nothing, or nothing that can be understood: there may be records on it. */
  record Unknown() implements VolumeInitState {
    @Override
    public String text() {
      return "";
    }
  }

  /** The word for a volume that may have records. */
  String USED = "used";

  static VolumeInitState of(ObservedObject claim) {
    return read(claim.body().text("metadata", "annotations", ObjectNames.VOLUME_STATE).orElse(""));
  }

  /** What such an annotation says. */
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
