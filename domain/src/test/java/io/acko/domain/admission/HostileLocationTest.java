package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.HostileText;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The location of a backup becomes the arguments and variables of rclone. */
class HostileLocationTest {
  @ParameterizedTest
  @CsvSource({"bucket,backups", "prefix,a/", "region,eu", "endpoint,https://s3.example/"})
  void acceptsOnlyCharactersWithoutMeaningToRclone(String field, String start) {
    List<String> accepted =
        HostileText.ALL.stream().filter(text -> isAccepted(field, start + text)).toList();

    assertThat(accepted).contains("a").allMatch(text -> text.matches("[\\w./-]*"));
  }

  private static boolean isAccepted(String field, String value) {
    JsonObject s3 = JsonObject.of("bucket", "backups").with(field, JsonValue.of(value));
    JsonObject spec =
        JsonObject.of("clusterName", "demo").with("destination", JsonObject.of("s3", s3));
    AdmissionRequest request =
        new AdmissionRequest(
            AdmissionOperation.CREATE,
            ValidatedResourceKind.BACKUP,
            Optional.empty(),
            Doc.of("{metadata: {name: nightly, namespace: data}}").with("spec", spec),
            Map.of(),
            Optional.empty());
    return SpecValidator.validate(request) instanceof AdmissionResult.Allowed;
  }
}
