package io.acko.domain.concern.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.SmallWorld;
import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Step;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.observation.ObservedCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

class ConfigMapPolicyTest {

  @Test
  void rendersWhatTheServerReadsWithSeedsOfEveryPod() {
    assertThat(conf(Clusters.spec(2)))
        .isEqualTo(
            """
            namespace test {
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
            """);
  }

  /**
   * Found by a seed: a new rack's server that knew only the pods that were to stay, while those
   * were down, made a cluster of its own, and both took writes.
   */
  @Test
  void namesEveryPodThatIsThereAmongTheSeedsWhetherItIsToStayOrNot() {
    SmallWorld world = SmallWorld.calm(3).wanting(SmallWorld.spec(2));
    assertThat(
            world.pass().observed().object(new ObjectNames(Clusters.KEY).configMap(0)).stream()
                .map(map -> map.body().text("data", "aerospike.conf").orElse("")))
        .singleElement()
        .asString()
        .contains("demo-0-0.demo.", "demo-0-1.demo.", "demo-0-2.demo.");
  }

  @Test
  void writesLargeNumbersWithoutAnExponent() {
    MapValue config =
        Clusters.config()
            .with(
                "service",
                MapValue.build()
                    .put("cluster-name", "demo")
                    .put(
                        "proto-fd-max",
                        new io.acko.domain.document.NumberValue(new java.math.BigDecimal("1e6")))
                    .build());
    assertThat(conf(withConfig(config))).contains("\tproto-fd-max 1000000\n");
  }

  @Test
  void asksForOneConfigMapPerRack() {
    MapValue racks =
        MapValue.build()
            .put(
                "racks",
                ListValue.of(
                    MapValue.build().put("id", 1).build(), MapValue.build().put("id", 2).build()))
            .build();
    ClusterSpec spec = ClusterSpec.read(Clusters.specDocument(4).with("rackConfig", racks));
    assertThat(steps(spec).stream().map(step -> step.target().name()))
        .containsExactly("demo-1-config", "demo-2-config");
  }

  private static ClusterSpec withConfig(MapValue config) {
    return ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
  }

  private static String conf(ClusterSpec spec) {
    Step.Apply apply = (Step.Apply) steps(spec).getFirst();
    return apply.manifest().body().text("data", "aerospike.conf").orElseThrow();
  }

  private static List<Step> steps(ClusterSpec spec) {
    return ((Verdict.Act) examine(spec)).steps();
  }

  private static Verdict examine(ClusterSpec spec) {
    return examine(Clusters.bare(Clusters.resource(spec)));
  }

  private static Verdict examine(ObservedCluster view) {
    return new ConfigMapPolicy().examine(new Situation(view, Clusters.NOON));
  }
}
