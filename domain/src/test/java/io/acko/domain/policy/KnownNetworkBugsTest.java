package io.acko.domain.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.admission.ValidatedSpec;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Regression tests for known networking bugs, tagged with their IDs. */
class KnownNetworkBugsTest {

  private static List<JsonObject> bodies(ClusterSpec spec, ObjectKind kind) {
    return TestCluster.fresh(spec).observed().objects().values().stream()
        .filter(object -> object.ref().kind() == kind)
        .map(object -> object.body())
        .toList();
  }

  private static JsonObject pod(ClusterSpec spec) {
    return bodies(spec, ObjectKind.STATEFUL_SET).getFirst().map("spec").map("template").map("spec");
  }

  private static ClusterSpec with(String more) {
    return ClusterSpec.read(Clusters.specDocument(3).overlaidBy(Doc.of(more)));
  }

  /** The cluster domain is not always cluster.local. */
  @Test
  @Tag("B102")
  @Tag("F126")
  void seedsWorkInAnyClusterDomain() {
    assertThat(bodies(Clusters.spec(3), ObjectKind.CONFIG_MAP))
        .extracting(map -> map.map("data").text("aerospike.conf").orElse(""))
        .hasSize(1)
        .allSatisfy(
            conf ->
                assertThat(conf)
                    .contains("demo-0-0.demo.data.svc 3002", "demo-0-2.demo.data.svc 3002")
                    .doesNotContain("cluster.local"));
  }

  @Test
  @Tag("F128")
  void exposesNoUnusedPort() {
    List<JsonObject> ports =
        pod(Clusters.spec(3)).list("containers").maps().getFirst().list("ports").maps();
    assertThat(ports)
        .extracting(port -> port.text("name").orElse(""))
        .containsExactly("service", "fabric", "heartbeat", "aerospike-admin", "aerospike-agent");
    assertThat(bodies(Clusters.spec(3), ObjectKind.SERVICE))
        .isNotEmpty()
        .allSatisfy(
            service -> assertThat(JsonPrinter.print(service)).doesNotContain("3003", "3008"));
  }

  /** Two pods on one Kubernetes node would need the same host ports. */
  @Test
  @Tag("F129")
  void hostNetworkUsesAntiAffinityOrWarns() {
    assertThat(
            JsonPrinter.print(pod(with("{podSpec: {hostNetwork: true, multiPodPerHost: false}}"))))
        .contains("podAntiAffinity", "ClusterFirstWithHostNet");
    ClusterSpec shared = with("{podSpec: {hostNetwork: true, multiPodPerHost: true}}");
    assertThat(ValidatedSpec.of(Clusters.resource(shared)).findings())
        .extracting(ValidationFinding::rule)
        .contains("host-network-shared");
  }
}
