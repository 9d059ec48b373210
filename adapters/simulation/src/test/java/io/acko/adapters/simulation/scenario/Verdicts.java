package io.acko.adapters.simulation.scenario;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.SchemaDefaults;
import io.acko.adapters.simulation.scenario.driver.FieldVariation;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecValidator;
import io.acko.domain.admission.rules.ResourceKind;
import io.acko.domain.failure.Finding;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The admission results for a change.
 *
 * @param before the result for the initial spec
 */
record Verdicts(AdmissionResult admission, AdmissionResult before) {

  static Verdicts of(FieldVariation variation) {
    boolean cluster = variation.leaf().kind() == CustomResourceDefinitions.CLUSTERS;
    JsonObject first =
        complete(
            variation.leaf().kind(),
            cluster ? variation.scene().cluster() : variation.scene().template().orElseThrow());
    return of(variation, first, complete(variation.leaf().kind(), variation.in(first)));
  }

  /** Validates the revert of a change. */
  static Verdicts ofTheWayBack(FieldVariation variation) {
    JsonObject first = complete(CustomResourceDefinitions.CLUSTERS, variation.scene().cluster());
    return of(variation, variation.in(first), first);
  }

  private static Verdicts of(FieldVariation variation, JsonObject first, JsonObject then) {
    boolean cluster = variation.leaf().kind() == CustomResourceDefinitions.CLUSTERS;
    ResourceKind kind = cluster ? ResourceKind.CLUSTER : ResourceKind.TEMPLATE;
    Map<String, ReadResult<JsonObject>> templates = new TreeMap<>();
    variation
        .scene()
        .templates()
        .forEach(
            template ->
                templates.put(
                    template.text("metadata", "name").orElseThrow(),
                    new ReadResult.Found<>(template)));
    return new Verdicts(
        SpecValidator.judge(
            new AdmissionRequest(
                AdmissionOperation.UPDATE, kind, Optional.of(first), then, templates)),
        SpecValidator.judge(
            new AdmissionRequest(
                AdmissionOperation.CREATE, kind, Optional.empty(), first, templates)));
  }

  private static JsonObject complete(CustomResourceDefinitions kind, JsonObject object) {
    return SchemaDefaults.complete(kind, object).overlaidBy(object);
  }

  List<Finding> denials() {
    return admission instanceof AdmissionResult.Denied(List<Finding> violations, var _)
        ? violations
        : List.of();
  }

  boolean refuses(String rule) {
    return denials().stream().anyMatch(one -> one.rule().equals(rule));
  }

  /**
   * Whether a warning before or after the change concerns the path. Overrides are reported at the
   * effective path.
   */
  boolean warnsOf(String written) {
    String path = written.replace("spec.overrides.", "spec.");
    return Stream.concat(before.warnings().stream(), admission.warnings().stream())
        .anyMatch(one -> path.startsWith(one.path()) || one.path().startsWith(path));
  }

  boolean tellsOtherwise() {
    return !admission.warnings().equals(before.warnings());
  }
}
