package io.acko.domain.policy.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.aerospike.config.ConfigValidator;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpecValidationPolicyTest {

  @Test
  void truncatesLongErrorList() {
    var service = JsonObject.build();
    for (int i = 0; i < 60; i++) {
      service.put("name-" + i, "#" + "x".repeat(5000));
    }
    String message =
        new io.acko.domain.failure.Failure.InvalidSpec(
                ValidationFinding.errors(
                    ConfigValidator.findings(
                        withConfig(Clusters.config().with("service", service.build())),
                        new ObjectNames(Clusters.KEY))))
            .message();
    assertThat(message).hasSizeLessThan(10_000).endsWith("and 40 more");
  }

  @ParameterizedTest
  @ValueSource(strings = {"xdr", "service/feature-key-file", "network/tls", "namespaces/rack-id"})
  void rejectsEnterpriseSettings(String path) {
    String[] names = path.split("/", -1);
    JsonObject config =
        switch (names[0]) {
          case "xdr" -> Clusters.config().with("xdr", JsonObject.EMPTY);
          case "namespaces" ->
              Clusters.config()
                  .with(
                      "namespaces",
                      JsonArray.of(
                          Clusters.config()
                              .list("namespaces")
                              .maps()
                              .getFirst()
                              .with("rack-id", JsonValue.of(0))));
          default ->
              Clusters.config()
                  .with(names[0], Clusters.config().map(names[0]).with(names[1], JsonObject.EMPTY));
        };
    assertThat(rejection(withConfig(config)).message()).contains("Enterprise-only");
  }

  @ParameterizedTest
  @ValueSource(strings = {"demo\nxdr { }", "demo # hidden", "a { b", "tab\tinside", "a}"})
  void rejectsConfigInjection(String value) {
    JsonObject config =
        Clusters.config().with("service", JsonObject.build().put("cluster-name", value).build());
    Failure failure = rejection(withConfig(config));
    assertThat(failure.kind()).isEqualTo(FailureKind.PERMANENT);
    assertThat(failure.message())
        .contains("spec.aerospikeConfig.service.cluster-name")
        .doesNotContain("\n");
  }

  @Test
  void rejectsThirdNamespace() {
    JsonObject one = Clusters.config().list("namespaces").maps().getFirst();
    JsonObject config =
        Clusters.config()
            .with(
                "namespaces",
                JsonArray.of(
                    one, one.with("name", JsonValue.of("b")), one.with("name", JsonValue.of("c"))));
    assertThat(rejection(withConfig(config)).message()).contains("3 namespaces");
  }

  @Test
  @Tag("F008")
  void rejectsInvalidSizeImageAndVolume() {
    JsonObject document =
        Clusters.specDocument(9)
            .without("image")
            .overlaidBy(
                Doc.of(
                    "{storage: {volumes: [{name: v, source: {persistentVolume: {size: ten}}}]}}"));
    assertThat(rejection(ClusterSpec.read(document)).message())
        .contains("spec.size")
        .contains("spec.image")
        .contains("spec.storage.volumes[0].source.persistentVolume.size");
  }

  @Test
  void rejectsTooLongName() {
    assertThat(examine(named("a".repeat(50)))).isInstanceOf(PolicyResult.InSync.class);
    PolicyResult result = examine(named("a".repeat(51)));
    assertThat(((PolicyResult.Fail) result).failure().message())
        .contains("metadata.name")
        .contains("by at least 1 character");
  }

  /** A limit that works for now must not stop the reconciliation of a running cluster. */
  @Test
  void rejectsLowMemoryLimitOnlyForNewCluster() {
    JsonObject tight =
        Doc.of("{podSpec: {aerospikeContainer: {resources: {limits: {memory: 512Mi}}}}}");
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(3).overlaidBy(tight));
    assertThat(rejection(spec).message()).contains("memory-above-limit");
    ObservedCluster bare = Clusters.bare(Clusters.resource(spec));
    Manifest set =
        Manifest.owned(
            bare.resource(),
            bare.resource().names().statefulSet(0),
            Map.of(),
            JsonObject.EMPTY,
            JsonObject.EMPTY);
    WriteStep made = new WriteStep.Apply(set, Optional.empty());
    assertThat(examine(Clusters.after(bare, List.of(made))))
        .isInstanceOf(PolicyResult.InSync.class);
  }

  private static ObservedCluster named(String name) {
    ClusterResource resource = Clusters.resource(Clusters.spec(3));
    return Clusters.bare(
        new ClusterResource(
            new ClusterKey(resource.key().namespace(), name),
            resource.uid(),
            resource.version(),
            resource.generation(),
            resource.deleting(),
            resource.finalizers(),
            resource.annotations(),
            resource.spec(),
            resource.status()));
  }

  private static Failure rejection(ClusterSpec spec) {
    return ((PolicyResult.Fail) examine(spec)).failure();
  }

  private static ClusterSpec withConfig(JsonObject config) {
    return ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
  }

  private static PolicyResult examine(ClusterSpec spec) {
    return examine(Clusters.bare(Clusters.resource(spec)));
  }

  private static PolicyResult examine(ObservedCluster view) {
    return new SpecValidationPolicy().evaluate(new ReconcileContext(view, Clusters.NOON));
  }
}
