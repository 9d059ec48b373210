package io.acko.adapters.simulation.scenario.driver;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.SchemaValidator;
import io.acko.domain.json.JsonObject;
import java.util.List;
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

  /** Returns whether the API server would store the result if there were no webhook. */
  boolean matchesSchema() {
    JsonObject object =
        isOfTemplate() ? initialSpec.template().orElseThrow() : initialSpec.cluster();
    return SchemaValidator.of(kind, edit.apply(object)).isEmpty();
  }
}
