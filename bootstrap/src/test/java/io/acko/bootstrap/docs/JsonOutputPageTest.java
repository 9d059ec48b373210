package io.acko.bootstrap.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Checks that the manual documents every field of {@code -o json} in the golden files. */
class JsonOutputPageTest {
  /** Objects whose keys are data or belong to a CRD. */
  private static final Set<String> OPAQUE = Set.of("podNodes", "backups[].status");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "src/test/resources/io/acko/bootstrap/golden/validate-json.txt",
        "src/test/resources/io/acko/bootstrap/golden/plan-json.txt",
        "../adapters/cli/src/test/resources/io/acko/adapters/cli/output/golden/status-waiting.json"
      })
  void documentsEveryField(Path golden) throws IOException {
    String output = Files.readString(golden);
    JsonNode document =
        new JsonMapper()
            .readTree(output.substring(output.indexOf('{'), output.lastIndexOf('}') + 1));

    assertThat(Files.readString(Path.of("docs/guide/cli.md")))
        .contains(fields("", document).map(field -> "`" + field + "`").toList());
  }

  private static Stream<String> fields(String prefix, JsonNode object) {
    return object.properties().stream()
        .flatMap(
            field -> {
              String path = prefix + field.getKey();
              JsonNode value = field.getValue();
              Stream<String> nested =
                  value.isArray()
                      ? value.valueStream().flatMap(item -> fields(path + "[].", item))
                      : fields(path + ".", value);
              return Stream.concat(Stream.of(path), OPAQUE.contains(path) ? Stream.of() : nested);
            });
  }
}
