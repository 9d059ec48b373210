package io.acko.adapters.simulation.scenario.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.SchemaValidator;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FieldValuesTest {
  private final FieldValues fieldValues = new FieldValues();

  @Test
  void everyFieldHasAnAlternativeValue() {
    List<String> without =
        SpecLeafField.all().stream()
            .filter(leaf -> fieldValues.variations(leaf).isEmpty())
            .map(SpecLeafField::name)
            .toList();

    assertThat(SpecLeafField.all()).hasSizeGreaterThan(200);
    assertThat(without).as("fields without an alternative value").isEmpty();
  }

  @Test
  void fileListsOnlyExistingFields() {
    assertThat(fieldValues.unknownPaths()).isEmpty();
  }

  @Test
  void everyVariationChangesSpecAndMatchesSchema() {
    assertThat(variations().map(this::schemaViolation).filter(text -> !text.isEmpty())).isEmpty();
  }

  private Stream<FieldVariation> variations() {
    return SpecLeafField.all().stream().flatMap(leaf -> fieldValues.variations(leaf).stream());
  }

  private String schemaViolation(FieldVariation variation) {
    CustomResourceDefinitions kind = variation.leaf().kind();
    JsonObject object =
        kind == CustomResourceDefinitions.CLUSTERS
            ? variation.initialSpec().cluster()
            : variation.initialSpec().template().orElseThrow();
    JsonObject changed = variation.applyTo(object);
    if (changed.equals(object)) {
      return variation + " changes nothing";
    }
    var violations = SchemaValidator.of(kind, changed);
    return violations.isEmpty() ? "" : variation + " " + violations;
  }
}
