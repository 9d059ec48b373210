package io.acko.adapters.simulation.scenario.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.SchemaCheck;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** For every leaf there is another value, and every value is one that the API server takes. */
class FieldValuesTest {
  private final FieldValues repertoire = new FieldValues();

  @Test
  void noLeafIsWithoutAnotherValue() {
    List<String> without =
        SpecLeafField.all().stream()
            .filter(leaf -> repertoire.variations(leaf).isEmpty())
            .map(SpecLeafField::name)
            .toList();

    assertThat(SpecLeafField.all()).hasSizeGreaterThan(200);
    assertThat(without).as("leaves that nobody knows another value for").isEmpty();
  }

  @Test
  void theFileKnowsNoLeafThatIsNotThere() {
    assertThat(repertoire.strays()).isEmpty();
  }

  @Test
  void everyVariationChangesItsObjectAndFitsTheDefinition() {
    assertThat(variations().map(this::misfit).filter(text -> !text.isEmpty())).isEmpty();
  }

  private Stream<FieldVariation> variations() {
    return SpecLeafField.all().stream().flatMap(leaf -> repertoire.variations(leaf).stream());
  }

  private String misfit(FieldVariation variation) {
    CustomResourceDefinitions kind = variation.leaf().kind();
    JsonObject object =
        kind == CustomResourceDefinitions.CLUSTERS
            ? variation.scene().cluster()
            : variation.scene().template().orElseThrow();
    JsonObject changed = variation.in(object);
    if (changed.equals(object)) {
      return variation + " changes nothing";
    }
    var misfits = SchemaCheck.of(kind, changed);
    return misfits.isEmpty() ? "" : variation + " " + misfits;
  }
}
