package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Inputs that the fuzzers produce only now and then. */
class UnusualSpecsTest {

  @Test
  void missingSizeMayBeSetInTheTemplate() {
    JsonObject spec =
        Clusters.specDocument(3).without("size").overlaidBy(Doc.of("{templateRef: {name: t}}"));

    assertThat(errors(spec)).singleElement().asString().contains("here or in the template");
  }

  @Test
  void singleNodeMayAskForRefillIfItHasNoStorageToEmpty() {
    JsonObject refill = Doc.of("{lifecycle: {onPlannedRestart: Refill}}");

    assertThat(errors(TestCluster.spec(1).document().overlaidBy(refill))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "a#b"})
  void rejectsParameterNameThatCannotBeWritten(String name) {
    JsonObject config = JsonObject.of("service", JsonObject.of(name, "1"));

    assertThat(errors(withConfig(config)))
        .singleElement()
        .asString()
        .contains("aerospikeConfig.service");
  }

  @ParameterizedTest
  @ValueSource(strings = {"[any]", "{a: b}"})
  void rejectsListItemThatIsNotAScalar(String item) {
    JsonObject config = Doc.of("{network: {service: {address: [any, null, " + item + "]}}}");

    assertThat(errors(withConfig(config))).anyMatch(error -> error.contains("address[2]"));
  }

  private static JsonObject withConfig(JsonObject config) {
    return Clusters.specDocument(3).overlaidBy(JsonObject.of("aerospikeConfig", config));
  }

  private static List<String> errors(JsonObject spec) {
    AdmissionRequest request =
        new AdmissionRequest(
            AdmissionOperation.CREATE,
            ValidatedResourceKind.CLUSTER,
            Optional.empty(),
            Doc.of("{metadata: {name: demo, namespace: data}}").with("spec", spec),
            Map.of("t", new ReadResult.Found<>(Doc.of("{spec: {}}"))),
            Optional.empty());
    return SpecValidator.validate(request) instanceof AdmissionResult.Denied denied
        ? denied.findings().stream().map(ValidationFinding::text).toList()
        : List.of();
  }
}
