package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnusedStorageAdmissionTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | {phase: InProgress, pods: {demo-0-0: {rack: 0}}}
          true  | {phase: InProgress, appliedSpec: {size: 1, rackConfig: {racks: [{id: 7}]}}}
          false | {}
          false | {phase: InProgress, appliedSpec: {size: 3}}
          false | {phase: InProgress, pods: {demo-0-0: {rack: 0, podIP: "10.0.0.1"}}}
          true  | {phase: BackoffActive, pods: {demo-0-0: {podIP: "10.0.0.1"}}, problems: [{reason: PermanentError}]}
          """)
  void admitsAnotherStorageClassOnlyIfTheRackHasNeverRun(boolean admitted, String status) {
    String update =
        "{before: {storage: {volumes: [{name: d, source: {persistentVolume: {size: 1Gi, storageClass: typo}}}]}}, spec: {storage: {volumes: [{name: d, source: {persistentVolume: {size: 1Gi}}}]}}, status: %s}"
            .formatted(status);
    AdmissionResult result = SpecValidator.validate(RuleExample.of("", admitted, update).request());
    assertThat(result instanceof AdmissionResult.Allowed).isEqualTo(admitted);
  }
}
