package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StatefulSetPolicyTest {

  @Test
  void distributesRemainderToFirstRacks() {
    JsonObject racks =
        JsonObject.build()
            .put("racks", JsonArray.of(rack(1, "a"), rack(2, "b"), rack(3, "c")))
            .build();
    List<JsonObject> sets = statefulSets(Clusters.specDocument(8).with("rackConfig", racks));
    assertThat(sets.stream().map(set -> set.text("metadata", "name").orElse("")))
        .containsExactly("demo-1", "demo-2", "demo-3");
    assertThat(sets.stream().map(set -> set.text("spec", "replicas").orElse("")))
        .containsExactly("3", "3", "2");
    assertThat(io.acko.domain.json.JsonPrinter.print(sets.getFirst()))
        .contains("topology.kubernetes.io/zone");
  }

  @Test
  void combinesRackPlacementWithUserAffinity() {
    JsonObject expression = JsonObject.build().put("key", "disk").put("operator", "Exists").build();
    JsonObject term = JsonObject.build().put("matchExpressions", JsonArray.of(expression)).build();
    JsonObject required = JsonObject.build().put("nodeSelectorTerms", JsonArray.of(term)).build();
    JsonObject affinity =
        JsonObject.build()
            .put(
                "nodeAffinity",
                JsonObject.build()
                    .put("requiredDuringSchedulingIgnoredDuringExecution", required)
                    .build())
            .build();
    JsonObject document =
        Clusters.specDocument(3)
            .with("podSpec", JsonObject.build().put("affinity", affinity).build())
            .with(
                "rackConfig", JsonObject.build().put("racks", JsonArray.of(rack(1, "a"))).build());
    String text = io.acko.domain.json.JsonPrinter.print(statefulSets(document).getFirst());
    assertThat(text).contains("\"key\":\"disk\"").contains("topology.kubernetes.io/zone");
  }

  @Test
  void attachesBlockVolumeAsDevice() {
    JsonObject pvc = JsonObject.build().put("volumeMode", "Block").put("size", "10Gi").build();
    JsonObject volume =
        JsonObject.build()
            .put("name", "raw")
            .put("source", JsonObject.build().put("persistentVolume", pvc).build())
            .put("aerospike", JsonObject.build().put("path", "/dev/raw").build())
            .build();
    JsonObject document =
        Clusters.specDocument(3)
            .with("storage", JsonObject.build().put("volumes", JsonArray.of(volume)).build());
    JsonObject set = statefulSets(document).getFirst();
    JsonObject server =
        set.map("spec").map("template").map("spec").list("containers").maps().getFirst();
    assertThat(server.list("volumeDevices").maps())
        .containsExactly(
            JsonObject.build().put("name", "raw").put("devicePath", "/dev/raw").build());
    assertThat(set.map("spec").list("volumeClaimTemplates").maps()).hasSize(1);
  }

  @Test
  @Tag("B059")
  @Tag("F132")
  void operatorMetadataOverridesUserMetadata() {
    JsonObject metadata =
        JsonObject.build()
            .put("labels", JsonObject.build().put("acko.io/rack", "77").build())
            .put("annotations", JsonObject.build().put("acko.io/config-hash", "fake").build())
            .build();
    JsonObject document =
        Clusters.specDocument(3)
            .with("podSpec", JsonObject.build().put("metadata", metadata).build());
    JsonObject pod = statefulSets(document).getFirst().map("spec").map("template").map("metadata");
    assertThat(pod.text("labels", "acko.io/rack")).contains("0");
    assertThat(pod.text("annotations", "acko.io/config-hash").orElse("")).hasSize(16);
  }

  @Test
  void setsOnlyRequestedBandwidthAnnotations() {
    JsonObject both = Doc.of("{bandwidthConfig: {ingress: 100M, egress: 50M}}");
    JsonObject one = Doc.of("{bandwidthConfig: {egress: 50M}}");
    JsonObject spec = Clusters.specDocument(3);

    assertThat(bandwidth(spec.overlaidBy(both)))
        .isEqualTo(
            Map.of(
                "kubernetes.io/ingress-bandwidth", "100M",
                "kubernetes.io/egress-bandwidth", "50M"));
    assertThat(bandwidth(spec.overlaidBy(one)))
        .isEqualTo(Map.of("kubernetes.io/egress-bandwidth", "50M"));
    assertThat(bandwidth(spec)).isEmpty();
  }

  private static Map<String, String> bandwidth(JsonObject spec) {
    JsonObject pod = statefulSets(spec).getFirst().map("spec").map("template").map("metadata");
    Map<String, String> actual = new TreeMap<>(pod.map("annotations").texts());
    actual.keySet().removeIf(name -> !name.endsWith("-bandwidth"));
    return actual;
  }

  @Test
  void probesUseConfiguredPort() {
    JsonObject port = Doc.of("{aerospikeConfig: {network: {service: {port: 4000}}}}");
    JsonObject set = statefulSets(Clusters.specDocument(3).overlaidBy(port)).getFirst();
    JsonObject server =
        set.map("spec").map("template").map("spec").list("containers").maps().getFirst();
    for (String probe : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
      assertThat(server.map(probe).map("exec").list("command").texts()).as(probe).contains("4000");
    }
  }

  /** The kubelet runs the readiness probe as soon as the startup probe has passed. */
  @Test
  void probesDetectReadinessQuicklyAndAllowSlowStart() {
    JsonObject server =
        statefulSets(Clusters.specDocument(3))
            .getFirst()
            .map("spec")
            .map("template")
            .map("spec")
            .list("containers")
            .maps()
            .getFirst();
    assertThat(number(server.map("startupProbe"), "periodSeconds")).isLessThanOrEqualTo(2);
    for (String probe : List.of("startupProbe", "readinessProbe")) {
      assertThat(server.map(probe).get("initialDelaySeconds")).as(probe).isEmpty();
    }
    JsonObject startup = server.map("startupProbe");
    assertThat(number(startup, "failureThreshold")).isEqualTo(Integer.MAX_VALUE);
  }

  private static int number(JsonObject probe, String field) {
    return probe.get(field).flatMap(JsonValue::asInteger).orElseThrow();
  }

  @Test
  void addsReadinessGateOnlyWhenEnabled() {
    JsonObject desired = Doc.of("{podSpec: {readinessGateEnabled: true}}");

    assertThat(templateText(Clusters.specDocument(3).overlaidBy(desired)))
        .contains(ObjectNames.READINESS_GATE_STATE, "aerospike-readiness-gate")
        .doesNotContain("readinessGates");
    assertThat(templateText(Clusters.specDocument(3)))
        .doesNotContain(ObjectNames.READINESS_GATE_STATE);
  }

  private static String templateText(JsonObject spec) {
    return statefulSets(spec).getFirst().map("spec").map("template").toString();
  }

  @Test
  void reportsLogTailAsTerminationMessage() {
    JsonObject pod =
        statefulSets(Clusters.specDocument(3)).getFirst().map("spec").map("template").map("spec");
    for (String containers : List.of("initContainers", "containers")) {
      assertThat(pod.list(containers).maps().getFirst().text("terminationMessagePolicy"))
          .as(containers)
          .contains("FallbackToLogsOnError");
    }
  }

  /** Otherwise a stale cache would undo a scale-up without safety checks. */
  @Test
  void appliesStatefulSetWithVersionPrecondition() {
    TestCluster cluster = TestCluster.stable(3);
    ObservedCluster view =
        cluster.withUnappliedSpec(TestCluster.changed(cluster.spec())).observed();

    WriteStep.Apply step =
        (WriteStep.Apply) ((PolicyResult.Apply) examine(view)).steps().getFirst();

    assertThat(step.version()).contains(view.object(step.target()).orElseThrow().version());
  }

  private static JsonObject rack(int id, String zone) {
    return JsonObject.build().put("id", id).put("zone", zone).build();
  }

  private static List<JsonObject> statefulSets(JsonObject document) {
    ObservedCluster bare = Clusters.bare(Clusters.resource(ClusterSpec.read(document)));
    return ((PolicyResult.Apply) examine(bare))
        .steps().stream()
            .filter(step -> step.target().kind() == ObjectKind.STATEFUL_SET)
            .map(step -> ((WriteStep.Apply) step).manifest().body())
            .toList();
  }

  private static PolicyResult examine(ObservedCluster view) {
    return new StatefulSetPolicy().evaluate(new ReconcileContext(view, Clusters.NOON));
  }
}
