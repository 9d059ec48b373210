package io.acko.bootstrap.endtoend;

import static io.acko.bootstrap.endtoend.OperatorFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.cluster.Clusters;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.ScratchNamespace;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.endtoend.AckoCluster.Feature;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests clusters with the same name in two namespaces, and with overlapping names: {@code demo-0-0}
 * is both a pod of {@code demo} and a StatefulSet of {@code demo-0}.
 */
@WithControlPlane
class NameCollisionEndToEndTest {
  private static final AckoCluster DEMO =
      AckoCluster.of("demo", 2, Feature.PVC, Feature.POD_SERVICES);
  private static final AckoCluster BEGINS_ALIKE =
      AckoCluster.of("demo-0", 2, Feature.PVC, Feature.POD_SERVICES);
  private static final AckoCluster ENDS_ALIKE = AckoCluster.of("x-demo", 2, Feature.PVC);

  @Test
  @Tag("B137")
  @Tag("F048")
  void changeAndDeletionDoNotAffectOtherClusters(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane);
        ScratchNamespace other = ScratchNamespace.create(rig.client, "acko-other")) {
      String here = rig.namespace.name();
      rig.stopOperator();
      rig.startOperatorAlsoFor(other.name());
      apply(rig, here, DEMO, 15_000);
      apply(rig, here, BEGINS_ALIKE, 15_000);
      apply(rig, here, ENDS_ALIKE, 15_000);
      apply(rig, other.name(), DEMO, 15_000);
      try {
        settle(rig, here, BEGINS_ALIKE);
        settle(rig, here, ENDS_ALIKE);
        settle(rig, here, DEMO);
        settle(rig, other.name(), DEMO);
        SortedMap<String, String> before = all(rig, here, other.name());
        assertThat(
                before.keySet().stream().filter(name -> name.contains("/PersistentVolumeClaim/")))
            .hasSize(8);

        apply(rig, here, DEMO, 20_000);
        settle(rig, here, DEMO);
        SortedMap<String, String> changed = all(rig, here, other.name());
        assertThat(without(changed, here, "Pod/demo-0-0", "Pod/demo-0-1"))
            .isEqualTo(without(before, here, "Pod/demo-0-0", "Pod/demo-0-1"));
        assertThat(changed.get(here + "/Pod/demo-0-0"))
            .isNotEqualTo(before.get(here + "/Pod/demo-0-0"));

        rig.clusters().inNamespace(here).withName("demo").delete();
        rig.awaitGone("demo");
        await("deletion of all objects of the deleted cluster")
            .atMost(TIMEOUT)
            .until(
                () ->
                    all(rig, here, other.name()).keySet().stream()
                        .noneMatch(name -> isOfDemo(here, name)));
        changed.keySet().removeIf(name -> isOfDemo(here, name));
        assertThat(all(rig, here, other.name())).isEqualTo(changed);
        assertThat(rig.isConverged(here, "demo-0")).isTrue();
        assertThat(rig.isConverged(here, "x-demo")).isTrue();
        assertThat(rig.isConverged(other.name(), "demo")).isTrue();
      } finally {
        rig.clusters().inNamespace(other.name()).delete();
        await("an empty namespace")
            .atMost(TIMEOUT)
            .until(() -> rig.clusters().inNamespace(other.name()).list().getItems().isEmpty());
      }
    }
  }

  /** Whether an object or PVC belongs to {@code demo} in this namespace, by its name. */
  private static boolean isOfDemo(String here, String name) {
    return Map.of(
            "Pod", "demo-0-[0-9]",
            "StatefulSet", "demo-0",
            "PersistentVolumeClaim", "data-demo-0-[0-9]",
            "ConfigMap", "demo-0-config",
            "Service", "demo|demo-0-[0-9]-pod",
            "PodDisruptionBudget", "demo-pdb")
        .entrySet()
        .stream()
        .anyMatch(one -> name.matches(here + "/" + one.getKey() + "/(" + one.getValue() + ")"));
  }

  private static void apply(
      OperatorFixture rig, String space, AckoCluster cluster, int protoFdMax) {
    String restarting = "  enableDynamicConfigUpdate: false\n  aerospikeConfig:";
    Clusters.apply(
        rig.client, space, cluster.spec(protoFdMax).replace("  aerospikeConfig:", restarting));
  }

  private static void settle(OperatorFixture rig, String space, AckoCluster cluster) {
    await(cluster.name() + " in " + space)
        .atMost(TIMEOUT)
        .until(() -> rig.isConverged(space, cluster.name()));
  }

  private static SortedMap<String, String> without(
      SortedMap<String, String> all, String space, String... names) {
    SortedMap<String, String> rest = new TreeMap<>(all);
    for (String name : names) {
      rest.remove(space + "/" + name);
    }
    return rest;
  }

  private static SortedMap<String, String> all(OperatorFixture rig, String here, String there) {
    SortedMap<String, String> all = new TreeMap<>();
    ObjectUids.of(rig, here).forEach((name, uid) -> all.put(here + "/" + name, uid));
    ObjectUids.of(rig, there).forEach((name, uid) -> all.put(there + "/" + name, uid));
    return all;
  }
}
