package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Validation for each server version, for newer servers and for downgrades. */
class ServerVersionValidationTest {
  private static final ObjectNames NAMES = new ObjectNames(new ClusterKey("data", "demo"));
  private static final String NEWER = "ce-9.0.0.0";

  private static AdmissionRequest request(String tag, String config) {
    String spec = "{image: \"aerospike:" + tag + "\", aerospikeConfig: {" + config + "}}";
    return RuleExample.of("", true, spec).request();
  }

  private static ClusterSpec spec(String config) {
    return ClusterSpec.read(request(NEWER, config).after().map("spec"));
  }

  private static List<String> errors(AdmissionRequest request) {
    return SpecValidator.validate(request) instanceof AdmissionResult.Denied denied
        ? denied.findings().stream().map(ValidationFinding::rule).toList()
        : List.of();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ce-8.1.2.0 | service: {error-details-max-verbosity: codes} | config-unknown-name
      ce-8.2.0.2 | service: {error-details-max-verbosity: codes} |
      ce-8.2.0.2 | mod-lua: {allow-unsafe-lua: true}             |
      ce-8.2.0.2 | service: {order-by-jobs-limit: 4}             | config-not-yet-known
      ce-8.2.1.0 | service: {order-by-jobs-limit: 4}             |
      ce-8.2.0.2 | service: {smd-compression-mode: zstd}         | config-enterprise-parameter
      ce-8.2.1.0 | service: {new-threads: 4}                     | config-unknown-name
      ce-8.2.2.0 | service: {new-threads: 4}                     |
      8.2        | service: {new-threads: 4}                     |
      ce-8.1     | service: {new-threads: 4}                     |
      8.1.2      | service: {new-threads: 4}                     |
      8.1.1      | service: {new-threads: 4}                     | config-unknown-name
      ce-8.1.2.5_1 | service: {new-threads: 4}                     | config-unknown-name
      ce-8.1.2.6_1 | service: {new-threads: 4}                     |
      ce-8.0.0.20 | service: {new-threads: 4}                     | config-unknown-name
      ce-8.0.0.21 | service: {new-threads: 4}                     |
      ce-8.1.2.5 | network: {service: {addresses: [any]}}        | config-unknown-name
      ce-8.2.0.0 | logging: [{name: console, context: usage info}] | config-value-invalid
      ce-8.2.1.0 | logging: [{name: console, context: usage info}] |
      ce-8.2.0.0 | service: {new-threads: 4}                     | config-unknown-name
      ce-8.2.0.2 | service: {new-threads: 4}                     |
      ce-8.0.0.16 | mod-lua: {allow-unsafe-lua: false}            | config-not-yet-known
      ce-8.0.0.17 | mod-lua: {allow-unsafe-lua: false}            |
      ce-8.1.2.1 | mod-lua: {allow-unsafe-lua: false}            | config-not-yet-known
      ce-8.1.2.2 | mod-lua: {allow-unsafe-lua: false}            |
      3f9c2ab    | mod-lua: {allow-unsafe-lua: false}            |
      ce-8.1.2.6 | service: {info-threads: 512}                  | config-value-invalid
      ce-8.1.2.6 | service: {transaction-queues: 4}              | config-obsolete-name
      ce-8.1.2.6 | xdr: {}                                       | config-enterprise-section
      ce-8.1.2.6 | tls: {}                                       | config-unknown-name
      ce-8.1.2.6 | network: {service: {acess-address: a}}        | config-unknown-name
      ce-8.1.2.6 | network: {service: {public-address: a}}       | config-unknown-name
      ce-8.1.2.6 | network: {service: {host: MY_POD_NAME}}       | config-unknown-name
      3f9c2ab    | service: {new-threads: 4}                     | config-unknown-name
      v1.4.2     | service: {info-threads: 4}                    |
      ce-9.0.0.0 | xdr: {}                                       | config-enterprise-section
      ce-9.0.0.0 | service: {transaction-queues: 4}              | config-obsolete-name
      ce-9.0.0.0 | network: {service: {port: none}}              | config-value-invalid
      ce-9.0.0.0 | service: {min-cluster-size: two}              | config-value-invalid
      ce-9.0.0.0 | service: {new-threads: "4 } xdr {"}           | config-value-breaks-line
      ce-9.0.0.0 | service: {new-threads: ""}                    | config-value-invalid
      ce-9.0.0.0 | podSpec: {}                                   | config-unknown-name
      """)
  void validatesForTheVersionInTheTag(String tag, String config, String error) {
    assertThat(errors(request(tag, config))).isEqualTo(error == null ? List.of() : List.of(error));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      service: {new-threads: 4}                | new-threads 4
      service: {new-peer: [a 1, b 2]}          | new-peer a 1 new-peer b 2
      service: {info-threads: 512}             | info-threads 512
      vectors: {size: 4, index a: {kind: ivf}} | vectors { index a { kind ivf } size 4 }
      """)
  void newerServerGetsUnknownSettingsThroughARestart(String config, String rendered) {
    AdmissionResult result = SpecValidator.validate(request(NEWER, config));
    ClusterSpec spec = spec(config);
    ServerConfig changed = ServerConfig.of(spec, Rack.IMPLICIT);

    assertThat(result).isInstanceOf(AdmissionResult.Allowed.class);
    assertThat(result.warnings())
        .extracting(ValidationFinding::rule)
        .contains("image-newer-than-known", "config-left-to-server");
    assertThat(changed.render(NAMES, spec, List.of())).containsIgnoringWhitespaces(rendered);
    assertThat(ServerConfig.of(spec(""), Rack.IMPLICIT).changeTo(changed, NAMES, spec).impact())
        .isEqualTo(ChangeImpact.RESTART);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      service: {proto-fd-min: 4} | proto-fd-min 4     | did you mean proto-fd-max?
      service: {default-ttl: 4}  | default-ttl 4      | move it to namespaces
      sandbox: {depth: 4}        | sandbox { depth 4 } | remove it
      sandbox: {}                | sandbox { }        | remove it
      """)
  void patchReleaseGetsUnknownSettingsThroughARestart(String config, String rendered, String fix) {
    AdmissionRequest request = request("ce-8.1.2.6", config);
    ClusterSpec before = ClusterSpec.read(request("ce-8.1.2.6", "").after().map("spec"));
    ClusterSpec spec = ClusterSpec.read(request.after().map("spec"));
    ServerConfig changed = ServerConfig.of(spec, Rack.IMPLICIT);

    assertThat(errors(request)).isEmpty();
    assertThat(SpecValidator.validate(request).warnings())
        .allMatch(one -> one.rule().equals("config-left-to-server"))
        .noneMatch(one -> one.text().contains(". "))
        .anyMatch(one -> one.message().contains("8.1.2.5") && one.fix().contains(fix));
    assertThat(changed.render(NAMES, spec, List.of())).containsIgnoringWhitespaces(rendered);
    assertThat(ServerConfig.of(before, Rack.IMPLICIT).changeTo(changed, NAMES, spec).impact())
        .isEqualTo(ChangeImpact.RESTART);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      namespaces: [{name: a, $MEM, defualt-ttl: 0}]       | did you mean default-ttl?
      service: {proto-fd-mx: 4}                           | did you mean proto-fd-max?
      service: {proto-fd-maxx: 4}                         | did you mean proto-fd-max?
      service: {proto-fd-mex: 4}                          | did you mean proto-fd-max?
      network: {hartbeat: {interval: 200}}                | did you mean heartbeat?
      securty: {}                                         | remove it
      logging: [{name: console, context: migarte info}]   | did you mean migrate?
      logging: [{name: console, context: any inof}]       | warning, info
      namespaces: [{name: a, $MEM, write-commit-level-override: mastr}] | off, master, all
      """)
  void obviousMisspellingIsAnErrorOnANewerServer(String config, String advice) {
    for (String tag : List.of("ce-8.1.2.6", NEWER)) {
      assertThat(SpecValidator.validate(request(tag, config)))
          .isInstanceOfSatisfying(
              AdmissionResult.Denied.class,
              denied ->
                  assertThat(denied.findings())
                      .singleElement()
                      .matches(one -> one.text().contains(advice)));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "service: {xproto-fd-max: 4}",
        "service: {advertise-ipv4: true}",
        "namespaces: [{name: a, $MEM, vindex-stage-size: 1G}]",
        "logging: [{name: console, context: vector info}]"
      })
  void nameThatMayBeNewIsNoErrorOnANewerServer(String config) {
    assertThat(errors(request(NEWER, config))).isEmpty();
  }

