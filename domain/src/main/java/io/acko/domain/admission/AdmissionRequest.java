package io.acko.domain.admission;

import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.api.PublicApi;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.TemplateResolver;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A requested change to a resource, with the templates that validation needs.
 *
 * @param before the stored object; empty for a creation
 * @param after the object as it would be stored after the change. For a deletion, this is the
 *     stored object
 * @param templates the result of each template lookup, by name; a template that was not looked up
 *     has no entry
 * @param cronError why the {@link #cronExpression} is invalid, as reported by the cron parser
 */
@PublicApi(only = {"creation", "update"})
public record AdmissionRequest(
    AdmissionOperation operation,
    ValidatedResourceKind kind,
    Optional<JsonObject> before,
    JsonObject after,
    Map<String, ReadResult<JsonObject>> templates,
    Optional<String> cronError) {

  public AdmissionRequest {
    templates = Map.copyOf(templates);
  }

  /** Creates a request without template lookups. */
  public static AdmissionRequest of(
      AdmissionOperation operation,
      ValidatedResourceKind kind,
      Optional<JsonObject> before,
      JsonObject after) {
    return new AdmissionRequest(operation, kind, before, after, Map.of(), Optional.empty());
  }

  /**
   * Creates the request for a new AerospikeCluster without a template.
   *
   * @param spec the {@code spec} as maps, lists, strings, numbers and booleans, as a YAML parser
   *     returns it
   */
  public static AdmissionRequest creation(Map<String, ?> spec) {
    return of(
        AdmissionOperation.CREATE, ValidatedResourceKind.CLUSTER, Optional.empty(), cluster(spec));
  }

  /** Creates the request to change the spec of an AerospikeCluster. See {@link #creation}. */
  public static AdmissionRequest update(Map<String, ?> before, Map<String, ?> after) {
    return of(
        AdmissionOperation.UPDATE,
        ValidatedResourceKind.CLUSTER,
        Optional.of(cluster(before)),
        cluster(after));
  }

  private static JsonObject cluster(Map<String, ?> spec) {
    Map<String, String> metadata = Map.of("name", "example", "namespace", "default");
    return JsonValue.from(Map.of("metadata", metadata, "spec", spec)).asMap();
  }

  /** Creates the request for the scale subresource, which carries only the new size. */
  public static AdmissionRequest scale(ClusterResource stored, int size) {
    JsonObject metadata =
        JsonObject.build()
            .put("name", stored.key().name())
            .put("namespace", stored.key().namespace())
            .build();
    JsonObject before =
        JsonObject.build().put("metadata", metadata).put("spec", stored.spec().document()).build();
    JsonObject after = before.with("spec", before.map("spec").with("size", JsonValue.of(size)));
    return of(AdmissionOperation.SCALE, ValidatedResourceKind.CLUSTER, Optional.of(before), after);
  }

  /** Returns the names of the templates that must be looked up before validation. */
  public NavigableSet<String> templateNames() {
    NavigableSet<String> names = new TreeSet<>();
    Stream.concat(before.stream(), Stream.of(after))
        .flatMap(object -> templateName(object).stream())
        .forEach(names::add);
    return names;
  }

  /** Returns the name of the template that a cluster refers to. */
  static Optional<String> templateName(JsonObject object) {
    return TemplateResolver.nameIn(object.map("spec"));
  }

  public AdmissionRequest withTemplates(Map<String, ReadResult<JsonObject>> found) {
    return new AdmissionRequest(operation, kind, before, after, found, cronError);
  }

  public AdmissionRequest withAfter(JsonObject other) {
    return new AdmissionRequest(operation, kind, before, other, templates, cronError);
  }

  /** Returns the expression that must be parsed before a schedule is validated. */
  public Optional<String> cronExpression() {
    if (kind != ValidatedResourceKind.SCHEDULE) {
      return Optional.empty();
    }
    return after.text("spec", "schedule");
  }

  public AdmissionRequest withCronError(Optional<String> error) {
    return new AdmissionRequest(operation, kind, before, after, templates, error);
  }

  ReadResult<JsonObject> template(String name) {
    return templates.getOrDefault(name, new ReadResult.Unknown<>("the template was not looked up"));
  }
}
