package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adds and removes Aerospike namespaces with a rolling restart. */
class NamespaceChangeTest {
  private static final Duration SETTLE_TIME = Duration.ofMinutes(15);

  private final SimulationEnvironment env =
      new SimulationEnvironment(new Seed(5), 300, MeshSettings.loaded());
  private final OracleSet oracles = new OracleSet(env);
  private final ClientLoad load = new ClientLoad(env);
  private final ClientLoad more = new ClientLoad(env, "more", 20, Duration.ofSeconds(1), "more");
  private final DurabilityOracle acknowledged = oracles.checkDurability(env, load.client());

  @Test
  @Tag("full")
  void newNamespaceKeepsWritesDuringSecondChange() {
    begin("test");
    want("test", "more");
    more.begin();
    env.engine().runUntil(() -> more.acknowledged() > 0, SETTLE_TIME);
    more.fill();

    env.user().spec().image("aerospike:ce-8.1.2.0").size(3);
    env.user().applySpec();

    assertHealthy();
    assertThat(more.client().acknowledged()).isGreaterThan(20);
    assertThat(more.client().lost()).isEmpty();
  }

  @Test
  void blocksEvictionsWhileOnlyOneNodeHasNamespace() {
    begin("test");
    SpecBuilder specBuilder = env.user().spec().namespaces(List.of("test", "more"));
    specBuilder.override(
        specBuilder.build().with("lifecycle", JsonObject.build().put("canary", true).build()));
    env.user().applySpec();
    env.engine().run(SETTLE_TIME);

    assertThat(
            env.kubernetes()
                .store()
                .list(ObjectKind.POD_DISRUPTION_BUDGET.kind())
                .iterator()
                .next()
                .spec()
                .text("maxUnavailable"))
        .contains("0");
  }

  @Test
  @Tag("full")
  void removesEmptyNamespaceWithoutOverride() {
    begin("test", "more");
    want("test");
    assertHealthy();
  }

  @Test
  @Tag("full")
  void renamedNamespaceBlocksUntilDataLossIsAllowed() {
    begin("test", "more");
    more.fill();
    List<Uid> before = pods();

    want("test", "moer");
    env.engine().run(SETTLE_TIME);

    assertThat(pods()).isEqualTo(before);
    assertThat(status().phaseReason())
        .contains("namespace more may hold data but was removed from the spec");
    for (StoredObject pod : env.user().pods()) {
      env.user().delete(Kinds.POD, pod.key().name());
      env.engine().run(SETTLE_TIME);
    }
    assertThat(more.client().audit())
        .as("records after manual pod deletions")
        .allMatch(AuditResult.Kept.class::isInstance);
    env.user().allowDataLoss(List.of("more"));
    assertHealthy();
  }

  @Test
  @Tag("full")
  void keepsUnreadyPodThatAloneHasNamespace() {
    begin("test");
    AtomicBoolean answers = new AtomicBoolean();
    env.kubernetes()
        .setPodBehavior(PodBehavior.readyIf(pod -> pod.isPreflightPod() || answers.get()));
    env.aerospike().mute(pod -> !pod.pod().containersReady() && !answers.get());
    want("test", "more");
    env.engine().run(SETTLE_TIME);
    List<Uid> before = pods();

    env.user().spec().image("aerospike:ce-8.1.2.0");
    env.user().applySpec();
    env.engine().run(SETTLE_TIME);

    assertThat(pods()).isEqualTo(before);
    assertThat(status().phaseReason()).contains("namespace more has an unknown replication factor");
    answers.set(true);
    assertHealthy();
  }

  @Test
  @Tag("full")
  void scaleDownFromTwoToOneKeepsAllRecords() {
    begin("test");
    env.user().spec().size(2);
    env.user().applySpec();
    assertHealthy();
    load.fill();

    env.user().spec().size(1);
    env.user().applySpec();
    env.engine().runUntil(() -> env.user().pods().size() == 1, SETTLE_TIME);
    env.engine().run(SETTLE_TIME);

    assertThat(env.user().pods()).hasSize(1);
    assertThat(load.missing()).isZero();
    assertThat(oracles.violations().all()).isEmpty();
  }

  private void begin(String... namespaces) {
    env.user().spec().size(4);
    env.operator().start();
    want(namespaces);
    env.engine().run(SETTLE_TIME);
    load.begin();
  }

  private void want(String... namespaces) {
    env.user().spec().namespaces(List.of(namespaces));
    env.user().applySpec();
  }

  private List<Uid> pods() {
    return env.user().pods().stream().map(StoredObject::uid).toList();
  }

  private ClusterStatus status() {
    return env.user().cluster().orElseThrow().clusterStatus();
  }

  private void assertHealthy() {
    env.engine().run(SETTLE_TIME);
    assertThat(status().phase()).as(status().phaseReason()).contains(ClusterPhase.COMPLETED);
    acknowledged.requireAll();
    oracles.requireRuntimeConfig(env);
    assertThat(oracles.violations().all()).isEmpty();
  }
}
