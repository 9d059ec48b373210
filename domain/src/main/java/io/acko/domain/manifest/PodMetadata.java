package io.acko.domain.manifest;

import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.CustomMetadata;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes the user's labels and annotations on a running pod (ADR 0021). */
public final class PodMetadata {
  private static final List<String> SECTIONS = List.of("labels", "annotations");

  /**
   * The keys that are not copied from a newer template, because they describe the pod itself or are
   * immutable.
   */
  private static final Pattern RESERVED =
      Pattern.compile(
          "controller-revision-hash|(acko|(apps|statefulset|container.apparmor.security.beta)\\.kubernetes)\\.io/.*");

  private PodMetadata() {}

  /**
   * Returns the value of the annotation {@link ObjectNames#CUSTOM_METADATA}; empty if the user has
   * set no labels or annotations. The value is a digest followed by the user's keys, such as {@code
   * DIGEST labels:team annotations:owner}. With this list, {@link #patch} can remove a key that is
   * no longer in the spec.
   */
  static Optional<String> index(CustomMetadata user) {
    JsonObject all =
        JsonObject.of("labels", JsonObject.ofTexts(user.labels()))
            .with("annotations", user.annotations());
    String keys =
        SECTIONS.stream()
            .flatMap(
                section ->
                    all.map(section).texts().keySet().stream()
                        .map(key -> " " + section + ":" + key))
            .collect(Collectors.joining());
    return keys.isEmpty() ? Optional.empty() : Optional.of(JsonDigest.of(all) + keys);
  }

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
    // Each entry other than a digest has the form SECTION:KEY, such as labels:team.
    return Optional.of(
        Stream.of((current + " " + desired).split(" ", -1))
            .map(entry -> entry.split(":", 2))
            .filter(
                key ->
                    key.length == 2
                        && SECTIONS.contains(key[0])
                        && !RESERVED.matcher(key[1]).matches())
            .map(key -> copy(template, key[0], key[1]))
            .reduce(
                copy(template, "annotations", ObjectNames.CUSTOM_METADATA),
                JsonObject::overlaidBy));
  }

  /**
   * Returns a patch that copies one key from the template. If the template lacks the key, the value
   * is null, which removes the key from the pod.
   */
  private static JsonObject copy(JsonObject template, String section, String key) {
    return JsonObject.of(
        section, JsonObject.of(key, template.at(section, key).orElse(JsonNull.NULL)));
  }
}
