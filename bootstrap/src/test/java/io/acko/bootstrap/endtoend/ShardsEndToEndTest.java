package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import io.acko.bootstrap.Wiring;
import io.acko.bootstrap.config.Setting;
import io.acko.bootstrap.lifecycle.Operator;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Runs two operators that are sharded by label, each with its own Lease. */
@WithControlPlane
class ShardsEndToEndTest {
  private static final String NAME = ClusterUnderLoad.NAME;

  /** Shorter than the 5 s stability window, so that no operator makes both checks. */
  private static final long MILLIS_PER_SHARD = 3_100;

  @Test
  void rollingRestartStaysSafeAcrossRepeatedShardMoves(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig = OperatorFixture.withRealisticTiming(controlPlane, PodHooks.none())) {
      rig.stopOperator();
      rig.startOperator(shard(rig, "west"));
      try (Operator _ = started(shard(rig, "east"), rig);
          ClusterUnderLoad cluster =
              ClusterUnderLoad.start(rig, ofTheWest("aerospike:ce-8.1.2.5"))) {
        assertThat(eventSources(rig))
            .describedAs("operators that report on a cluster of the west shard")
            .hasSize(1);
        long written = cluster.writes.acknowledged();

        cluster.change(ofTheWest("aerospike:ce-8.1.2.6"));
        int hands = 0;
        while (!cluster.isConverged()) {
          giveTo(rig, hands++ % 2 == 0 ? "east" : "west");
          Thread.sleep(MILLIS_PER_SHARD);
          assertThat(hands).describedAs("%s", rig.cluster(NAME)).isLessThan(200);
        }

        assertThat(hands).isGreaterThan(4);
        assertThat(eventSources(rig))
            .describedAs("operators that reported on the cluster")
            .hasSize(2);
        assertThat(cluster.pods.recreations())
            .isEqualTo(Map.of("memory-3-0-0", 1, "memory-3-0-1", 1, "memory-3-0-2", 1));
        assertThat(cluster.pods.minAvailable()).isEqualTo(2);
        cluster.assertServedThroughout(written);
        giveTo(rig, "west"); // it takes the cluster away at the end
      }
    }
  }

  private static Map<Setting, String> shard(OperatorFixture rig, String part) {
    return Map.of(
        Setting.KUBECONFIG,
        rig.controlPlane.kubeconfig().toString(),
        Setting.NAMESPACE,
        rig.namespace.name(),
        Setting.LEASE_NAMESPACE,
        rig.namespace.name(),
        Setting.TELEMETRY_PORT,
        "0",
        Setting.SELECTOR,
        "shard=" + part,
        Setting.LEASE_NAME,
        "acko-" + part);
  }

  private static Operator started(Map<Setting, String> settings, OperatorFixture rig) {
    Operator operator = Wiring.operator(settings, rig.clock);
    operator.start(() -> {});
    return operator;
  }

  private static String ofTheWest(String image) {
    return ClusterUnderLoad.yaml(
        "  name: memory-3\n",
        "  name: memory-3\n  labels: {shard: west}\n",
        "aerospike:ce-8.1.2.5",
        image);
  }

  private static void giveTo(OperatorFixture rig, String part) {
    rig.clusters()
        .inNamespace(rig.namespace.name())
        .withName(NAME)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"labels\":{\"shard\":\"" + part + "\"}}}");
  }

  /** Returns the identities of the operators that emitted events. */
  private static Set<String> eventSources(OperatorFixture rig) {
    return rig.client.v1().events().inNamespace(rig.namespace.name()).list().getItems().stream()
        .filter(event -> NAME.equals(event.getInvolvedObject().getName()))
        .map(Event::getReportingInstance)
        .filter(instance -> !instance.isEmpty()) // others' events have none
        .collect(Collectors.toSet());
  }
}
