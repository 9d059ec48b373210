package io.acko.domain.manifest;

import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.CustomMetadata;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The annotation {@link ObjectNames#CUSTOM_METADATA}, which lists the labels and annotations that a
 * pod or a PVC got from the spec.
 *
 * <p>The StatefulSet controller creates these objects and owns their keys, so a server-side apply
 * of the operator cannot remove a key. The operator uses a merge patch instead, and the list
 * distinguishes its keys from those that other tools have set.
 */
final class CustomMetadataIndex {
  private static final List<String> SECTIONS = List.of("labels", "annotations");

  private CustomMetadataIndex() {}

  /** The key of a label or an annotation. The section is {@code labels} or {@code annotations}. */
  record Key(String section, String name) {
    Optional<String> valueIn(JsonObject metadata) {
      return metadata.text(section, name);
    }

    /** Returns a merge patch that copies this key, or removes it if the source lacks it. */
    JsonObject copyFrom(JsonObject source) {
      return JsonObject.of(
          section, JsonObject.of(name, source.at(section, name).orElse(JsonNull.NULL)));
    }
  }

  /**
   * Returns the value of the annotation; empty if the user has set no labels or annotations. The
   * value is a digest followed by the user's keys, such as {@code DIGEST labels:team
   * annotations:owner}.
   */
  static Optional<String> of(CustomMetadata user) {
    JsonObject all =
        JsonObject.of("labels", JsonObject.ofTexts(user.labels()))
            .with("annotations", user.annotations());
    String keys =
        keysOf(all)
            .map(key -> " " + key.section() + ":" + key.name())
            .collect(Collectors.joining());
    return keys.isEmpty() ? Optional.empty() : Optional.of(JsonDigest.of(all) + keys);
  }

  /** Returns the keys that a value of the annotation lists. */
  static Stream<Key> parse(String index) {
    return Stream.of(index.split(" ", -1))
        .map(entry -> entry.split(":", 2))
        .filter(parts -> parts.length == 2 && SECTIONS.contains(parts[0]))
        .map(parts -> new Key(parts[0], parts[1]));
  }

  /** Returns the keys of all labels and annotations in an object's metadata. */
  static Stream<Key> keysOf(JsonObject metadata) {
    return SECTIONS.stream()
        .flatMap(
            section ->
                metadata.map(section).texts().keySet().stream()
                    .map(name -> new Key(section, name)));
  }
}
