package io.acko.domain.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("B198")
class AdoptableObjectsTest {
  private static final ObjectNames NAMES = new ObjectNames(new ClusterKey("data", "demo"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          STATEFUL_SET    | {name: demo-7}                                                   | true
          SERVICE         | {name: demo-1-0-pod}                                             | true
          SERVICE_MONITOR | {name: demo-monitor}                                             | true
          CONFIG_MAP      | {name: demo-0-config, ownerReferences: [{uid: x}]}               | true
          CONFIG_MAP      | {name: demo-0-config, ownerReferences: [{controller: true}]}     | false
          SERVICE         | {name: demo-clients}                                             | false
          SERVICE         | {name: demo, deletionTimestamp: now}                             | false
          SERVICE         | {name: demo, labels: {app.kubernetes.io/managed-by: Helm}}       | false
          STATEFUL_SET    | {name: demo-1, labels: {app.kubernetes.io/instance: other}}      | false
          """)
  void needsTheLabelsAndTheNameAndNoController(ObjectKind kind, String metadata, boolean expected) {
    JsonObject labels = JsonObject.of("labels", JsonObject.ofTexts(NAMES.labels()));

    assertThat(
            NAMES.isAdoptable(kind, JsonObject.of("metadata", labels.overlaidBy(Doc.of(metadata)))))
        .isEqualTo(expected);
  }
}
