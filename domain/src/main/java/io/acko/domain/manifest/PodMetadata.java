package io.acko.domain.manifest;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ObjectNames;
import java.util.Optional;
import java.util.regex.Pattern;

/** Changes the user's labels and annotations on a running pod (ADR 0021). */
public final class PodMetadata {
  /**
   * The keys that are not copied from a newer template, because they describe the pod itself or are
   * immutable.
   */
  private static final Pattern RESERVED =
      Pattern.compile(
          "controller-revision-hash|(acko|(apps|statefulset|container.apparmor.security.beta)\\.kubernetes)\\.io/.*");

  private PodMetadata() {}

  /**
   * Returns the merge patch that gives a pod the user's labels and annotations from its
   * StatefulSet's template; empty if the pod already has them. The patch changes only keys that are
   * or were in the spec.
   */
  public static Optional<JsonObject> patch(ObservedPod pod, ObservedObject statefulSet) {
    JsonObject template = statefulSet.body().map("spec").map("template").map("metadata");
    String desired = template.text("annotations", ObjectNames.CUSTOM_METADATA).orElse("");
    String current = pod.revision().customMetadata();
    if (current.equals(desired)) {
      return Optional.empty();
    }
    return Optional.of(
        CustomMetadataIndex.parse(current + " " + desired)
            .filter(key -> !RESERVED.matcher(key.name()).matches())
            .map(key -> key.copyFrom(template))
            .reduce(
                new CustomMetadataIndex.Key("annotations", ObjectNames.CUSTOM_METADATA)
                    .copyFrom(template),
                JsonObject::overlaidBy));
  }
}
