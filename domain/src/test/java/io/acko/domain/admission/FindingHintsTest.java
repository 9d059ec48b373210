package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.failure.ValidationFinding;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One mistake causes one error, with a fix that fits what the user wrote. */
class FindingHintsTest {
  private static AdmissionResult validate(String spec) {
    return SpecValidator.validate(RuleExample.of("", true, spec).request());
  }

  private static List<ValidationFinding> errors(String spec) {
    return validate(spec) instanceof AdmissionResult.Denied denied ? denied.findings() : List.of();
  }

  private static String namespace(String settings) {
    return "{aerospikeConfig: {namespaces: [{name: a, " + settings + "}]}}";
  }

  @Tag("B195")
  @ParameterizedTest
  @ValueSource(
      strings = {"scaleDownBatchSize: 25%", "rollingUpdateBatchSize: 1%", "maxIgnorablePods: 10%"})
  void admitsPercentageBelowOnePod(String field) {
    assertThat(validate("{size: 6, rackConfig: {racks: [{id: 1}], " + field + "}}"))
        .isEqualTo(new AdmissionResult.Allowed(List.of()));
  }

  @Tag("B197")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{maxUnavailable: \"1\"}",
        "{rackConfig: {racks: [{id: 1}], scaleDownBatchSize: \"1\"}}",
        "{rackConfig: {racks: [{id: 1}], rollingUpdateBatchSize: \"2\"}}",
        "{rackConfig: {racks: [{id: 1}], maxIgnorablePods: \"0\"}}"
      })
  void suggestsRemovingQuotesFromNumber(String spec) {
    assertThat(errors(spec))
        .extracting(ValidationFinding::fix)
        .containsExactly("remove the quotes");
  }

  @Tag("B197")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{aerospikeConfig: {namespaces: [{name: a, storage-engine: {type: device, file: /d/a, filesize: 1G, data-in-memory: true, read-page-cache: true}}]}, storage: {volumes: [{name: d, source: {emptyDir: {}}, aerospike: {path: /d}}]}}",
        "{aerospikeConfig: {namespaces: [{name: a, storage-engine: {type: device, file: /d/a, filesize: 1G, data-size: 1G}}]}, storage: {volumes: [{name: d, source: {emptyDir: {}}, aerospike: {path: /d}}]}}",
        "{aerospikeConfig: {logging: [{name: console, tag: db}]}}"
      })
  void suggestsRemovingParameterOfAnotherType(String spec) {
    assertThat(errors(spec))
        .singleElement()
        .extracting(ValidationFinding::fix)
        .asString()
        .startsWith("remove it: it does not apply to type");
  }

  @Tag("B197")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      storage-engine: {type: device, fille: [/d/a], filesize: 1G} | did you mean file?
      storage-engine: {type: memory, fille: [/d/a], filesize: 1G} | did you mean file?
      storage-engine: {type: memory, data-siz: 1G}                | did you mean data-size?
      storage-engin: {type: memory, data-size: 1G}                | did you mean storage-engine?
      storage-engine: {type: disk}                                | use memory or device
      $MEM, default-ttl: 1d, nsup-periode: 120                    | did you mean nsup-period?
      """)
  void oneMistakeCausesOneFinding(String settings, String fix) {
    String spec = namespace(settings);

    assertThat(errors(spec)).extracting(ValidationFinding::fix).containsExactly(fix);
    assertThat(validate(spec).warnings()).isEmpty();
  }
}
