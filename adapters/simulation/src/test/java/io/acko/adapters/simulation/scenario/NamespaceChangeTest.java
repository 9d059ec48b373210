package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.Verdict;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.domain.disruption.DataLossOverride;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Namespaces come and go by a roll, during which the servers do not have the same ones. */
class NamespaceChangeTest {
  private static final Duration LONG_ENOUGH = Duration.ofMinutes(15);

  private final SimulationEnvironment stage =
      new SimulationEnvironment(new Seed(5), 300, MeshSettings.laden());
  private final OracleSet jury = new OracleSet(stage);
  private final ClientLoad load = new ClientLoad(stage);
  private final ClientLoad more = new ClientLoad(stage, "more", 20, Duration.ofSeconds(1), "more");
  private final DurabilityOracle acknowledged = jury.judge(stage, load.client());

  @Test
  void oneThatIsAddedKeepsWhatIsWrittenToItsFirstServerAlsoIfAnotherChangeComesBetween() {
    begin("test");
    want("test", "more");
    more.begin();
    stage.world().runUntil(() -> more.acknowledged() > 0, LONG_ENOUGH);
    more.fill();

    stage.user().sheet().image("aerospike:ce-8.1.2.0").size(3);
    stage.user().applySheet();

    assertWhole();
    assertThat(more.client().acknowledged()).isGreaterThan(20);
    assertThat(more.client().lost()).isEmpty();
  }

  @Test
  void othersEvictNobodyWhileOneServerAloneHasIt() {
    begin("test");
    SpecBuilder sheet = stage.user().sheet().namespaces(List.of("test", "more"));
    sheet.whole(sheet.spec().with("lifecycle", JsonObject.build().put("canary", true).build()));
    stage.user().applySheet();
    stage.world().run(LONG_ENOUGH);

    assertThat(
            stage
                .kubernetes()
                .store()
                .list(ObjectKind.POD_DISRUPTION_BUDGET.kind())
                .iterator()
                .next()
                .spec()
                .text("maxUnavailable"))
        .contains("0");
  }

  @Test
  void oneWithoutRecordsGoesWithoutAQuestion() {
    begin("test", "more");
    want("test");
    assertWhole();
  }

  @Test
  void noPodIsTakenForAMistypedNameUntilItsRecordsAreGivenUp() {
    begin("test", "more");
    more.fill();
    List<Uid> before = pods();

    want("test", "moer");
    stage.world().run(LONG_ENOUGH);

    assertThat(pods()).isEqualTo(before);
    assertThat(status().phaseReason())
        .contains("namespace more may hold data but was removed from the spec");
    for (StoredObject pod : stage.user().pods()) {
      stage.user().delete(Kinds.POD, pod.key().name());
      stage.world().run(LONG_ENOUGH);
    }
    assertThat(more.client().audit())
        .as("whoever makes pods anew")
        .allMatch(Verdict.Kept.class::isInstance);
    stage.user().annotate(DataLossOverride.ANNOTATION, "more");
    assertWhole();
  }

  @Test
  void itsOnlyServerIsNotRepairedAwayWhileOnlyItsProbeFails() {
    begin("test");
    AtomicBoolean answers = new AtomicBoolean();
    stage.kubernetes().decideFatesBy(PodBehavior.readyIf(_ -> answers.get()));
    want("test", "more");
    stage.world().run(LONG_ENOUGH);
    List<Uid> before = pods();

    stage.user().sheet().image("aerospike:ce-8.1.2.0");
    stage.user().applySheet();
    stage.world().run(LONG_ENOUGH);

    assertThat(pods()).isEqualTo(before);
    assertThat(status().phaseReason()).contains("namespace more has an unknown replication factor");
    answers.set(true);
    assertWhole();
  }

  @Test
  void aShrinkToOnePodDropsNoSecondCopyBeforeItHasAsked() {
    begin("test");
    load.fill();

    stage.user().sheet().size(1);
    stage.user().applySheet();
    stage.world().run(LONG_ENOUGH);
    stage.user().delete(Kinds.POD, "demo-0-1");
    stage.world().run(LONG_ENOUGH);

    assertThat(status().phaseReason()).contains("replication factor 1 during a scale-down");
    stage.user().sheet().size(4);
    stage.user().applySheet();
    assertWhole();
  }

  private void begin(String... namespaces) {
    stage.user().sheet().size(4);
    stage.operator().start();
    want(namespaces);
    stage.world().run(LONG_ENOUGH);
    load.begin();
  }

  private void want(String... namespaces) {
    stage.user().sheet().namespaces(List.of(namespaces));
    stage.user().applySheet();
  }

  private List<Uid> pods() {
    return stage.user().pods().stream().map(StoredObject::uid).toList();
  }

  private ClusterStatus status() {
    return stage.user().cluster().orElseThrow().clusterStatus();
  }

  private void assertWhole() {
    stage.world().run(LONG_ENOUGH);
    assertThat(status().phase()).as(status().phaseReason()).contains(ClusterPhase.COMPLETED);
    acknowledged.requireAll();
    jury.requireSettings(stage);
    assertThat(jury.findings().all()).isEmpty();
  }
}