  @Test
  void obviousMisspellingInATemplateIsAnError() {
    String template =
        """
        {metadata: {name: base},
         spec: {image: "aerospike:ce-8.1.2.6", aerospikeConfig: {namespaceDefaults: {defualt-ttl: 0}}}}
        """;
    AdmissionRequest request =
        AdmissionRequest.of(
            AdmissionOperation.CREATE,
            ValidatedResourceKind.TEMPLATE,
            Optional.empty(),
            Doc.of(template));

    assertThat(errors(request)).containsExactly("config-unknown-name");
  }

  @Test
  void everyValueOfARepeatedUnknownSettingIsCompared() {
    ClusterSpec after = spec("service: {new-host: [b, c]}");
    ServerConfig before = ServerConfig.of(spec("service: {new-host: [a, c]}"), Rack.IMPLICIT);

    assertThat(before.changeTo(ServerConfig.of(after, Rack.IMPLICIT), NAMES, after).impact())
        .isEqualTo(ChangeImpact.RESTART);
  }

  @ParameterizedTest
  @CsvSource({"all, DYNAMIC", "quorum, RESTART"})
  void unknownChoiceOfADynamicParameterNeedsARestart(String choice, ChangeImpact impact) {
    String config = "namespaces: [{name: a, $MEM, write-commit-level-override: ";
    AdmissionRequest request = request("ce-8.1.2.6", config + choice + "}]");
    ClusterSpec before =
        ClusterSpec.read(request("ce-8.1.2.6", config + "master}]").after().map("spec"));
    ClusterSpec after = ClusterSpec.read(request.after().map("spec"));
    ServerConfig changed = ServerConfig.of(after, Rack.IMPLICIT);

    assertThat(errors(request)).isEmpty();
    assertThat(ServerConfig.of(before, Rack.IMPLICIT).changeTo(changed, NAMES, after).impact())
        .isEqualTo(impact);
  }

