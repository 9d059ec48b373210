package io.acko.domain.aerospike.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.aerospike.config.TestConfig;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Community Edition limits and the line syntax of {@code aerospike.conf}. */
class CommunityLimitsTest {
  @Test
  void rejectsThirdOrDuplicateNamespace() {
    assertThat(ConfigValidations.errors(namespaces("a", "b"))).isEmpty();
    assertThat(ConfigValidations.errors(namespaces("a", "b", "c")))
        .extracting(ValidationFinding::message)
        .containsExactly("has 3 namespaces, but Community Edition allows only 2");
    assertThat(ConfigValidations.errors(namespaces("a", "a")))
        .extracting(ValidationFinding::message)
        .containsExactly("duplicate namespace 'a'");
  }

  private static JsonObject namespaces(String... names) {
    String all =
        List.of(names).stream()
            .map(name -> "{name: " + name + ", storage-engine: {type: memory, data-size: 1G}}")
            .reduce((a, b) -> a + ", " + b)
            .orElseThrow();
    return TestConfig.BASE.overlaidBy(Doc.of("{namespaces: [" + all + "]}"));
  }

  @Test
  @Tag("B055")
  void rejectsFileSharedByTwoNamespaces() {
    String engine = "storage-engine: {type: device, file: /d/a, filesize: 1G}";
    JsonObject config =
        TestConfig.BASE.overlaidBy(
            Doc.of("{namespaces: [{name: a, %s}, {name: b, %s}]}".formatted(engine, engine)));
    assertThat(ConfigValidations.errors(config))
        .extracting(ValidationFinding::path)
        .containsExactly("namespaces[1].storage-engine.file");
  }

  @ParameterizedTest
  @CsvSource({
    "2,1,2560G,true",
    "2,1,2561G,false",
    "1,1,1280G,true",
    "1,1,1281G,false",
    "2,2,1280G,true",
    "2,2,1281G,false",
    "3,1,3840G,true",
    "3,1,3841G,false"
  })
  void limitsUniqueDataTo640GibPerNode(int factor, int namespaces, String size, boolean fits) {
    String engine = "storage-engine: {type: memory, data-size: " + size + "}";
    String one = "{name: n%d, replication-factor: " + factor + ", " + engine + "}";
    String all = one.formatted(0) + (namespaces == 2 ? ", " + one.formatted(1) : "");
    List<ValidationFinding> found =
        ConfigValidations.errors(TestConfig.BASE.overlaidBy(Doc.of("{namespaces: [" + all + "]}")));
    assertThat(found.isEmpty()).as("%s", found).isEqualTo(fits);
  }

  @Test
  void severalFilesCountTowardsTheLimit() {
    String engine = "storage-engine: {type: device, file: [/d/a, /d/b], filesize: 1281G}";
    JsonObject config =
        TestConfig.BASE.overlaidBy(Doc.of("{namespaces: [{name: a, " + engine + "}]}"));
    assertThat(ConfigValidations.errors(config))
        .singleElement()
        .satisfies(
            found -> assertThat(found.message()).contains("Community Edition limit exceeded"));
  }

  @Test
  void skipsSizeChecksWhenSizeIsUnknown() {
    JsonObject config = TestConfig.BASE.overlaidBy(Doc.of("{service: {min-cluster-size: 4}}"));
    assertThat(
            ValidationFinding.errors(
                ConfigValidations.of(config, 0, ServerVersion.NEWEST).findings()))
        .isEmpty();
  }

  @Test
  void rejectsParameterOfNewerServerVersion() {
    JsonObject config =
        TestConfig.BASE.overlaidBy(Doc.of("{service: {cgroup-mem-tracking: true}}"));
    ServerVersion older = ServerVersion.ofImage("aerospike:ce-8.1.1.1");
    assertThat(ValidationFinding.errors(ConfigValidations.of(config, 3, older).findings()))
        .singleElement()
        .satisfies(
            found -> {
              assertThat(found.message()).contains("not supported by Aerospike 8.1.1");
              assertThat(found.fix()).contains("8.1.2");
            });
    assertThat(ConfigValidations.errors(config)).isEmpty();
  }

  @Test
  void rejectsLineAboveServerLimit() {
    String path = "/" + "d".repeat(999);
    JsonObject fits =
        TestConfig.BASE.overlaidBy(Doc.of("{service: {work-directory: " + path + "}}"));
    assertThat(ConfigValidations.errors(fits)).isEmpty();
    JsonObject shadowed =
        Doc.of(
            "{namespaces: [{name: a, storage-engine: {type: device, device: /a%s /b%s}}]}"
                .formatted("x".repeat(600), "y".repeat(600)));
    assertThat(ConfigValidations.errors(TestConfig.BASE.overlaidBy(shadowed)))
        .anyMatch(found -> found.message().contains("the limit is 1023"));
  }

  @ParameterizedTest
  @CsvSource({"'x\\n}\\nnetwork {'", "'x # y'", "'x {'", "'}'", "'a\\tb'"})
  @Tag("B168")
  void rejectsAndOmitsInjectedLines(String hostile) {
    JsonObject value = Doc.of("{service: {cluster-name: \"" + hostile + "\"}}");
    ConfigValidationResult review = ConfigValidations.of(TestConfig.BASE.overlaidBy(value));
    assertThat(ValidationFinding.errors(review.findings()))
        .first()
        .satisfies(
            found -> {
              assertThat(found.path()).isEqualTo("service.cluster-name");
              assertThat(found.message())
                  .contains("aerospike.conf does not allow")
                  .doesNotContain("\n");
            });
    assertThat(review.conf().text()).doesNotContain("cluster-name");
    JsonObject name = Doc.of("{service: {\"" + hostile + "\": 1}}");
    assertThat(ConfigValidations.errors(TestConfig.BASE.overlaidBy(name)))
        .singleElement()
        .satisfies(found -> assertThat(found.message()).contains("aerospike.conf does not allow"));
  }
}
