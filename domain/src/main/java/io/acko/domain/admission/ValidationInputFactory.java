package io.acko.domain.admission;

import io.acko.domain.admission.rules.ResourceKind;
import io.acko.domain.admission.rules.ValidationInput;
import io.acko.domain.aerospike.config.ConfigValidator;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.EffectiveSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;

/** Makes subjects of documents; every document makes one. */
public final class ValidationInputFactory {
  private static final ClusterSpec NO_CLUSTER = ClusterSpec.read(JsonObject.EMPTY);

  private static final ReadResult<JsonObject> NO_TEMPLATE = new ReadResult.NotFound<>();

  private ValidationInputFactory() {}

  /** A cluster as it is or would be stored. */
  public static ValidationInput ofCluster(
      JsonObject object, ReadResult<JsonObject> template, Optional<ValidationInput> before) {
    ObjectNames names = names(object);
    JsonObject below = template.found().orElse(JsonObject.EMPTY).map("spec");
    JsonObject spec = object.map("spec");
    JsonObject effective = EffectiveSpec.of(spec, below, names);
    ClusterSpec cluster = ClusterSpec.read(effective);
    ConfigValidator configuration = ConfigValidator.of(cluster, names);
    return new ValidationInput(
        ResourceKind.CLUSTER,
        object,
        object.with("spec", effective),
        cluster,
        names,
        template,
        configuration,
        configuration.findings(),
        before);
  }

  /**
   * A cluster as a reconcile pass sees it; it judges what is wanted, not how it came about.
   *
   * @param template the values below the spec, known and absent where it refers to none
   */
  public static ValidationInput ofCluster(
      ClusterKey key, JsonObject spec, ReadResult<JsonObject> template) {
    JsonObject metadata =
        JsonObject.build().put("name", key.name()).put("namespace", key.namespace()).build();
    JsonObject object = JsonObject.build().put("metadata", metadata).put("spec", spec).build();
    return ofCluster(
        object, template.map(values -> JsonObject.EMPTY.with("spec", values)), Optional.empty());
  }

  /**
   * The subject of a resource beside what that reached before, if it ever reached anything else.
   */
  public static Optional<ValidationInput> sinceReached(
      ClusterResource resource, ValidationInput subject) {
    return resource
        .status()
        .appliedSpec()
        .filter(reached -> !reached.equals(resource.spec().document()))
        // It has its template's values already.
        .map(reached -> reached.without("templateRef").without("overrides"))
        .map(reached -> ofCluster(resource.key(), reached, NO_TEMPLATE))
        .map(subject::since);
  }

  /** A template as it is or would be stored. */
  public static ValidationInput ofTemplate(JsonObject object, Optional<ValidationInput> before) {
    return new ValidationInput(
        ResourceKind.TEMPLATE,
        object,
        object,
        NO_CLUSTER,
        names(object),
        new ReadResult.NotFound<>(),
        new ConfigValidator(NO_CLUSTER, List.of()),
        TemplateConfigValidator.findings(object.map("spec")),
        before);
  }

  /** A name that the API server will make up has a beginning and five characters more. */
  private static ObjectNames names(JsonObject object) {
    JsonObject metadata = object.map("metadata");
    String name =
        metadata
            .text("name")
            .filter(given -> !given.isEmpty())
            .orElseGet(() -> metadata.text("generateName").map(text -> text + "xxxxx").orElse(""));
    return new ObjectNames(new ClusterKey(metadata.text("namespace").orElse(""), name));
  }
}
