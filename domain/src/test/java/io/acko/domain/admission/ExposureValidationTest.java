package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules about network access and Lua whose result depends on the age of a cluster. */
class ExposureValidationTest {
  private static final Set<String> RULES =
      Set.of(
          "external-access-open",
          "load-balancer-ranges-missing",
          "lua-not-sandboxed",
          "network-clients-not-listed",
          "network-policy-missing",
          "pod-service-ranges-missing");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2 | {image: "aerospike:ce-8.1.2.5", networkPolicyConfig: {enabled: true}} |
          0 | {}                                                                    | network-policy-missing
          1 | {}                                                                    | network-policy-missing
          1 | {podSpec: {hostNetwork: true}}                                        |
          1 | {networkPolicyConfig: {enabled: true}}                                | network-clients-not-listed
          1 | {networkPolicyConfig: {enabled: true}, podService: {serviceType: NodePort}, seedsFinderServices: {loadBalancer: {}}} | external-access-open
          1 | {networkPolicyConfig: {enabled: false}, seedsFinderServices: {loadBalancer: {}}} | external-access-open
          1 | {networkPolicyConfig: {enabled: false}, image: "aerospike:ce-8.1.2.2"}  | lua-not-sandboxed
          0 | {networkPolicyConfig: {enabled: false}, image: "aerospike:ce-8.0.0.17"} | lua-not-sandboxed
          1 | {networkPolicyConfig: {enabled: false}, image: "aerospike:ce-8.1.2.1"}  |
          1 | {networkPolicyConfig: {enabled: false}, image: "aerospike:ce-8.2.0.2"}  |
          1 | {networkPolicyConfig: {enabled: false}, image: "aerospike:ce-8.1.2.5", aerospikeConfig: {mod-lua: {allow-unsafe-lua: true}}} |
          """)
  void anEarlierClusterStaysValidAndGetsOneWarning(int version, String patch, String warning) {
    ClusterResource cluster =
        Clusters.resource(spec(patch)).withDefaults(new ClusterDefaults("demo", version));

    ValidatedSpec validated = ValidatedSpec.of(cluster);

    assertThat(validated.errors(/* running= */ false)).isEmpty();
    assertThat(validated.warnings().stream().map(ValidationFinding::rule).filter(RULES::contains))
        .containsExactlyElementsOf(Stream.ofNullable(warning).toList());
  }

  /** The server's own default is true, but the pods of a new cluster run with false. */
  @ParameterizedTest
  @CsvSource({"2,true,1", "2,false,0", "1,true,0", "1,false,1"})
  void settingUnsafeLuaIsComparedWithWhatThePodsRun(int version, boolean value, int changes) {
    ObjectNames names =
        new ObjectNames(new ClusterKey("default", "demo"), new ClusterDefaults("demo", version));
    ClusterSpec before = spec("{}");
    ClusterSpec after =
        spec(
            "{image: \"aerospike:ce-8.1.2.5\", aerospikeConfig: {mod-lua: {allow-unsafe-lua: %s}}}"
                .formatted(value));

    ConfigChangeSet change =
        new ServerConfig(before.aerospikeConfig())
            .changeTo(new ServerConfig(after.aerospikeConfig()), names, after);

    assertThat(change.changes()).hasSize(changes);
  }

  private static ClusterSpec spec(String patch) {
    JsonObject usual = Clusters.specDocument(3).with("image", JsonValue.of("aerospike:ce-8.1.1.1"));
    return ClusterSpec.read(usual.overlaidBy(Doc.of(patch)));
  }
}
