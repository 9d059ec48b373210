package io.acko.domain.observation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecDefaulter;
import io.acko.domain.admission.SpecValidator;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterKey;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefaultClusterNameTest {
  @Test
  void longNamesStayUniqueWithinTheServerLimit() {
    String name = "n".repeat(45);

    assertThat(
            Stream.of("a", "b")
                .map(
                    last -> DefaultClusterName.unique(new ClusterKey("s".repeat(62) + last, name))))
        .doesNotHaveDuplicates()
        .allSatisfy(one -> assertThat(one).hasSize(63).startsWith(name));
  }

  @ParameterizedTest
  @CsvSource({
    "demo.data, demo.data, true",
    "demo.data, demo, false",
    "demo, demo, true",
    "demo, demo.data, false",
    "unknown, demo, true",
    "unknown, demo.data, true",
    "unknown, other, false"
  })
  void admissionAllowsSpellingOutOnlyTheRunningName(String running, String set, boolean allowed) {
    JsonObject before =
        Doc.of(
            """
            {metadata: {name: demo, namespace: data},
             spec: {size: 2, image: "aerospike:ce-8.1.1.1", aerospikeConfig: {
               namespaces: [{name: test, storage-engine: {type: memory, data-size: 1073741824}}]}},
             status: {pods: {demo-0-0: {clusterName: %s}}}}
            """
                .formatted(running));
    JsonObject after =
        before.overlaidBy(
            Doc.of("{spec: {aerospikeConfig: {service: {cluster-name: " + set + "}}}}"));

    AdmissionResult result =
        SpecValidator.validate(
            AdmissionRequest.of(
                AdmissionOperation.UPDATE,
                ValidatedResourceKind.CLUSTER,
                Optional.of(before),
                after));

    assertThat(result instanceof AdmissionResult.Allowed).as("%s", result).isEqualTo(allowed);
  }

  /** Admission accepts either default while no node reports a name, as during hibernation. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      demo      | appliedSpec  | {}
      demo      | internal     | {demo-0-0: {clusterName: demo.data}, demo-0-1: {}}
      demo.data | appliedSpec  | {demo-0-0: {clusterName: demo}}
      """)
  void renameThatTheReconcileRejectedCanBeReverted(String rejected, String field, String pods) {
    JsonObject spec =
        Doc.of(
            """
            {size: 2, image: "aerospike:ce-8.1.1.1", aerospikeConfig: {
               namespaces: [{name: test, storage-engine: {type: memory, data-size: 1073741824}}]}}
            """);
    JsonObject reverted =
        Doc.of("{metadata: {name: demo, namespace: data}}")
            .with("spec", spec)
            .with(
                "status",
                Doc.of("{pods: " + pods + "}")
                    .with(
                        field,
                        field.equals("internal") ? JsonObject.of("acceptedSpec", spec) : spec));
    JsonObject stored =
        reverted.overlaidBy(
            Doc.of("{spec: {aerospikeConfig: {service: {cluster-name: " + rejected + "}}}}"));
    AdmissionRequest request =
        AdmissionRequest.of(
            AdmissionOperation.UPDATE,
            ValidatedResourceKind.CLUSTER,
            Optional.of(stored),
            reverted);

    assertThat(SpecDefaulter.applyDefaults(request)).isEqualTo(reverted);
    assertThat(SpecValidator.validate(request)).isInstanceOf(AdmissionResult.Allowed.class);
  }
}
