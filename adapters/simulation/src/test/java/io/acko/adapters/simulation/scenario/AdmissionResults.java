package io.acko.adapters.simulation.scenario;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.SchemaDefaults;
import io.acko.adapters.simulation.scenario.driver.FieldVariation;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecValidator;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.ValidationFinding;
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
record AdmissionResults(AdmissionResult admission, AdmissionResult before) {

  static AdmissionResults of(FieldVariation variation) {
    boolean cluster = variation.leaf().kind() == CustomResourceDefinitions.CLUSTERS;
    JsonObject first =
        complete(
            variation.leaf().kind(),
            cluster
                ? variation.initialSpec().cluster()
                : variation.initialSpec().template().orElseThrow());
    return of(variation, first, complete(variation.leaf().kind(), variation.applyTo(first)));
  }

  /** Validates the revert of a change. */
  static AdmissionResults ofRevert(FieldVariation variation) {
    JsonObject first =
        complete(CustomResourceDefinitions.CLUSTERS, variation.initialSpec().cluster());
    return of(variation, variation.applyTo(first), first);
  }

  private static AdmissionResults of(FieldVariation variation, JsonObject first, JsonObject then) {
    boolean cluster = variation.leaf().kind() == CustomResourceDefinitions.CLUSTERS;
    ValidatedResourceKind kind =
        cluster ? ValidatedResourceKind.CLUSTER : ValidatedResourceKind.TEMPLATE;
    Map<String, ReadResult<JsonObject>> templates = new TreeMap<>();
    variation
        .initialSpec()
        .templates()
        .forEach(
            template ->
                templates.put(
                    template.text("metadata", "name").orElseThrow(),
                    new ReadResult.Found<>(template)));
    return new AdmissionResults(
        SpecValidator.validate(
            new AdmissionRequest(
                AdmissionOperation.UPDATE,
                kind,
                Optional.of(first),
                then,
                templates,
                Optional.empty())),
        SpecValidator.validate(
            new AdmissionRequest(
                AdmissionOperation.CREATE,
                kind,
                Optional.empty(),
                first,
                templates,
                Optional.empty())));
  }

  private static JsonObject complete(CustomResourceDefinitions kind, JsonObject object) {
    return SchemaDefaults.apply(kind, object).overlaidBy(object);
  }

  List<ValidationFinding> denials() {
    return admission instanceof AdmissionResult.Denied(List<ValidationFinding> violations, var _)
        ? violations
        : List.of();
  }

  boolean warns(String rule) {
    return admission.warnings().stream().anyMatch(one -> one.rule().equals(rule));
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

  boolean changesWarnings() {
    return !admission.warnings().equals(before.warnings());
  }
}
