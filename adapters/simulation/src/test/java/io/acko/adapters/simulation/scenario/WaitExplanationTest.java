package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The status names the object and the cause of every wait for a pod. */
@SimulationTest
class WaitExplanationTest {

  private static final String QUOTA = "exceeded quota: q, requested: pods=1, limited: pods=0";

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);
  private final SimulationEnvironment env = cluster.env();
  private final ObjectStore store = env.kubernetes().store();
  private Optional<String> rejection = Optional.empty();

  @BeforeEach
  void rejectPodsOnDemand() {
    store.admit(
        (by, key, _) ->
            rejection
                .filter(
                    _ -> by == StoreWriter.STATEFUL_SET_CONTROLLER && key.kind().equals(Kinds.POD))
                .map(why -> WriteResponse.Rejected.because(403, "Forbidden", why)));
    cluster.spec().size(3);
    cluster.withTimeout(Duration.ofMinutes(10));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        QUOTA,
        "violates PodSecurity \"restricted:latest\"",
        "admission webhook \"policy.example.com\" denied the request",
        "serviceaccount \"db\" not found"
      })
  @Tag("full")
  void rejectedPodIsReportedUntilItIsCreated(String error) {
    rejection = Optional.of(error);
    cluster.create();

    awaitReason("demo-0-0: StatefulSet demo-0 cannot create it: " + error);
    assertThat(podFailure()).contains("PodNotCreated");
    cluster.advance(Duration.ofMinutes(1));
    long writes = cluster.apiWrites();
    cluster.advance(Duration.ofMinutes(30));
    assertThat(cluster.apiWrites()).isEqualTo(writes);
    assertThat(cluster.status().breaker().isClean()).isTrue();

    rejection = Optional.empty();
    cluster.awaitPhase(ClusterPhase.COMPLETED);
    assertThat(podFailure()).isEmpty();
  }

  @Test
  void changedCauseIsFoundWithoutAWatchEvent() {
    rejection = Optional.of(QUOTA);
    cluster.create();
    awaitReason(QUOTA);
    cluster.advance(Duration.ofMinutes(10));

    rejection = Optional.of("violates PodSecurity");

    awaitReason("violates PodSecurity");
  }

  @Test
  void rollingRestartNamesWhyItsPodDoesNotReturn() {
    cluster.create().awaitPhase(ClusterPhase.COMPLETED);
    rejection = Optional.of(QUOTA);

    // With the preflight, the operator would not have stopped the pod.
    cluster.edit(spec -> spec.protoFdMax(20_000).preflight(false));

    awaitReason("demo-0-2: StatefulSet demo-0 cannot create it: " + QUOTA);
  }

  @Test
  void unschedulablePodIsReported() {
    env.kubernetes().schedulableNodes().forEach(host -> env.kubernetes().cordon(host, true));
    cluster.create();

    awaitReason("demo-0-0: Unschedulable");

    env.kubernetes().nodes().forEach(host -> env.kubernetes().cordon(host, false));
    cluster.awaitPhase(ClusterPhase.COMPLETED);
  }

  @Test
  void pendingPvcIsReportedWithTheErrorOfItsProvisioner() {
    env.kubernetes().delayVolumesBy(Duration.ofMinutes(4));
    applyWithPvcs();

    awaitReason(
        "demo-0-0: PVC data-vol-demo-0-0 is Pending: ProvisioningFailed: failed to provision");
    cluster.awaitPhase(ClusterPhase.COMPLETED);
  }

  @Test
  void terminatingPvcIsReportedWithItsFinalizer() {
    applyWithPvcs();
    cluster.awaitPhase(ClusterPhase.COMPLETED);
    hold(Kinds.PVC, "data-vol-demo-0-1");

    env.user().delete(Kinds.PVC, "data-vol-demo-0-1");
    cluster.deletePod("demo-0-1");

    awaitReason("demo-0-1: PVC data-vol-demo-0-1 is being deleted (finalizers: example.com/hold)");
  }

  @Test
  void podOfADeletedClusterIsReported() {
    cluster.create().awaitPhase(ClusterPhase.COMPLETED);
    // The kubelet of a failed Kubernetes node does not confirm the deletion.
    env.kubernetes().failNodeOf(key(Kinds.POD, "demo-0-0"));

    recreateCluster();

    awaitReason("demo-0-0: an earlier Pod/demo-0-0 is still being deleted");
    cluster.awaitPhase(ClusterPhase.COMPLETED);
  }

  @Test
  void statefulSetOfADeletedClusterIsAWaitAndNoFailure() {
    cluster.create().awaitPhase(ClusterPhase.COMPLETED);
    hold(Kinds.STATEFUL_SET, "demo-0");

    recreateCluster();

    awaitReason(
        "an earlier StatefulSet/demo-0 is still being deleted (finalizers: example.com/hold)");
    cluster.advance(Duration.ofMinutes(30));
    assertThat(cluster.status().breaker().isClean()).isTrue();
  }

  @Test
  void podWithoutIpv4AddressIsReported() {
    env.kubernetes().useIpv6Only();
    cluster.create();

    awaitReason("demo-0-0: it has only an IPv6 address");
    assertThat(podFailure()).contains("NoIPv4Address");
  }

  private void applyWithPvcs() {
    cluster.spec().pvcs(true);
    cluster.create();
  }

  private void recreateCluster() {
    env.user().delete(Kinds.CLUSTER, "demo");
    cluster.await(() -> env.user().cluster().isEmpty());
    cluster.edit(_ -> {});
  }

  private void hold(String kind, String name) {
    JsonObject finalizers =
        JsonObject.of("finalizers", JsonArray.ofTexts(List.of("example.com/hold")));
    store.edit(
        StoreWriter.USER,
        key(kind, name),
        WriteCondition.ANY,
        body -> body.overlaidBy(JsonObject.of("metadata", finalizers)));
  }

  private static ObjectKey key(String kind, String name) {
    return new ObjectKey(kind, SimulationEnvironment.CLUSTER.namespace(), name);
  }

  private Optional<String> podFailure() {
    return cluster.status().trueCondition(ConditionType.DEGRADED).map(Condition::reason);
  }

  private void awaitReason(String text) {
    cluster.await(
        () ->
            cluster
                .status()
                .condition(ConditionType.READY)
                .filter(ready -> ready.message().contains(text))
                .isPresent());
  }
}
