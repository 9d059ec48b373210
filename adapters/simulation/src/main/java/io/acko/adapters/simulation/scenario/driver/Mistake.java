package io.acko.adapters.simulation.scenario.driver;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.SchemaValidator;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecValidator;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * An edit that the user did not mean to make.
 *
 * @param change the fields and their new values, as text
 * @param kind whether the cluster or its template is edited
 */
public record Mistake(
    InitialSpec initialSpec,
    String change,
    CustomResourceDefinitions kind,
    UnaryOperator<JsonObject> edit) {

  static Mistake of(InitialSpec spec, CustomResourceDefinitions kind, List<FieldEdit> edits) {
    return new Mistake(
        spec, FieldEdit.describe(edits), kind, object -> FieldEdit.applyAll(edits, object));
  }

  /** Returns the text that identifies this mistake in a script. */
  public String name() {
    return initialSpec.name() + (isOfTemplate() ? " template: " : ": ") + change;
  }

  public boolean isOfTemplate() {
    return kind == CustomResourceDefinitions.TEMPLATES;
  }

  /** Returns whether the edit changes the object, and the CRD schema allows the result. */
  boolean isStorable() {
    JsonObject edited = edit.apply(original());
    return !edited.equals(original()) && SchemaValidator.of(kind, edited).isEmpty();
  }

  /** Returns whether the validation rules allow a new object with this mistake. */
  boolean passesValidation() {
    AdmissionRequest request =
        AdmissionRequest.of(
            AdmissionOperation.CREATE,
            isOfTemplate() ? ValidatedResourceKind.TEMPLATE : ValidatedResourceKind.CLUSTER,
            Optional.empty(),
            edit.apply(original()));
    return SpecValidator.validate(request) instanceof AdmissionResult.Allowed;
  }

  private JsonObject original() {
    return isOfTemplate() ? initialSpec.template().orElseThrow() : initialSpec.cluster();
  }
}
