package io.acko.domain.aerospike.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.aerospike.config.Placed;
import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.failure.Finding;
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
    assertThat(Reviews.violations(namespaces("a", "b"))).isEmpty();
    assertThat(Reviews.violations(namespaces("a", "b", "c")))
        .extracting(Finding::message)
        .containsExactly("has 3 namespaces, but Community Edition allows only 2");
    assertThat(Reviews.violations(namespaces("a", "a")))
        .extracting(Finding::message)
        .containsExactly("{a} duplicate namespace");
  }

  private static JsonObject namespaces(String... names) {
    String all =
        List.of(names).stream()
            .map(name -> "{name: " + name + ", storage-engine: {type: memory, data-size: 1G}}")
            .reduce((a, b) -> a + ", " + b)
            .orElseThrow();
    return Placed.BASE.overlaidBy(Doc.of("{namespaces: [" + all + "]}"));
  }

  @Test
  @Tag("B055")
  void rejectsFileSharedByTwoNamespaces() {
    String engine = "storage-engine: {type: device, file: /d/a, filesize: 1G}";
    JsonObject config =
        Placed.BASE.overlaidBy(
            Doc.of("{namespaces: [{name: a, %s}, {name: b, %s}]}".formatted(engine, engine)));
    assertThat(Reviews.violations(config))
        .extracting(Finding::path)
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
    List<Finding> found =
        Reviews.violations(Placed.BASE.overlaidBy(Doc.of("{namespaces: [" + all + "]}")));
    assertThat(found.isEmpty()).as("%s", found).isEqualTo(fits);
  }

  @Test
  void severalFilesCountTowardsTheLimit() {
    String engine = "storage-engine: {type: device, file: [/d/a, /d/b], filesize: 1281G}";
    JsonObject config = Placed.BASE.overlaidBy(Doc.of("{namespaces: [{name: a, " + engine + "}]}"));
    assertThat(Reviews.violations(config))
        .singleElement()
        .satisfies(
            found -> assertThat(found.message()).contains("Community Edition limit exceeded"));
  }

  @Test
  void skipsSizeChecksWhenSizeIsUnknown() {
    JsonObject config = Placed.BASE.overlaidBy(Doc.of("{service: {min-cluster-size: 4}}"));
    assertThat(Finding.errors(Reviews.of(config, 0, ServerVersion.NEWEST).findings())).isEmpty();
  }

  @Test
  void rejectsParameterOfNewerServerVersion() {
    JsonObject config = Placed.BASE.overlaidBy(Doc.of("{service: {cgroup-mem-tracking: true}}"));
    ServerVersion older = ServerVersion.ofImage("aerospike:ce-8.1.1.1");
    assertThat(Finding.errors(Reviews.of(config, 3, older).findings()))
        .singleElement()
        .satisfies(
            found -> {
              assertThat(found.message()).contains("not supported by Aerospike 8.1.1");
              assertThat(found.fix()).contains("8.1.2");
            });
    assertThat(Reviews.violations(config)).isEmpty();
  }

  @Test
  void rejectsLineAboveServerLimit() {
    String path = "/" + "d".repeat(999);
    JsonObject fits = Placed.BASE.overlaidBy(Doc.of("{service: {work-directory: " + path + "}}"));
    assertThat(Reviews.violations(fits)).isEmpty();
    JsonObject shadowed =
        Doc.of(
            "{namespaces: [{name: a, storage-engine: {type: device, device: /a%s /b%s}}]}"
                .formatted("x".repeat(600), "y".repeat(600)));
    assertThat(Reviews.violations(Placed.BASE.overlaidBy(shadowed)))
        .anyMatch(found -> found.message().contains("the limit is 1023"));
  }

  @ParameterizedTest
  @CsvSource({"'x\\n}\\nnetwork {'", "'x # y'", "'x {'", "'}'", "'a\\tb'"})
  @Tag("B168")
  void rejectsAndOmitsInjectedLines(String hostile) {
    JsonObject value = Doc.of("{service: {cluster-name: \"" + hostile + "\"}}");
    ConfigValidationResult review = Reviews.of(Placed.BASE.overlaidBy(value));
    assertThat(Finding.errors(review.findings()))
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
    assertThat(Reviews.violations(Placed.BASE.overlaidBy(name)))
        .singleElement()
        .satisfies(found -> assertThat(found.message()).contains("aerospike.conf does not allow"));
  }
}
