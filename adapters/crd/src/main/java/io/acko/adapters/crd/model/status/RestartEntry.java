package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.PodRestart;
import java.time.Instant;

/** One restart of a pod or of its server container. */
record RestartEntry(
    @JsonPropertyDescription("When it began, or was first seen.") Instant time,
    @JsonPropertyDescription("Name of the pod.") String pod,
    @JsonPropertyDescription("UID of the pod that came of it.") String uid,
    @JsonPropertyDescription("The fields that were changed, the operation, or what else is known.")
        String cause) {

  static RestartEntry of(PodRestart restart) {
    return new RestartEntry(restart.at(), restart.pod(), restart.uid().text(), restart.cause());
  }

  PodRestart toDomain() {
    return new PodRestart(time, pod, new Uid(uid), cause);
  }
}
