package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Hibernates and resumes a cluster under client load. */
@WithControlPlane
class HibernationEndToEndTest {
  private static final String NAME = ClusterUnderLoad.NAME;

  @Test
  void hibernatesAndResumesWithoutDataLoss(ControlPlane controlPlane) throws InterruptedException {
    try (OperatorFixture rig =
            OperatorFixture.withAcceleratedTiming(controlPlane, PodHooks.none());
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, yaml(false))) {
      long written = cluster.writes.acknowledged();
      List<String> claims = claims(rig);
      assertThat(claims).hasSize(3);

      cluster.change(yaml(true));
      rig.awaitPhase(NAME, "Hibernated");
      assertThat(rig.podNames()).isEmpty();
      assertThat(rig.condition(NAME, "Available")).isEqualTo("False/Hibernated");
      assertThat(rig.condition(NAME, "Ready")).isEqualTo("True/Hibernated");
      IdleAssertions.assertNoWrites(rig);
      assertThat(claims(rig)).as("PVCs are kept despite cascadeDelete").isEqualTo(claims);

      cluster.change(yaml(false));
      cluster.awaitConverged();

      assertThat(claims(rig)).isEqualTo(claims);
      cluster.assertServedThroughout(written);
    }
  }

  private static List<String> claims(OperatorFixture rig) {
    return rig
        .client
        .persistentVolumeClaims()
        .inNamespace(rig.namespace.name())
        .list()
        .getItems()
        .stream()
        .map(claim -> claim.getMetadata().getUid())
        .toList();
  }

  /** Returns the three-node sample with its data on PVCs. */
  private static String yaml(boolean hibernated) {
    return ClusterUnderLoad.yaml(
        "  size: 3\n",
        """
          size: 3
          lifecycle: {hibernated: %s}
          storage:
            volumes:
              - name: data
                source: {persistentVolume: {size: 5Gi}}
                aerospike: {path: /opt/aerospike/data}
                cascadeDelete: true
        """
            .formatted(hibernated),
        "{type: memory, data-size: 1073741824}",
        "{type: device, file: /opt/aerospike/data/test.dat, filesize: 4294967296}");
  }
}
