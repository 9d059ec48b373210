package io.acko.domain.plan;

import io.acko.domain.api.Provisional;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;

/** The observed UID and resourceVersion of an object. A write conflicts if either has changed. */
@Provisional
public record WritePrecondition(Uid uid, ResourceVersion version) {
  /** Returns the precondition that the object is still as it was observed. */
  public static WritePrecondition of(ObservedObject object) {
    return new WritePrecondition(object.uid(), object.version());
  }

  /** Returns the precondition that the pod is still as it was observed. */
  public static WritePrecondition of(ObservedPod pod) {
    return new WritePrecondition(pod.uid(), pod.version());
  }

  /** Returns the precondition that the cluster resource is still as it was observed. */
  public static WritePrecondition of(ClusterResource resource) {
    return new WritePrecondition(resource.uid(), resource.version());
  }

  public static WritePrecondition of(JsonObject stored) {
    return new WritePrecondition(ObservedObject.uidOf(stored), ObservedObject.versionOf(stored));
  }
}
