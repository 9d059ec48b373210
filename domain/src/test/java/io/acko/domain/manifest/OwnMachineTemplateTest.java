package io.acko.domain.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.PodSelector;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.PodProfile;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which pods require their own Kubernetes node, as the pod template shows it. */
class OwnMachineTemplateTest {
  private static final ClusterKey KEY = new ClusterKey("data", "demo");
  private static final ClusterDefaults NEW = ClusterDefaults.latest("demo");
  private static final String OWN_PODS =
      "labelSelector: {matchLabels: {app.kubernetes.io/instance: demo}}";
  private static final String HOST = "topologyKey: kubernetes.io/hostname, ";
  private static final String PREFER =
      "{affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{} | true",
        "{multiPodPerHost: true} | false",
        "{affinity: {podAntiAffinity: {}}} | false",
        "{multiPodPerHost: false, affinity: {podAntiAffinity: {}}} | true",
        PREFER + HOST + OWN_PODS + "}}]}}} | false",
        PREFER + HOST + "labelSelector: {matchLabels: {app: kafka}}}}]}}} | true",
        PREFER + "topologyKey: zone, " + OWN_PODS + "}}]}}} | true",
        "{topologySpreadConstraints: [{" + HOST + OWN_PODS + "}]} | false",
        "{topologySpreadConstraints: [{topologyKey: zone, " + OWN_PODS + "}]} | true",
      })
  void onlyAChoiceAboutMachinesReplacesTheRequirement(String podSpec, boolean isRequired) {
    JsonObject template = template(NEW, podSpec);

    assertThat(repels(template, template)).isEqualTo(isRequired);
    assertThat(cpu(template)).isEqualTo(isRequired ? "500m" : "200m");
  }

  @Test
  void podsOnASingleMachineShareItUnlessTheSpecForbidsThat() {
    ClusterDefaults laptop = new ClusterDefaults("demo", NEW.version(), /* singleMachine= */ true);
    JsonObject separated = template(laptop, "{multiPodPerHost: false}");

    assertThat(required(template(laptop, "{}"))).isEmpty();
    assertThat(cpu(template(laptop, "{}"))).isEqualTo("200m");
    assertThat(repels(separated, separated)).isTrue();
  }

  @Test
  void runningPodsDoNotRepelAPodThatMayShareTheirMachine() {
    assertThat(repels(template(NEW, "{}"), template(NEW, "{multiPodPerHost: true}"))).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void olderClustersKeepTheirTemplates(int version) {
    ClusterDefaults older = new ClusterDefaults("demo", version);
    JsonObject separated = template(older, "{multiPodPerHost: false}");

    assertThat(required(template(older, "{}"))).isEmpty();
    assertThat(labels(template(older, "{multiPodPerHost: true}")))
        .isEqualTo(new ObjectNames(KEY).rackLabels(0));
    assertThat(required(separated))
        .containsExactly(
            Doc.of(
                "{"
                    + HOST
                    + "labelSelector: {matchLabels: {app.kubernetes.io/instance: demo,"
                    + " app.kubernetes.io/name: aerospike-cluster}}}"));
    assertThat(cpu(separated)).isEqualTo(version == 0 ? "" : "200m");
  }

  private static JsonObject template(ClusterDefaults defaults, String podSpec) {
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(3).with("podSpec", Doc.of(podSpec)));
    return new PodTemplate(
            new ObjectNames(KEY, defaults),
            spec,
            spec.racks().getFirst(),
            Optional.empty(),
            new DefaultSecurityContext(PodProfile.NON_ROOT, false),
            AgentImage.UNKNOWN)
        .build();
  }

  private static boolean repels(JsonObject template, JsonObject other) {
    return required(template).stream()
        .filter(term -> term.has("topologyKey", Rack.HOSTNAME_LABEL))
        .anyMatch(term -> PodSelector.selects(term.map("labelSelector"), labels(other)));
  }

  private static List<JsonObject> required(JsonObject template) {
    return SchedulingConstraints.read(template.map("spec")).podAntiAffinity();
  }

  private static Map<String, String> labels(JsonObject template) {
    return template.map("metadata").map("labels").texts();
  }

  private static String cpu(JsonObject template) {
    JsonObject server = template.map("spec").list("containers").maps().getFirst();
    return server.text("resources", "requests", "cpu").orElse("");
  }
}
