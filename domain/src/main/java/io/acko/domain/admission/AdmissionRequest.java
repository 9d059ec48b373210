package io.acko.domain.admission;

import io.acko.domain.admission.rules.ResourceKind;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A change that somebody asks for, and what else of the world the rules may see.
 *
 * @param before the whole object as it is stored, absent if there is none
 * @param after the whole object as it would be stored; the stored one for a deletion
 * @param templates the templates that were looked for by name, each with its whole object, or with
 *     nothing if there is none of that name; a name that is missing here was not looked for
 */
public record AdmissionRequest(
    AdmissionOperation operation,
    ResourceKind kind,
    Optional<JsonObject> before,
    JsonObject after,
    Map<String, ReadResult<JsonObject>> templates) {

  public AdmissionRequest {
    templates = Map.copyOf(templates);
  }

  /** A request that nobody has looked up templates for yet. */
  public static AdmissionRequest of(
      AdmissionOperation operation,
      ResourceKind kind,
      Optional<JsonObject> before,
      JsonObject after) {
    return new AdmissionRequest(operation, kind, before, after, Map.of());
  }

  /** The request of the scale subresource, which carries no more than a number. */
  public static AdmissionRequest scale(ClusterResource stored, int size) {
    JsonObject metadata =
        JsonObject.build()
            .put("name", stored.key().name())
            .put("namespace", stored.key().namespace())
            .build();
    JsonObject before =
        JsonObject.build().put("metadata", metadata).put("spec", stored.spec().document()).build();
    JsonObject after = before.with("spec", before.map("spec").with("size", JsonValue.of(size)));
    return of(AdmissionOperation.SCALE, ResourceKind.CLUSTER, Optional.of(before), after);
  }

  /** The names of the templates that a judgement needs. */
  public NavigableSet<String> templateNames() {
    NavigableSet<String> names = new TreeSet<>();
    Stream.concat(before.stream(), Stream.of(after))
        .flatMap(object -> templateName(object).stream())
        .forEach(names::add);
    return names;
  }

  /** The template that a cluster refers to. */
  static Optional<String> templateName(JsonObject object) {
    return object.text("spec", "templateRef", "name").filter(name -> !name.isEmpty());
  }

  public AdmissionRequest withTemplates(Map<String, ReadResult<JsonObject>> found) {
    return new AdmissionRequest(operation, kind, before, after, found);
  }

  public AdmissionRequest withAfter(JsonObject other) {
    return new AdmissionRequest(operation, kind, before, other, templates);
  }

  /** What is known of a template. */
  ReadResult<JsonObject> template(String name) {
    return templates.getOrDefault(name, new ReadResult.Unknown<>("not looked for"));
  }
}
