package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests PVC expansion and deletion with the real volume controller. */
@WithControlPlane
class PvcEndToEndTest {
  private static final String NAME = "kept";
  private static final int PODS = 3;

  @Test
  @Tag("F065")
  void expandsPvcsAndDeletesThemWithPodOrCluster(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane);
        Volumes volumes = new Volumes(rig, true)) {
      rig.applyText(yaml(volumes, 3, "1Gi", true));
      rig.awaitPhase(NAME, "Completed");
      Map<String, String> pods = podUids(rig);

      rig.applyText(yaml(volumes, 3, "2Gi", true));
      await("expanded PVCs")
          .atMost(OperatorFixture.TIMEOUT)
          .until(() -> requested(rig).stream().allMatch("2Gi"::equals));
      rig.awaitPhase(NAME, "Completed");
      assertThat(podUids(rig)).as("PVC expansion restarts no pod").isEqualTo(pods);

      rig.applyText(yaml(volumes, 2, "2Gi", true));
      await("deletion of the removed pod's PVC")
          .atMost(OperatorFixture.TIMEOUT)
          .until(() -> claims(rig).size() == 2);
      assertThat(claims(rig))
          .extracting(claim -> claim.getMetadata().getName())
          .containsExactly("data-kept-0-0", "data-kept-0-1");

      rig.clusters().inNamespace(rig.namespace.name()).withName(NAME).delete();
      rig.awaitGone(NAME);
      assertThat(claims(rig)).isEmpty();
    }
  }

  @Test
  void deletesOnlyPvcsOfRemovedRack(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane);
        Volumes volumes = new Volumes(rig, true)) {
      rig.applyText(racks(volumes, "{id: 1}, {id: 2}"));
      rig.awaitPhase(NAME, "Completed");
      Map<String, String> before = claimUids(rig);
      assertThat(before).containsOnlyKeys("data-kept-1-0", "data-kept-1-1", "data-kept-2-0");

      rig.applyText(racks(volumes, "{id: 1}"));
      await("deletion of the rack's PVC, and a PVC for the replacement pod")
          .atMost(OperatorFixture.TIMEOUT)
          .untilAsserted(
              () ->
                  assertThat(claimUids(rig))
                      .containsOnlyKeys("data-kept-1-0", "data-kept-1-1", "data-kept-1-2"));
      rig.awaitStatus(NAME, "completion", r -> r.isConverged(NAME));

      assertThat(claimUids(rig))
          .containsEntry("data-kept-1-0", before.get("data-kept-1-0"))
          .containsEntry("data-kept-1-1", before.get("data-kept-1-1"))
          .hasSize(3);
    }
  }

  @Test
  @Tag("F065")
  void reportsNonExpandableStorageClassBeforeAnyChange(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane);
        Volumes volumes = new Volumes(rig, false)) {
      rig.applyText(yaml(volumes, 3, "1Gi", false));
      rig.awaitPhase(NAME, "Completed");
      Map<String, String> pods = podUids(rig);

      rig.applyText(yaml(volumes, 4, "2Gi", false));

      rig.awaitStatus(
          NAME, "a rejection", r -> r.message(NAME, "Ready").contains("allowVolumeExpansion"));
      // An administrator can allow the expansion, so the failure is not permanent.
      assertThat(rig.condition(NAME, "CircuitBreakerOpen")).isEqualTo("False/Closed");
      assertThat(rig.message(NAME, "Ready")).contains("must support resize");
      assertThat(requested(rig)).containsOnly("1Gi");
      assertThat(podUids(rig)).isEqualTo(pods);
    }
  }

  @Test
  void usesRoomOfLargerVolumeWithoutExpansion(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane);
        Volumes volumes = new Volumes(rig, false, "10Gi")) {
      rig.applyText(yaml(volumes, 3, "1Gi", false));
      rig.awaitPhase(NAME, "Completed");
      await("bound PVCs").atMost(OperatorFixture.TIMEOUT).until(() -> areBound(rig));

      rig.applyText(yaml(volumes, 3, "2Gi", false));

      rig.awaitStatus(NAME, "completion", r -> r.isConverged(NAME));
      assertThat(requested(rig)).containsOnly("1Gi");
    }
  }

  @Test
  void retainedPvcsAreReusedByNextCluster(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane);
        Volumes volumes = new Volumes(rig, true)) {
      rig.applyText(yaml(volumes, 3, "1Gi", false));
      rig.awaitPhase(NAME, "Completed");
      List<String> uids = claims(rig).stream().map(one -> one.getMetadata().getUid()).toList();

      rig.clusters().inNamespace(rig.namespace.name()).withName(NAME).delete();
      rig.awaitGone(NAME);
      await("deletion of the pods")
          .atMost(OperatorFixture.TIMEOUT)
          .until(() -> rig.podNames().isEmpty());
      rig.applyText(yaml(volumes, 3, "1Gi", false));
      rig.awaitPhase(NAME, "Completed");

      assertThat(claims(rig)).extracting(one -> one.getMetadata().getUid()).isEqualTo(uids);
      String owner = rig.cluster(NAME).getMetadata().getUid();
      await("the new cluster's marker on the PVCs")
          .atMost(OperatorFixture.TIMEOUT)
          .until(
              () ->
                  claims(rig).stream()
                      .allMatch(
                          one ->
                              owner.equals(
                                  one.getMetadata().getLabels().get("acko.io/cluster-uid"))));
    }
  }

  private static Map<String, String> podUids(OperatorFixture rig) {
    return rig.client.pods().inNamespace(rig.namespace.name()).list().getItems().stream()
        .collect(
            Collectors.toMap(
                pod -> pod.getMetadata().getName(), pod -> pod.getMetadata().getUid()));
  }

  private static List<PersistentVolumeClaim> claims(OperatorFixture rig) {
    return rig
        .client
        .persistentVolumeClaims()
        .inNamespace(rig.namespace.name())
        .list()
        .getItems()
        .stream()
        .toList();
  }

  private static Map<String, String> claimUids(OperatorFixture rig) {
    return claims(rig).stream()
        .collect(
            Collectors.toMap(
                claim -> claim.getMetadata().getName(), claim -> claim.getMetadata().getUid()));
  }

  private static boolean areBound(OperatorFixture rig) {
    return claims(rig).stream().allMatch(claim -> "Bound".equals(claim.getStatus().getPhase()));
  }

  private static List<String> requested(OperatorFixture rig) {
    return claims(rig).stream()
        .map(claim -> claim.getSpec().getResources().getRequests().get("storage").toString())
        .toList();
  }

  private static String racks(Volumes volumes, String racks) {
    return yaml(volumes, PODS, "1Gi", true)
        .replace("  storage:\n", "  rackConfig: {racks: [" + racks + "]}\n  storage:\n");
  }

  private static String yaml(Volumes volumes, int size, String volume, boolean cascade) {
    return """
    apiVersion: acko.io/v1alpha1
    kind: AerospikeCluster
    metadata: {name: kept}
    spec:
      size: SIZE
      image: aerospike:ce-8.1.1.1
      storage:
        volumes:
          - name: data
            source: {persistentVolume: {size: VOLUME, storageClass: CLASS}}
            aerospike: {path: /opt/aerospike/data}
            cascadeDelete: CASCADE
      aerospikeConfig:
        service: {cluster-name: kept}
        network:
          service: {port: 3000}
          heartbeat: {mode: mesh, port: 3002}
          fabric: {port: 3001}
        namespaces:
          - name: test
            replication-factor: 2
            storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 536870912}
    """
        .replace("SIZE", String.valueOf(size))
        .replace("VOLUME", volume)
        .replace("CLASS", volumes.name)
        .replace("CASCADE", String.valueOf(cascade));
  }

  /** PVs in a dedicated StorageClass, one more than there are pods. */
  private static final class Volumes implements AutoCloseable {
    private final OperatorFixture rig;
    private final String name;
    private final List<PersistentVolume> volumes = new ArrayList<>();
    private final StorageClass storageClass;

    /** Creates volumes that are exactly as large as the first PVCs request. */
    Volumes(OperatorFixture rig, boolean grows) {
      this(rig, grows, "1Gi");
    }

    Volumes(OperatorFixture rig, boolean grows, String capacity) {
      this.rig = rig;
      name = rig.namespace.name();
      storageClass =
          new StorageClassBuilder()
              .withNewMetadata()
              .withName(name)
              .endMetadata()
              .withProvisioner("kubernetes.io/no-provisioner")
              .withAllowVolumeExpansion(grows)
              .build();
      rig.client.resource(storageClass).create();
      for (int i = 0; i <= PODS; i++) {
        volumes.add(rig.client.resource(volume(i, capacity)).create());
      }
    }

    private PersistentVolume volume(int number, String capacity) {
      return new PersistentVolumeBuilder()
          .withNewMetadata()
          .withName(name + "-" + number)
          .endMetadata()
          .withNewSpec()
          .withStorageClassName(name)
          .withCapacity(Map.of("storage", new Quantity(capacity)))
          .withAccessModes("ReadWriteOnce")
          .withNewHostPath()
          .withPath("/nowhere")
          .endHostPath()
          .endSpec()
          .build();
    }

    @Override
    public void close() {
      volumes.forEach(volume -> rig.client.resource(volume).delete());
      rig.client.resource(storageClass).delete();
    }
  }
}
