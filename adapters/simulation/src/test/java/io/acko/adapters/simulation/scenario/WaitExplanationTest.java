package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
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
class WaitExplanationTest {

  private static final String QUOTA = "exceeded quota: q, requested: pods=1, limited: pods=0";

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(7), 20_000);
  private final ObjectStore store = env.kubernetes().store();
  private Optional<String> rejection = Optional.empty();

  @BeforeEach
  void startOperator() {
    store.admit(
        (by, key, _) ->
            rejection
                .filter(
                    _ -> by == StoreWriter.STATEFUL_SET_CONTROLLER && key.kind().equals(Kinds.POD))
                .map(why -> WriteResponse.Rejected.because(403, "Forbidden", why)));
    env.user().spec().size(3);
    env.operator().start();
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
    env.user().applySpec();

    awaitReason("demo-0-0: StatefulSet demo-0 cannot create it: " + error);
    assertThat(podFailure()).contains("PodNotCreated");
    env.engine().run(Duration.ofMinutes(1));
    long writes = env.kubernetes().api().calls();
    env.engine().run(Duration.ofMinutes(30));
    assertThat(env.kubernetes().api().calls()).isEqualTo(writes);
    assertThat(status().breaker().isClean()).isTrue();

    rejection = Optional.empty();
    awaitCompleted();
    assertThat(podFailure()).isEmpty();
  }

  @Test
  void changedCauseIsFoundWithoutAWatchEvent() {
    rejection = Optional.of(QUOTA);
    env.user().applySpec();
    awaitReason(QUOTA);
    env.engine().run(Duration.ofMinutes(10));

    rejection = Optional.of("violates PodSecurity");

    awaitReason("violates PodSecurity");
  }

  @Test
  void rollingRestartNamesWhyItsPodDoesNotReturn() {
    env.user().applySpec();
    awaitCompleted();
    rejection = Optional.of(QUOTA);

    env.user().spec().protoFdMax(20_000);
    env.user().applySpec();

    awaitReason("demo-0-2: StatefulSet demo-0 cannot create it: " + QUOTA);
  }

  @Test
  void unschedulablePodIsReported() {
    env.kubernetes().schedulableNodes().forEach(host -> env.kubernetes().cordon(host, true));
    env.user().applySpec();

    awaitReason("demo-0-0: Unschedulable");

    env.kubernetes().cordon("host-a", false);
    awaitCompleted();
  }

  @Test
  void pendingPvcIsReportedWithTheErrorOfItsProvisioner() {
    env.kubernetes().delayVolumesBy(Duration.ofMinutes(4));
    applyWithPvcs();

    awaitReason(
        "demo-0-0: PVC data-vol-demo-0-0 is Pending: ProvisioningFailed: failed to provision");
    awaitCompleted();
  }

  @Test
  void terminatingPvcIsReportedWithItsFinalizer() {
    applyWithPvcs();
    awaitCompleted();
    hold(Kinds.PVC, "data-vol-demo-0-1");

    env.user().delete(Kinds.PVC, "data-vol-demo-0-1");
    env.user().delete(Kinds.POD, "demo-0-1");

    awaitReason("demo-0-1: PVC data-vol-demo-0-1 is being deleted (finalizers: example.com/hold)");
  }

  @Test
  void podOfADeletedClusterIsReported() {
    env.user().applySpec();
    awaitCompleted();
    // The kubelet of a failed Kubernetes node does not confirm the deletion.
    env.kubernetes().failNodeOf(key(Kinds.POD, "demo-0-0"));

    recreateCluster();

    awaitReason("demo-0-0: an earlier Pod/demo-0-0 is still being deleted");
    awaitCompleted();
  }

  @Test
  void statefulSetOfADeletedClusterIsAWaitAndNoFailure() {
    env.user().applySpec();
    awaitCompleted();
    hold(Kinds.STATEFUL_SET, "demo-0");

    recreateCluster();

    awaitReason(
        "an earlier StatefulSet/demo-0 is still being deleted (finalizers: example.com/hold)");
    env.engine().run(Duration.ofMinutes(30));
    assertThat(status().breaker().isClean()).isTrue();
  }

  @Test
  void podWithoutIpv4AddressIsReported() {
    env.kubernetes().useIpv6Only();
    env.user().applySpec();

    awaitReason("demo-0-0: it has only an IPv6 address");
    assertThat(podFailure()).contains("NoIPv4Address");
  }

  private void applyWithPvcs() {
    env.user().spec().pvcs(true);
    env.user().applySpec();
  }

  private void recreateCluster() {
    env.user().delete(Kinds.CLUSTER, "demo");
    await(() -> env.user().cluster().isEmpty());
    env.user().applySpec();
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
    return status().trueCondition(ConditionType.DEGRADED).map(Condition::reason);
  }

  private void awaitReason(String text) {
    await(
        () ->
            status()
                .condition(ConditionType.READY)
                .filter(ready -> ready.message().contains(text))
                .isPresent());
  }

  private void awaitCompleted() {
    await(() -> status().phase().equals(Optional.of(ClusterPhase.COMPLETED)));
  }

  private ClusterStatus status() {
    return env.user().cluster().map(StoredObject::clusterStatus).orElse(ClusterStatus.NONE);
  }

  private void await(SimulationEngine.Condition condition) {
    boolean met = env.engine().runUntil(condition, Duration.ofMinutes(10));
    assertThat(met).as("%s: %s", status().phase(), status().phaseReason()).isTrue();
  }
}
