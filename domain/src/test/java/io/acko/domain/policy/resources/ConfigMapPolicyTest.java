package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigMapPolicyTest {

  @Test
  void rendersConfigWithSeedsForEveryPod() {
    assertThat(conf(Clusters.spec(2)))
        .isEqualTo(
            """
            namespace test {
            \tconflict-resolution-policy last-update-time
            \tnsup-period 120
            \treplication-factor 2
            \tstorage-engine memory {
            \t\tdata-size 1073741824
            \t}
            }
            network {
            \tfabric {
            \t\taddress any
            \t\tport 3001
            \t}
            \theartbeat {
            \t\tmode mesh
            \t\tport 3002
            \t\tmesh-seed-address-port demo-0-0.demo.data.svc 3002
            \t\tmesh-seed-address-port demo-0-1.demo.data.svc 3002
            \t}
            \tservice {
            \t\taddress any
            \t\tport 3000
            \t}
            }
            service {
            \tcluster-name demo
            \tnode-id MY_NODE_ID
            }
            logging {
            \tconsole {
            \t\tcontext any info
            \t}
            }
            """);
  }

  /** Otherwise a new rack's node forms its own cluster while the remaining pods are down. */
  @Test
  void seedsIncludeSurplusPods() {
    TestCluster cluster = TestCluster.stable(3).withSpec(TestCluster.spec(2));
    assertThat(
            cluster
                .reconcile()
                .observed()
                .object(new ObjectNames(Clusters.KEY).configMap(0))
                .stream()
                .map(map -> map.body().text("data", "aerospike.conf").orElse("")))
        .singleElement()
        .asString()
        .contains("demo-0-0.demo.", "demo-0-1.demo.", "demo-0-2.demo.");
  }

  @Test
  void writesLargeNumbersWithoutExponent() {
    JsonObject config =
        Clusters.config()
            .with(
                "service",
                JsonObject.build()
                    .put("cluster-name", "demo")
                    .put(
                        "proto-fd-max",
                        new io.acko.domain.json.JsonNumber(new java.math.BigDecimal("1e6")))
                    .build());
    assertThat(conf(withConfig(config))).contains("\tproto-fd-max 1000000\n");
  }

  @Test
  void createsOneConfigMapPerRack() {
    JsonObject racks =
        JsonObject.build()
            .put(
                "racks",
                JsonArray.of(
                    JsonObject.build().put("id", 1).build(),
                    JsonObject.build().put("id", 2).build()))
            .build();
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(4).with("rackConfig", racks));
    assertThat(steps(spec).stream().map(step -> step.target().name()))
        .containsExactly("demo-1-config", "demo-2-config");
  }

  private static ClusterSpec withConfig(JsonObject config) {
    return ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
  }

  private static String conf(ClusterSpec spec) {
    WriteStep.Apply apply = (WriteStep.Apply) steps(spec).getFirst();
    return apply.manifest().body().text("data", "aerospike.conf").orElseThrow();
  }

  private static List<WriteStep> steps(ClusterSpec spec) {
    return ((PolicyResult.Apply) examine(spec)).steps();
  }

  private static PolicyResult examine(ClusterSpec spec) {
    return examine(Clusters.bare(Clusters.resource(spec)));
  }

  private static PolicyResult examine(ObservedCluster view) {
    return new ConfigMapPolicy().evaluate(new ReconcileContext(view, Clusters.NOON));
  }
}
