package io.acko.domain.aerospike.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.aerospike.config.TestConfig;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nearly valid names, which would stop the server or bypass a rule. */
class MisspelledNamesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        // Keys of the parameter table are not valid names.
        "{service/proto-fd-max: 20000} | service/proto-fd-max | remove it",
        "{network/heartbeat: {interval: 200}} | network/heartbeat | remove it",
        "{network: {heartbeat/interval: 200}} | network.heartbeat/interval | remove it",
        // A field of the cluster spec that is indented too far.
        "{podSpec: {}} | podSpec | remove it, or move it out of aerospikeConfig if it is a field of the cluster spec",
        // These would render a second block, with duplicate seeds or node ids, and bypass the
        // rules.
        "{network: {heartbeat x: {interval: 200}}} | network.heartbeat x | did you mean heartbeat?",
        "{service x: {proto-fd-max: 20000}} | service x | did you mean service?",
        "{logging x: [{name: console}]} | logging x | did you mean logging?",
        "{\" service\": {proto-fd-max: 20000}} |  service | did you mean service?",
        "{service: {\"proto-fd-max \": 20000}} | service.proto-fd-max  | did you mean proto-fd-max?",
        "{\"namespace  b\": {}} | namespace  b | did you mean namespace b?",
      })
  void rejectsNearlyValidNames(String change, String path, String fix) {
    JsonObject config = TestConfig.BASE.overlaidBy(Doc.of(change));
    assertThat(ConfigValidations.errors(config))
        .singleElement()
        .satisfies(found -> assertThat(found.path().strip()).isEqualTo(path.strip()))
        .satisfies(found -> assertThat(found.message()).contains("unknown config parameter name"))
        .satisfies(found -> assertThat(found.fix()).isEqualTo(fix));
    assertThat(ConfigValidations.of(config).conf())
        .isEqualTo(ConfigValidations.of(TestConfig.BASE).conf());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "{storage-engine-memory: {data-size: 1G}} | storage-engine-memory | did you mean storage-engine?",
        "{storage-engine-device: {file: /a}} | storage-engine-device | did you mean storage-engine?",
        "{storage-engine memory: {data-size: 1G}} | storage-engine memory | did you mean storage-engine?",
        "{set/default-ttl: 0} | set/default-ttl | remove it",
      })
  void rejectsSecondStorageEngineKey(String change, String path, String fix) {
    List<ValidationFinding> found = ConfigValidations.errors(namespace(change));
    assertThat(found)
        .singleElement()
        .satisfies(one -> assertThat(one.path()).isEqualTo("namespaces[0]." + path))
        .satisfies(one -> assertThat(one.fix()).isEqualTo(fix));
  }

  /** ACKO allows this, because it renders keys verbatim. */
  @Test
  void acceptsEngineTypeInTheKey() {
    JsonObject config =
        TestConfig.BASE.with(
            "namespaces",
            JsonArray.of(
                Doc.of("{name: a, storage-engine memory: {file: /d/a, filesize: 1G}}"),
                Doc.of("{name: b, storage-engine device: {device: /dev/b}}")));
    ConfigValidationResult review = ConfigValidations.of(config);
    assertThat(ValidationFinding.errors(review.findings())).isEmpty();
    assertThat(review.conf().text())
        .contains("\tstorage-engine memory {\n\t\tfile /d/a\n\t\tfilesize 1G\n\t}\n")
        .contains("\tstorage-engine device {\n\t\tdevice /dev/b\n\t}\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "{heartbeat: {interval: 200}} | move it to network",
        "{storage-engine: memory} | move it to namespaces[*]",
        "{sets: [{name: a}]} | move it to namespaces[*]",
        "{service: {namespaces: []}} | move it to the top level of aerospikeConfig",
        "{service: {PROTO-FD-MAX: 20000}} | did you mean proto-fd-max?",
        "{Service: {}} | did you mean service?",
      })
  void suggestsOtherSectionOrLowercaseName(String change, String fix) {
    assertThat(ConfigValidations.errors(TestConfig.BASE.overlaidBy(Doc.of(change))))
        .singleElement()
        .satisfies(found -> assertThat(found.fix()).isEqualTo(fix));
  }

  @Test
  void doesNotSuggestParameterOfNewerVersion() {
    JsonObject config = TestConfig.BASE.overlaidBy(Doc.of("{service: {cgroup-mem-trackin: true}}"));
    assertThat(fixes(config, "8.1.2.0")).containsExactly("did you mean cgroup-mem-tracking?");
    assertThat(fixes(config, "8.1.1.1")).containsExactly("remove it");
  }

  private static List<String> fixes(JsonObject config, String version) {
    return ValidationFinding.errors(
            ConfigValidations.of(config, 3, ServerVersion.parse(version).orElseThrow()).findings())
        .stream()
        .map(ValidationFinding::fix)
        .toList();
  }

  @Test
  void messagesContainNoControlCharacters() {
    for (String odd : List.of("a\u2028b", "a\u0085b", "a\u202eb", "a\u001bb", "a\ud800b")) {
      JsonObject value = JsonObject.build().put("cluster-name", odd).put(odd, "x").build();
      assertThat(ConfigValidations.errors(TestConfig.BASE.with("service", value)))
          .isNotEmpty()
          .allMatch(found -> (found.message() + found.fix()).matches("[\\P{C}&&[^\u2028]]*"));
    }
  }

  private static JsonObject namespace(String change) {
    JsonObject namespace = TestConfig.BASE.list("namespaces").maps().getFirst();
    return TestConfig.BASE.with("namespaces", JsonArray.of(namespace.overlaidBy(Doc.of(change))));
  }
}
