package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.admission.rules.RuleCatalog;
import io.acko.domain.admission.rules.ValidationRule;
import io.acko.domain.failure.Severity;
import io.acko.domain.failure.ValidationFinding;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Every rule accepts its valid example and reports its invalid one with the declared path and
 * message.
 */
class EveryRuleTest {
  private static List<RuleExample> examples() {
    return RuleExamples.all();
  }

  private static List<ValidationFinding> findings(RuleExample example) {
    return switch (SpecValidator.validate(example.request())) {
      case AdmissionResult.Allowed(var warnings) -> warnings;
      case AdmissionResult.Denied(var errors, var warnings) ->
          Stream.concat(errors.stream(), warnings.stream()).toList();
    };
  }

  private static ValidationRule rule(String id) {
    return RuleCatalog.ALL.stream().filter(rule -> rule.id().equals(id)).findFirst().orElseThrow();
  }

  @ParameterizedTest
  @MethodSource("examples")
  @Tag("B040")
  @Tag("B056")
  @Tag("B059")
  @Tag("B060")
  @Tag("B061")
  @Tag("F067")
  void reportsOnlyTheInvalidExample(RuleExample example) {
    List<ValidationFinding> ofRule =
        findings(example).stream().filter(one -> one.rule().equals(example.rule())).toList();
    assertThat(ofRule.isEmpty()).as("%s", findings(example)).isEqualTo(example.valid());
  }

  @ParameterizedTest
  @MethodSource("examples")
  @Tag("full")
  void findingsMatchDeclaredPathMessageAndSeverity(RuleExample example) {
    ValidationRule rule = rule(example.rule());
    findings(example).stream()
        .filter(one -> one.rule().equals(rule.id()))
        .forEach(
            one -> {
              assertThat(one.severity()).isEqualTo(rule.severity());
              assertThat(one.path()).matches(path(rule.path()));
              assertThat(one.message()).matches(shape(rule.text().message()));
              assertThat(one.fix()).matches(shape(rule.text().fix()));
              assertThat(one.message() + one.fix()).doesNotContain("{}");
              assertThat(one.text()).doesNotContain("\n");
            });
  }

  @ParameterizedTest
  @MethodSource("examples")
  @Tag("full")
  void deniesRequestExactlyWhenThereIsAnError(RuleExample example) {
    boolean rejected = findings(example).stream().anyMatch(one -> one.severity().isError());
    assertThat(SpecValidator.validate(example.request()) instanceof AdmissionResult.Denied)
        .isEqualTo(rejected);
    if (!example.valid() && rule(example.rule()).severity() != Severity.WARNING) {
      assertThat(rejected).isTrue();
    }
  }

  @Test
  void everyRuleHasValidAndInvalidExample() {
    for (boolean fine : RuleExample.kinds()) {
      assertThat(
              examples().stream()
                  .filter(example -> example.valid() == fine)
                  .map(RuleExample::rule)
                  .distinct()
                  .sorted())
          .as(fine ? "rules with a valid example" : "rules with an invalid example")
          .isEqualTo(
              RuleCatalog.ALL.stream()
                  .map(ValidationRule::id)
                  // Admission does not know the age of a cluster: see RecordedDefaultsTest.
                  .filter(
                      id ->
                          !List.of(
                                  "pod-defaults-missing",
                                  "data-volume-missing",
                                  "exporter-registry-missing",
                                  "nsup-period-missing",
                                  "external-access-open",
                                  "network-policy-missing",
                                  "network-clients-not-listed",
                                  "lua-not-sandboxed",
                                  "admin-port-missing")
                              .contains(id))
                  .sorted()
                  .toList());
    }
  }

  @Test
  void idsAreUniqueAndInKebabCase() {
    List<String> ids = RuleCatalog.ALL.stream().map(ValidationRule::id).toList();
    assertThat(ids).doesNotHaveDuplicates().allMatch(id -> id.matches("[a-z]+(-[a-z]+)+"));
  }

  @Test
  void everyRuleHasAFix() {
    assertThat(RuleCatalog.ALL)
        .allSatisfy(
            rule -> {
              assertThat(rule.text().fix()).isNotBlank();
              assertThat(rule.text().message()).doesNotEndWith(".");
            });
  }

