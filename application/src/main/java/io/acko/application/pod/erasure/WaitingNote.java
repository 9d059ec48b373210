package io.acko.application.pod.erasure;

import io.acko.application.pod.PodPorts;
import io.acko.domain.api.PersistedKey;

/** The file that keeps a startup probe with a time limit from ending a container that waits. */
final class WaitingNote {
  private WaitingNote() {}

  /** Returns whether the pod has not been waiting before. */
  static boolean write(PodPorts ports) {
    String path = PersistedKey.AWAITING_COPIES.key();
    return !ports.files().exists(path) && ports.files().write(path, "");
  }
}
