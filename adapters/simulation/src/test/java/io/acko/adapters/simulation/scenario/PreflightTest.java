package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A change reaches the database pods only after its preflight (ADR 0063). */
class PreflightTest {
  private static final Duration SETTLE_TIME = Duration.ofMinutes(12);
  private static final String NEW_IMAGE = "aerospike:ce-8.1.2.0";

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(5), 300);
  private final OracleSet oracles = new OracleSet(env);
  private final SimulatedUser user = env.user();
  private List<Uid> original = List.of();
  private int preflights;

  @BeforeEach
  void createCluster() {
    env.kubernetes()
        .store()
        .listen(
            change -> {
              if (change.kind() == StoreChange.Kind.ADDED && change.after().isPreflightPod()) {
                preflights++;
              }
            });
    env.operator().start();
    apply();
    original = readyPods();
  }

  @AfterEach
  void leavesNoPreflightPod() {
    assertThat(env.kubernetes().store().list(Kinds.POD)).noneMatch(StoredObject::isPreflightPod);
    assertThat(oracles.violations().all()).isEmpty();
  }

  @Test
  void rejectedConfigurationReachesNoPodEvenOneThatIsRecreated() {
    env.aerospike()
        .setHosts(
            _ ->
                new HostEnvironment() {
                  @Override
                  public boolean hasDirectory(String path) {
                    return false;
                  }
                });
    user.spec().protoFdMax(20_000);
    apply();

    assertThat(status().breaker().state()).isInstanceOf(BreakerOpenState.class);
    assertThat(status().lastReconcileError()).contains("Preflight failed", "CRITICAL");
    assertThat(readyPods()).isEqualTo(original);

    user.force();
    env.engine().run(SETTLE_TIME);
    assertThat(preflights).isEqualTo(2);
    assertThat(events("PermanentError")).isEqualTo(1);

    env.aerospike().setHosts(_ -> HostEnvironment.GOOD);
    user.delete(Kinds.POD, "demo-0-0");
    env.engine().run(SETTLE_TIME);
    assertThat(user.pods())
        .hasSameSizeAs(original)
        .allSatisfy(pod -> assertThat(pod.pod().configFiles().toString()).doesNotContain("20000"));
  }

  @Test
  @Tag("full")
  void continuesAfterTheOperatorCrashesDuringThePreflight() {
    user.spec().image(NEW_IMAGE);
    user.applySpec();
    env.engine().runUntil(() -> preflights > 0, SETTLE_TIME);
    env.operator().crash();
    env.engine().run(Duration.ofMinutes(1));
    env.operator().start();

    assertRolledOut();
    assertThat(preflights).isEqualTo(1);
    assertThat(events("PreflightSkipped")).isZero();
  }

  @Test
  @Tag("full")
  void proceedsWithOneEventIfAQuotaHasNoRoom() {
    env.kubernetes()
        .store()
        .admit(
            (_, key, _) ->
                Optional.of(WriteResponse.Rejected.because(403, "Forbidden", "exceeded quota"))
                    .filter(
                        _ ->
                            ObjectNames.isPreflightPod(new ObjectRef(ObjectKind.POD, key.name()))));
    user.spec().image(NEW_IMAGE);

    assertRolledOut();
    assertThat(events("PreflightSkipped")).isEqualTo(1);
    assertThat(events("ReconcileError")).isZero();
  }

  @Test
  @Tag("full")
  void proceedsWithOneEventIfThePodCannotBeScheduled() {
    List<String> nodes = List.copyOf(env.kubernetes().schedulableNodes());
    nodes.forEach(node -> env.kubernetes().cordon(node, true));
    user.spec().image(NEW_IMAGE);
    user.applySpec();
    env.engine().runUntil(() -> events("PreflightSkipped") > 0, SETTLE_TIME);
    nodes.forEach(node -> env.kubernetes().cordon(node, false));

    assertRolledOut();
    assertThat(preflights).isEqualTo(1);
    assertThat(events("PreflightSkipped")).isEqualTo(1);
  }

  private void assertRolledOut() {
    apply();
    assertThat(status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(readyPods()).hasSameSizeAs(original).doesNotContainAnyElementsOf(original);
  }

  private void apply() {
    user.applySpec();
    env.engine().run(SETTLE_TIME);
  }

  private ClusterStatus status() {
    return user.cluster().orElseThrow().clusterStatus();
  }

  private List<Uid> readyPods() {
    return user.pods().stream().filter(pod -> pod.pod().ready()).map(StoredObject::uid).toList();
  }

  private long events(String reason) {
    return env.kubernetes().store().list(Kinds.EVENT).stream()
        .filter(event -> event.body().text("reason").equals(Optional.of(reason)))
        .count();
  }
}