  /** Regression cases: each of these valid specs was once rejected. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '^',
      value = {
        "image-malformed | {image: \"123.dkr.ecr.eu-west-1.example.com/team/aerospike:ce-8.1.1.1\"}",
        "image-malformed | {image: \"localhost:5000/a_b/c--d:8.1.1.1_x-y\"}",
        "image-without-tag | {image: \"aerospike:ce-8.1.1.1@sha256:0123456789012345678901234567890123456789012345678901234567890123\"}",
        "image-too-old | {image: \"aerospike@sha256:0123456789012345678901234567890123456789012345678901234567890123\"}",
        "image-too-old | {image: \"registry.local:7000/aerospike\"}",
        "annotation-malformed | {podSpec: {metadata: {annotations: {Example.org/Note: x}}}}",
        "storage-device-without-volume | {aerospikeConfig: {namespaces: [{name: a, storage-engine: {type: device, device: /dev/sdb}}]}, podSpec: {aerospikeContainer: {securityContext: {privileged: true}}}}",
        "storage-device-without-volume | {aerospikeConfig: {namespaces: [{name: a, storage-engine: {type: device, device: /dev/sdb}}]}, storage: {volumes: [{name: d, source: {hostPath: {path: /dev}}, aerospike: {path: /dev}}]}}",
        "storage-device-without-volume | {spec: {templateRef: {name: t}, aerospikeConfig: {namespaces: [{name: a, storage-engine: {type: device, device: /dev/sdb}}]}}, template: unknown}",
        "local-classes-missing | {rackConfig: {racks: [{id: 1, storage: {deleteLocalStorageOnRestart: true}}]}}",
        "storage-files-above-volume | {aerospikeConfig: {namespaces: [{name: a, $FILE}]}, storage: {volumes: [{name: d, source: {emptyDir: {}}, aerospike: {path: /opt/aerospike/data}}]}}",
        "claim-changed | {before: {storage: {volumes: [{name: d, source: {persistentVolume: {size: 1Gi}}}]}}, spec: {storage: {volumes: [{name: d, cascadeDelete: true, source: {persistentVolume: {size: 1Gi, accessModes: [ReadWriteOnce]}}}]}}}",
        "claim-changed | {before: {rackConfig: {racks: [{id: 1}]}}, spec: {rackConfig: {racks: [{id: 1}, {id: 2, storage: {volumes: [{name: n, source: {persistentVolume: {size: 1Gi}}}]}}]}}}",
        "server-cluster-name-changed | {before: {aerospikeConfig: {service: {cluster-name: \"\"}}}, spec: {}}",
        "heartbeat-port-changed | {before: {aerospikeConfig: {network: {heartbeat: {port: 80}}}}, spec: {}}",
        "claim-changed | {before: {storage: {volumes: [{name: d, source: {persistentVolume: {size: ten}}}]}}, spec: {storage: {volumes: [{name: d, source: {persistentVolume: {size: 10Gi}}}]}}}",
        "pod-management-changed | {before: {podSpec: {podManagementPolicy: Ordered}}, spec: {podSpec: {podManagementPolicy: OrderedReady}}}",
        "max-unavailable-malformed | {maxUnavailable: 0}",
        "rack-batch-malformed | {size: 5, rackConfig: {racks: [{id: 1}, {id: 2}, {id:"
            + " 3}], rollingUpdateBatchSize: \"50%\"}}",
        "mount-sub-path-malformed | {storage: {volumes: [{name: a, source: {emptyDir: {}}, aerospike: {path: /d, subPath: ..a/b..}}]}}",
        "pod-management-changed | {before: {templateRef: {name: t}}, spec: {podSpec: {podManagementPolicy: OrderedReady}, templateRef: {name: t}}, template: unknown}",
      })
  void acceptsValidEdgeCases(String rule, String text) {
    assertThat(findings(RuleExample.of(rule.strip(), true, text)))
        .extracting(ValidationFinding::rule)
        .doesNotContain(rule.strip());
  }

  private static Pattern shape(String sentence) {
    String words =
        Stream.of(sentence.split("\\{}", -1)).map(Pattern::quote).collect(Collectors.joining(".*"));
    return Pattern.compile(words + "( \\(.*\\))?");
  }

  /** Storage and configuration rules also apply to racks, and template rules to overrides. */
  private static Pattern path(String pattern) {
    String regex =
        Stream.of(pattern.split("(?<=\\*)|(?=\\*)", -1))
            .collect(Collectors.joining())
            .replaceAll("[.\\[\\]]", "\\\\$0")
            .replace("**", "<any>")
            .replace("\\[*\\]", "\\[\\d+\\]")
            .replace("*", "[^.]*(\\[.*\\])?")
            .replace("<any>", ".*")
            .replace(".destination", ".(destination|source|bootstrap\\.restoreFrom)")
            .replace(".job", ".(bootstrap\\.)?job")
            .replace("\\.[^.]*(\\[.*\\])?", "(\\.[^.]*)?(\\[.*\\])?");
    return Pattern.compile(
        regex.replaceFirst(
                "^spec", "spec(\\\\.overrides|\\\\.rackConfig\\\\.racks\\\\[\\\\d+\\\\])?")
            + "(\\[\\d+\\])?");
  }
}
