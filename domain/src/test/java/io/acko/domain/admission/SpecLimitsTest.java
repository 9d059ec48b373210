package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.NodeInfoQuery;
import io.acko.domain.spec.ClusterSpec;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SpecLimitsTest {
  static Stream<JsonValue> excessive() {
    JsonValue full = JsonArray.of(Collections.nCopies(1000, JsonObject.EMPTY));
    return Stream.of(
        Stream.<JsonValue>iterate(JsonObject.EMPTY, inner -> JsonObject.of("a", inner))
            .skip(40)
            .findFirst()
            .orElseThrow(),
        JsonValue.of("/.".repeat(3000)),
        JsonObject.of("k".repeat(5000), "v"),
        JsonArray.of(Collections.nCopies(2000, JsonObject.EMPTY)),
        JsonArray.of(Collections.nCopies(20, full)));
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("excessive")
  void isDeniedEvenDuringDeletionAndFailsTheReconcile(JsonValue value) {
    JsonObject valid = Clusters.specDocument(3);
    JsonObject spec = valid.with("monitoring", JsonObject.of("x", value));
    JsonObject stored =
        Doc.of("{metadata: {name: demo, deletionTimestamp: now}}").with("spec", valid);

    assertThat(
            SpecValidator.validate(
                    AdmissionRequest.of(
                        AdmissionOperation.UPDATE,
                        ValidatedResourceKind.CLUSTER,
                        Optional.of(stored),
                        stored.with("spec", spec)))
                .toString())
        .contains("Denied", "resource-too-large", "spec.monitoring");
    assertThat(SpecLimits.bounded(spec).without(SpecLimits.UNREADABLE)).isEqualTo(valid);
    assertThat(
            ValidatedSpec.of(Clusters.resource(ClusterSpec.read(SpecLimits.bounded(spec))))
                .errors(true))
        .extracting(ValidationFinding::rule)
        .containsExactly("resource-too-large");
  }

  @Test
  void scriptOfASidecarMayBeLong() {
    assertThat(
            SpecLimits.violation(
                JsonObject.of("command", JsonArray.ofTexts(List.of("x".repeat(50_000))))))
        .isEmpty();
  }

  @Test
  void nodeWithTooManyNamespacesIsUnknown() {
    NodeInfoQuery query = new NodeInfoQuery(1);

    assertThat(query.of(_ -> "a;".repeat(600_000)).namespaces().unknownReason().orElseThrow())
        .contains("too large");
  }
}
