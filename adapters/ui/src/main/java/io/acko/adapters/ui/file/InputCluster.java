package io.acko.adapters.ui.file;

import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An AerospikeCluster read from an input file. */
public record InputCluster(ClusterKey key, ParsedResource resource, OfflineValidator validator) {

  /**
   * Returns the clusters among the parsed resources.
   *
   * @param namespace the namespace for clusters that specify none
   * @param from the file names, for error messages
   * @throws UsageException if there is no cluster, or a kind or an API group is misspelled
   */
  public static List<InputCluster> all(List<ParsedResource> files, String namespace, String from) {
    List<String> typeErrors =
        files.stream().flatMap(given -> InputFiles.kindError(given).stream()).toList();
    if (!typeErrors.isEmpty()) {
      throw new UsageException(typeErrors);
    }
    OfflineValidator validator = new OfflineValidator(files);
    List<InputCluster> clusters =
        files.stream()
            .filter(
                given ->
                    OfflineValidator.kind(given).equals(Optional.of(ValidatedResourceKind.CLUSTER)))
            .map(given -> new InputCluster(key(given, namespace), given, validator))
            .toList();
    if (clusters.isEmpty()) {
      throw new UsageException(
          "no AerospikeCluster in " + from + "; " + InputFiles.describe(files));
    }
    return clusters;
  }

  private static ClusterKey key(ParsedResource given, String namespace) {
    String own = given.namespace();
    String chosen = own.isEmpty() ? namespace : own;
    Optional<ValidationFinding> invalid = OfflineValidator.namespaceViolation(chosen);
    if (invalid.isPresent()) {
      String where = own.isEmpty() ? "--namespace" : given.location("metadata.namespace");
      throw new UsageException(where + ": " + invalid.get().message() + "; " + invalid.get().fix());
    }
    if (given.name().isEmpty()) {
      throw new UsageException(given.location("metadata") + ": metadata.name is required");
    }
    return new ClusterKey(chosen, given.name());
  }

  /** Validates the cluster, as an update if {@code before} is present. */
  public ValidationResult validate(Optional<JsonObject> before) {
    return validator.validate(resource, ValidatedResourceKind.CLUSTER, before);
  }

  /** Validates the cluster and, if the input files have it, the template that it refers to. */
  public List<ValidationResult> validateWithTemplate(Optional<JsonObject> before) {
    return Stream.concat(
            templateName().flatMap(validator::validateTemplate).stream(),
            Stream.of(validate(before)))
        .toList();
  }

  /** Returns the name in {@code spec.templateRef}. */
  public Optional<String> templateName() {
    return resource.object().text("spec", "templateRef", "name");
  }

  /** Returns the object with defaults applied. */
  public JsonObject withDefaults(Optional<JsonObject> before) {
    return validator.withDefaults(resource, ValidatedResourceKind.CLUSTER, before);
  }

  /** Returns the spec with defaults applied. */
  public ClusterSpec spec(Optional<JsonObject> before) {
    return ClusterSpec.read(withDefaults(before).map("spec"));
  }

  /**
   * Returns the entries of the allow-data-loss annotation. The list is empty if an earlier change
   * has already used the annotation. That is the case if the value has a change ID ({@code
   * NAMESPACES@CHANGE_ID}) and {@code before} has the same value.
   */
  public List<String> allowedLosses(Optional<JsonObject> before) {
    String value = DataLossOverride.valueIn(withDefaults(before));
    boolean used =
        value.contains("@") && before.map(DataLossOverride::valueIn).equals(Optional.of(value));
    return used ? List.of() : DataLossOverride.entriesIn(value);
  }

  /** Returns whether the manifest asks for a new copy of its template. */
  public boolean requestsResync() {
    return templateName().isPresent()
        && resource
            .object()
            .map("metadata")
            .map("annotations")
            .has(TemplateResolver.RESYNC, "true");
  }
}
