package io.acko.application.pod.volumes;

import io.acko.application.port.pod.PodLog;
import io.acko.domain.observation.StartFailures;
import io.acko.domain.pod.volumes.VolumeStep;

/** The log of the init containers for volumes. */
record VolumesLog(PodLog log) {
  void say(String line) {
    log.say("aerospike-volumes: " + line);
  }

  /** Logs the reason, and returns false. */
  boolean fail(String reason) {
    say(reason);
    return false;
  }

  void waiting() {
    say("waiting for the operator");
  }

  void starting(VolumeStep step) {
    say(
        step == VolumeStep.START
            ? "the server may start"
            : "the server starts without the operator, because its volumes are initialized");
  }

  /** The operator recognizes this line in the termination message. */
  void fileInUse(String path) {
    log.say(
        StartFailures.FILE_IN_USE
            + " "
            + path
            + "; its volume is not erased until this pod is deleted");
  }
}
