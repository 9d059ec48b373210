package io.acko.adapters.simulation.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.mapping.PodMapping;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.domain.Doc;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ObjectNames;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks what the operator's mapping concludes from the report of a simulated pod. */
class PodSerializerTest {
  private static final ObjectKey POD = new ObjectKey(Kinds.POD, "default", "demo-0-0");
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
  private static final String IP = "10.0.0.1";
  private static final PodState STARTED = PodState.PENDING.boundTo("host-a").started(IP, NOW);
  private static final PodState READY = STARTED.probed(true, false, NOW);
  private static final PodState KILLED = READY.failing("Error", ContainerExit.KILLED, NOW);

  private final ObjectStore store = new ObjectStore(new SimulationEngine(new Seed(1), 10));

  @Test
  void runIdChangesWithTheContainerAndNotWithTheAddress() {
    create("{}", "");
    assertThat(runId(PodState.PENDING)).isEmpty();

    Optional<String> first = runId(READY);

    assertThat(first).isPresent();
    assertThat(runId(KILLED)).isEqualTo(first);
    assertThat(runId(KILLED.started(IP, NOW))).isPresent().isNotEqualTo(first);
  }

  @Test
  void crashIsAProblemUntilTheNextContainerIsReady() {
    create("{}", "");
    PodState restarted = KILLED.started(IP, NOW);

    assertThat(observe(KILLED).server()).isEqualTo(ServerContainerState.ENDED);
    assertThat(observe(restarted).containers().problem()).isPresent();
    assertThat(observe(restarted.probed(true, false, NOW)).containers().problem()).isEmpty();
  }

  @Test
  void onlyTheFirstReportOfMissingDataIsAPlannedEnd() {
    create("{}", "");
    ContainerExit report = new ContainerExit(0, PodProblem.DATA_MISSING + " /data/test.dat");
    PodState first = STARTED.failing(PodProblem.CRASH_LOOP, report, NOW);

    assertThat(observe(first).server()).isEqualTo(ServerContainerState.ABSENT);
    assertThat(observe(first).containers().reportedMissingData()).isTrue();
    assertThat(observe(first.failing(PodProblem.CRASH_LOOP, report, NOW)).server())
        .isEqualTo(ServerContainerState.ENDED);
  }

  @Test
  void lostNodeDiffersFromAGateThatTheKubeletHasNotSeenYet() {
    create("{}", ", readinessGates: [{conditionType: " + ObjectNames.READINESS_GATE + "}]");
    PodState justOpened = STARTED.probed(true, true, NOW).gated(true);

    assertThat(observe(justOpened).server()).isEqualTo(ServerContainerState.READY);
    assertThat(observe(justOpened.probed(true, true, NOW).unreachable(NOW)).server())
        .isEqualTo(ServerContainerState.UNKNOWN);
  }

  @Test
  void watchSeesTheGracePeriodOfATerminatingPodDropToZero() {
    create("{}", "");
    var _ = observe(READY);
    List<Boolean> forced = new ArrayList<>();
    store.listen(change -> forced.add(read(change.after()).forceDeleted()));

    var _ = store.delete(StoreWriter.USER, POD, WriteCondition.ANY);
    var _ = store.deleteByForce(StoreWriter.USER, POD, WriteCondition.ANY);

    assertThat(forced).containsExactly(false, true, true);
    assertThat(store.get(POD)).isEmpty();
  }

  @Test
  void finalizerKeepsAForceDeletedPod() {
    create("{finalizers: [example.com/keep]}", "");

    var _ = store.deleteByForce(StoreWriter.USER, POD, WriteCondition.ANY);

    assertThat(observe(READY).forceDeleted()).isTrue();
  }

  private void create(String metadata, String moreSpec) {
    JsonObject pod =
        Doc.of(
            "{metadata: %s, spec: {containers: [{name: aerospike-server, image: aerospike}]%s}}"
                .formatted(metadata, moreSpec));
    assertThat(store.create(StoreWriter.USER, POD, pod)).isInstanceOf(WriteResponse.Accepted.class);
  }

  private Optional<String> runId(PodState state) {
    return observe(state).containers().containerRunId();
  }

  private ObservedPod observe(PodState state) {
    var _ = store.updateStatus(StoreWriter.KUBELET, POD, WriteCondition.ANY, state);
    return read(store.get(POD).orElseThrow());
  }

  private static ObservedPod read(StoredObject pod) {
    return PodMapping.read(PodSerializer.of(pod));
  }
}
