package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.PodRestart;
import java.time.Instant;

/** One restart of a pod or of its server container. */
record RestartEntry(
    @JsonPropertyDescription("Time at which the restart started or was first observed.")
        Instant time,
    @JsonPropertyDescription("Name of the pod.") String pod,
    @JsonPropertyDescription("UID of the pod after the restart.") String uid,
    @JsonPropertyDescription("Cause of the restart, such as the changed fields or the operation.")
        String cause) {

  static RestartEntry of(PodRestart restart) {
    return new RestartEntry(restart.at(), restart.pod(), restart.uid().text(), restart.cause());
  }

  PodRestart toDomain() {
    return new PodRestart(time, pod, new Uid(uid), cause);
  }
}
