package io.acko.domain.concern.validation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.cluster.ClusterKey;
import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Manifest;
import io.acko.domain.decision.Step;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.Finding;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.server.ConfigurationRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SpecValidationPolicyTest {

  @Test
  void tellsOfThousandsOfMistakesInATextThatAStatusCanHold() {
    var service = MapValue.build();
    for (int i = 0; i < 6000; i++) {
      service.put("name-" + i, "#" + "x".repeat(5000));
    }
    String message =
        new io.acko.domain.failure.Failure.InvalidSpec(
                Finding.errors(
                    ConfigurationRules.findings(
                        withConfig(Clusters.config().with("service", service.build())),
                        new ObjectNames(Clusters.KEY))))
            .message();
    assertThat(message).hasSizeLessThan(10_000).endsWith("and 5980 more");
  }

  @ParameterizedTest
  @ValueSource(strings = {"xdr", "service/feature-key-file", "network/tls", "namespaces/rack-id"})
  void refusesWhatOnlyTheEnterpriseServerKnows(String path) {
    String[] names = path.split("/", -1);
    MapValue config =
        switch (names[0]) {
          case "xdr" -> Clusters.config().with("xdr", MapValue.EMPTY);
          case "namespaces" ->
              Clusters.config()
                  .with(
                      "namespaces",
                      ListValue.of(
                          Clusters.config()
                              .list("namespaces")
                              .maps()
                              .getFirst()
                              .with("rack-id", Value.of(0))));
          default ->
              Clusters.config()
                  .with(names[0], Clusters.config().map(names[0]).with(names[1], MapValue.EMPTY));
        };
    assertThat(rejection(withConfig(config)).message()).contains("Enterprise-only");
  }

  @ParameterizedTest
  @ValueSource(strings = {"demo\nxdr { }", "demo # hidden", "a { b", "tab\tinside", "a}"})
  void refusesAValueThatWouldBreakOutOfItsLine(String value) {
    MapValue config =
        Clusters.config().with("service", MapValue.build().put("cluster-name", value).build());
    Failure failure = rejection(withConfig(config));
    assertThat(failure.kind()).isEqualTo(FailureKind.PERMANENT);
    assertThat(failure.message())
        .contains("spec.aerospikeConfig.service.cluster-name")
        .doesNotContain("\n");
  }

  @Test
  void refusesAThirdNamespace() {
    MapValue one = Clusters.config().list("namespaces").maps().getFirst();
    MapValue config =
        Clusters.config()
            .with(
                "namespaces",
                ListValue.of(
                    one, one.with("name", Value.of("b")), one.with("name", Value.of("c"))));
    assertThat(rejection(withConfig(config)).message()).contains("3 namespaces");
  }

  @Test
  @Tag("F008")
  void refusesASizeAnImageOrAVolumeThatNoStatefulSetCanBeMadeOf() {
    MapValue document =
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
  void refusesANameWithWhichNoPodCouldBeCreated() {
    assertThat(examine(named("a".repeat(50)))).isInstanceOf(Verdict.Satisfied.class);
    Verdict verdict = examine(named("a".repeat(51)));
    assertThat(((Verdict.Reject) verdict).failure().message())
        .contains("metadata.name")
        .contains("shorter by 1");
  }

  /** What works until the data has grown is no reason to leave a running cluster alone. */
  @Test
  void refusesATightMemoryLimitUntilTheClusterRuns() {
    MapValue tight =
        Doc.of("{podSpec: {aerospikeContainer: {resources: {limits: {memory: 512Mi}}}}}");
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(3).overlaidBy(tight));
    assertThat(rejection(spec).message()).contains("memory-above-limit");
    ObservedCluster bare = Clusters.bare(Clusters.resource(spec));
    Manifest set =
        Manifest.owned(
            bare.resource(),
            bare.resource().names().statefulSet(0),
            Map.of(),
            MapValue.EMPTY,
            MapValue.EMPTY);
    Step made = new Step.Apply(set, Optional.empty());
    assertThat(examine(Clusters.after(bare, List.of(made)))).isInstanceOf(Verdict.Satisfied.class);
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
    return ((Verdict.Reject) examine(spec)).failure();
  }

  private static ClusterSpec withConfig(MapValue config) {
    return ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
  }

  private static Verdict examine(ClusterSpec spec) {
    return examine(Clusters.bare(Clusters.resource(spec)));
  }

  private static Verdict examine(ObservedCluster view) {
    return new SpecValidationPolicy().examine(new Situation(view, Clusters.NOON));
  }
}
