package io.acko.adapters.simulation.api;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.SchemaValidator;
import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.ui.file.InputCluster;
import io.acko.adapters.ui.file.InputFiles;
import io.acko.adapters.ui.file.UsageException;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterKey;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One AerospikeCluster and its templates, with the checks and defaults of {@code acko validate}.
 */
final class ClusterManifest {
  private final InputCluster cluster;
  private final List<ParsedResource> resources;

  private final boolean isEdit;

  private ClusterManifest(InputCluster cluster, List<ParsedResource> resources, boolean isEdit) {
    this.cluster = cluster;
    this.resources = resources;
    this.isEdit = isEdit;
  }

  static ClusterManifest read(Path file) {
    try {
      return parse(
          file.toString(),
          InputFiles.text(file.toAbsolutePath().toString(), InputStream.nullInputStream()));
    } catch (UsageException unreadable) {
      throw new IllegalArgumentException(unreadable.getMessage(), unreadable);
    }
  }

  static ClusterManifest parse(String source, String yaml) {
    List<ParsedResource> resources = documents(source, yaml);
    List<InputCluster> clusters;
    try {
      clusters = InputCluster.all(resources, "default", source);
    } catch (UsageException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
    if (clusters.size() > 1) {
      throw new IllegalArgumentException(
          source + " has " + clusters.size() + " clusters; a simulation takes exactly one");
    }
    return new ClusterManifest(clusters.getFirst(), resources, /* isEdit= */ false);
  }

  static List<ParsedResource> documents(String source, String yaml) {
    try {
      return YamlCodec.read(source, yaml);
    } catch (InvalidYamlException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  ClusterKey key() {
    return cluster.key();
  }

  /**
   * Returns whether this manifest is an edit of the stored cluster, instead of a file's content.
   */
  boolean isEdit() {
    return isEdit;
  }

  /** Returns this manifest with another version of its cluster. */
  ClusterManifest editedTo(JsonObject object) {
    ParsedResource edited = new ParsedResource("", object, cluster.resource().lines());
    return new ClusterManifest(
        new InputCluster(key(), edited, cluster.validator()), resources, /* isEdit= */ true);
  }

  /** Returns the spec of each template by name. */
  Map<String, JsonObject> templates() {
    return cluster.validator().templateValues();
  }

  /**
   * Returns the cluster as the API server would store it.
   *
   * @param stored the cluster that it replaces
   * @param webhook whether the webhook's rules apply besides the CRD schema
   * @throws IllegalArgumentException with every error
   */
  JsonObject admit(Optional<JsonObject> stored, boolean webhook) {
    List<String> errors = new ArrayList<>();
    for (ParsedResource resource : resources) {
      if (!isEdit && resource.kind().equals(Kinds.TEMPLATE)) {
        errors.addAll(errors(resource, ValidatedResourceKind.TEMPLATE, Optional.empty(), webhook));
      }
    }
    errors.addAll(errors(cluster.resource(), ValidatedResourceKind.CLUSTER, stored, webhook));
    if (!errors.isEmpty()) {
      throw new IllegalArgumentException(
          String.join("\n", errors)
              + (webhook
                  ? "\nTo see what the operator does with an invalid spec, call withoutWebhook()."
                  : ""));
    }
    JsonObject admitted = cluster.withDefaults(stored);
    return admitted
        .without("status")
        .with(
            "metadata",
            admitted.map("metadata").with("namespace", JsonValue.of(key().namespace())));
  }

  private List<String> errors(
      ParsedResource resource,
      ValidatedResourceKind kind,
      Optional<JsonObject> stored,
      boolean webhook) {
    List<ValidationFinding> findings =
        webhook
            ? cluster.validator().validate(resource, kind, stored).problems()
            : SchemaValidator.of(CustomResourceDefinitions.of(kind), resource.object());
    return ValidationFinding.errors(findings).stream()
        .map(error -> (isEdit ? "" : resource.location(error.path()) + ": ") + error.text())
        .toList();
  }
}