  @Test
  void digestIsPinnedButHasNoVersion() {
    String spec = "{image: \"aerospike@sha256:" + "0".repeat(64) + "\"}";

    assertThat(SpecValidator.validate(RuleExample.of("", true, spec).request()).warnings())
        .extracting(ValidationFinding::rule)
        .containsExactly("image-version-unknown");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ce-8.2.0.2 | ce-8.2.0.2 | ce-8.1.2.0 | persistentVolume: {size: 2Gi} | none | true
      ce-8.2.0.2 | ce-8.2.0.2 | ce-8.1.2.0 | hostPath: {path: /d}          | none | true
      ce-9.0.0.0 | ce-9.0.0.0 | ce-8.2.0.2 | persistentVolume: {size: 2Gi} | 8.1  | true
      ce-8.2.0.2 | ce-8.2.0.2 | ce-8.1.2.0 | persistentVolume: {size: 2Gi} | 8.1  | false
      ce-8.2.0.2 | ce-8.2.0.2 | ce-8.1.2.0 | emptyDir: {}                  | none | false
      ce-8.1.2.0 | ce-8.1.2.0 | ce-8.1.1.1 | persistentVolume: {size: 2Gi} | none | false
      ce-8.1.2.0 | ce-8.2.0.2 | ce-8.1.2.0 | persistentVolume: {size: 2Gi} | none | false
      ce-8.2.0.2 | latest     | ce-8.1.2.0 | persistentVolume: {size: 2Gi} | none | true
      3f9c2ab    | 3f9c2ab    | ce-8.1.2.0 | persistentVolume: {size: 2Gi} | none | false
      8          | 8          | ce-8.1.2.0 | persistentVolume: {size: 2Gi} | none | false
      """)
  void minorDowngradeOfStoredDataNeedsTheOverride(
      String applied, String stored, String desired, String source, String to, boolean denied) {
    String storage =
        "aerospikeConfig: {namespaces: [{name: a, $FILE}]}, storage: {volumes: [{name: d, source: {"
            + source
            + "}, aerospike: {path: /opt/aerospike/data}}]}";
    String update =
        """
        {status: {appliedSpec: {image: "aerospike:%s"}}, before: {image: "aerospike:%s", %s},
         spec: {image: "aerospike:%s", %s, lifecycle: {allowDowngradeTo: "%s"}}}
        """
            .formatted(applied, stored, storage, desired, storage, to);

    assertThat(errors(RuleExample.of("", true, update).request()))
        .isEqualTo(denied ? List.of("downgrade-not-allowed") : List.of());
  }
}
