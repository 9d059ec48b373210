package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests volume initialization and the deletion of local volumes. */
@WithControlPlane
class StorageEndToEndTest {
  private static final String NAME = "device-3";
  private static final int SIZE = 3;

  @Test
  @Tag("F060")
  @Tag("F063")
  void initializesVolumesOnceAndKeepsDataAcrossRestarts(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig =
            OperatorFixture.withAcceleratedTiming(controlPlane, PodHooks.none());
        PvcStateRecorder states = new PvcStateRecorder(rig)) {
      rig.applyText(yaml(SIZE, "first", ""));
      rig.awaitPhase(NAME, "Completed");
      assertThat(claims(rig)).hasSize(2 * SIZE);
      Map<String, String> uids = uids(rig);
      for (String uid : uids.values()) {
        assertThat(states.of(uid)).containsExactly("new", "initialising", "used");
      }
      assertThat(pods(rig))
          .allSatisfy(
              pod ->
                  assertThat(pod.getMetadata().getAnnotations())
                      .containsEntry("acko.io/volume-init-command", "start"));

      try (WriteStream writes = new WriteStream(rig)) {
        rig.applyText(yaml(SIZE, "second", ""));
        awaitRolled(rig, "second");
        writes.assertNothingLost();
      }

      assertThat(uids(rig)).isEqualTo(uids);
      for (String uid : uids.values()) {
        assertThat(states.of(uid)).containsExactly("new", "initialising", "used", "used");
      }
      IdleAssertions.assertNoWrites(rig);
    }
  }

  @Test
  void deletesLocalPvcsOnRestartWithoutDataLoss(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig =
            OperatorFixture.withAcceleratedTiming(controlPlane, PodHooks.none());
        PvcStateRecorder states = new PvcStateRecorder(rig)) {
      String local = "deleteLocalStorageOnRestart: true\n    localStorageClasses: [simulated]";
      rig.applyText(yaml(SIZE, "first", "").replace("  storage:", "  storage:\n    " + local));
      rig.awaitPhase(NAME, "Completed");
      Map<String, String> before = uids(rig);

      try (WriteStream writes = new WriteStream(rig)) {
        rig.applyText(yaml(SIZE, "second", "").replace("  storage:", "  storage:\n    " + local));
        awaitRolled(rig, "second");
        writes.assertNothingLost();
      }

      Map<String, String> after = uids(rig);
      assertThat(after.keySet()).isEqualTo(before.keySet());
      assertThat(after.values()).doesNotContainAnyElementsOf(before.values());
      for (String uid : after.values()) {
        assertThat(states.of(uid)).containsExactly("new", "initialising", "used");
      }
    }
  }

  /** Uses the real scheduler, so only the volume's node affinity blocks the pod. */
  @Test
  void replacesLocalPvcOfLostNodeWithoutDataLoss(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig =
        OperatorFixture.withAcceleratedTiming(controlPlane, PodHooks.none())) {
      String local = "deleteLocalStorageOnRestart: true\n    localStorageClasses: [simulated]";
      rig.applyText(yaml(SIZE, "first", "").replace("  storage:", "  storage:\n    " + local));
      rig.awaitPhase(NAME, "Completed");
      Map<String, String> before = uids(rig);

      try (WriteStream writes = new WriteStream(rig)) {
        loseNodeOf(rig, NAME + "-0-2");
        await("PVCs on another Kubernetes node")
            .atMost(OperatorFixture.TIMEOUT)
            .until(
                () ->
                    uids(rig).size() == before.size()
                        && !uids(rig).containsValue(before.get("data-device-3-0-2")));
        rig.awaitPhase(NAME, "Completed");
        writes.assertNothingLost();
      }

      assertThat(uids(rig))
          .hasSize(before.size())
          .containsEntry("data-device-3-0-0", before.get("data-device-3-0-0"));
    }
  }

  /** Pins a pod's volumes to its Kubernetes node and removes that node. */
  private static void loseNodeOf(OperatorFixture rig, String name) {
    Pod pod = rig.client.pods().inNamespace(rig.namespace.name()).withName(name).get();
    String node = pod.getSpec().getNodeName();
    claims(rig).stream()
        .filter(claim -> claim.getMetadata().getName().endsWith("-" + name))
        .map(claim -> claim.getSpec().getVolumeName())
        .forEach(
            volume ->
                rig.client
                    .persistentVolumes()
                    .withName(volume)
                    .edit(
                        one ->
                            new PersistentVolumeBuilder(one)
                                .editSpec()
                                .withNewNodeAffinity()
                                .withNewRequired()
                                .addNewNodeSelectorTerm()
                                .addNewMatchExpression()
                                .withKey("kubernetes.io/hostname")
                                .withOperator("In")
                                .withValues(node)
                                .endMatchExpression()
                                .endNodeSelectorTerm()
                                .endRequired()
                                .endNodeAffinity()
                                .endSpec()
                                .build()));
    rig.client.nodes().withName(node).delete();
    rig.client.resource(pod).withGracePeriod(0).delete();
  }

  private static void awaitRolled(OperatorFixture rig, String round) {
    await("all pods of the " + round + " round")
        .atMost(OperatorFixture.TIMEOUT)
        .until(
            () ->
                pods(rig).stream()
                        .filter(
                            pod ->
                                round.equals(
                                    pod.getSpec().getImagePullSecrets().getFirst().getName()))
                        .count()
                    == SIZE);
    rig.awaitPhase(NAME, "Completed");
  }

  private static List<Pod> pods(OperatorFixture rig) {
    return rig.client.pods().inNamespace(rig.namespace.name()).list().getItems();
  }

  private static List<PersistentVolumeClaim> claims(OperatorFixture rig) {
    return rig
        .client
        .persistentVolumeClaims()
        .inNamespace(rig.namespace.name())
        .list()
        .getItems()
        .stream()
        .sorted(Comparator.comparing(claim -> claim.getMetadata().getName()))
        .toList();
  }

  private static Map<String, String> uids(OperatorFixture rig) {
    Map<String, String> uids = new TreeMap<>();
    claims(rig)
        .forEach(claim -> uids.put(claim.getMetadata().getName(), claim.getMetadata().getUid()));
    return uids;
  }

  /** Returns the sample with the given size. Changing {@code round} causes a rolling restart. */
  private static String yaml(int size, String round, String annotations) {
    try {
      return Files.readString(Path.of("samples/device-3.yaml"))
          .replace("  name: device-3\nspec", "  name: device-3\n  " + annotations + "\nspec")
          .replace(
              "  size: 3\n",
              "  size: " + size + "\n  podSpec: {imagePullSecrets: [{name: " + round + "}]}\n");
    } catch (IOException unreadable) {
      throw new AssertionError(unreadable);
    }
  }
}
