package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Changes that lose no record finish without consent, and the oracle notices a needless request.
 */
@Tag("full")
class ConsentTest {
  private static final Duration SETTLE_TIME = Duration.ofMinutes(15);
  private static final long MEBIBYTE = 1 << 20;
  private static final String IMAGE = "aerospike:ce-8.1.2.0";

  private final SimulationEnvironment env =
      new SimulationEnvironment(new Seed(5), 300, MeshSettings.loaded());
  private final OracleSet oracles = new OracleSet(env);
  private final ClientLoad load = new ClientLoad(env);
  private final SpecBuilder spec = env.user().spec();

  @ParameterizedTest(name = "the server has started: {0}")
  @ValueSource(booleans = {false, true})
  void singleNodeTakesASecondEditDuringItsRestart(boolean hasStarted) {
    spec.size(1).pvcs(true);
    begin();
    List<Uid> before = pods();
    spec.protoFdMax(14_000);
    env.user().applySpec();
    env.engine()
        .runUntil(
            () ->
                env.user().pods().stream()
                    .anyMatch(
                        pod ->
                            !before.contains(pod.uid())
                                && (!hasStarted || env.aerospike().server(pod.key()).isPresent())),
            SETTLE_TIME);

    assertThat(pods()).isNotEmpty().isNotEqualTo(before);
    spec.protoFdMax(13_000);
    env.user().applySpec();

    assertCompleted();
    assertThat(env.kubernetes().store().list(ObjectKind.CONFIG_MAP.kind()))
        .noneMatch(map -> map.metadata().toString().contains("superseded"));
  }

  @ParameterizedTest(name = "from {0} pods")
  @ValueSource(ints = {2, 4})
  void scaleDownToOnePodKeepsRecordsInMemory(int size) {
    spec.size(size);
    begin();

    spec.size(1).protoFdMax(14_000);
    env.user().applySpec();

    assertCompleted();
  }

  @Test
  void scaleDownToOnePodAppliesTheFixForAFailingPod() {
    spec.size(2).pvcs(true);
    begin();
    spec.preflight(false).unschedulable(true);
    env.user().applySpec();
    env.engine().run(SETTLE_TIME);
    assertThat(status().phase()).isNotEqualTo(Optional.of(ClusterPhase.COMPLETED));

    spec.size(1).unschedulable(false).image(IMAGE);
    env.user().applySpec();

    assertCompleted();
  }

  @ParameterizedTest(name = "preflight: {0}")
  @ValueSource(booleans = {false, true})
  void singleNodeTakesCorrectionsAroundItsHibernation(boolean preflight) {
    spec.size(1).pvcs(true).preflight(preflight);
    begin();
    apply(spec.hibernated(true), ClusterPhase.HIBERNATED);
    apply(spec.extraBytes(2 * MEBIBYTE), ClusterPhase.HIBERNATED);
    apply(spec.extraBytes(MEBIBYTE).hibernated(false), ClusterPhase.COMPLETED);

    apply(spec.hibernated(true), ClusterPhase.HIBERNATED);
    apply(spec.registry(StoredObject.EMPTY_REGISTRY).hibernated(false), ClusterPhase.SCALING_UP);
    apply(spec.registry(""), ClusterPhase.COMPLETED);

    assertCompleted();
  }

  @Test
  void smallerFilesAreRejectedButDoNotBlockTheResume() {
    spec.size(1).pvcs(true);
    begin();
    apply(spec.hibernated(true), ClusterPhase.HIBERNATED);
    apply(spec.extraBytes(-MEBIBYTE), ClusterPhase.BACKOFF_ACTIVE);

    apply(spec.hibernated(false), ClusterPhase.BACKOFF_ACTIVE);
    assertThat(status().operatorState().hibernation()).isEmpty();
    assertThat(load.missing()).isZero();

    apply(spec.extraBytes(0), ClusterPhase.COMPLETED);
    assertCompleted();
  }

  @Test
  void factorOfOneFollowsAnUpgradeAndPrecedesTheHibernation() {
    spec.size(3).pvcs(true);
    begin();

    apply(spec.size(1).image(IMAGE).hibernated(true), ClusterPhase.HIBERNATED);
    apply(spec.hibernated(false), ClusterPhase.COMPLETED);

    assertCompleted();
  }

  @Test
  void factorOfOneRestartsNoPod() {
    spec.size(3).pvcs(true);
    begin();
    List<Uid> before = pods();

    spec.replicationFactor(1);
    env.user().applySpec();
    assertCompleted();

    assertThat(pods()).isEqualTo(before);
  }

  @Test
  void factorOfOneFollowsAnUpgradeWithoutAnAlarm() {
    spec.size(3);
    begin();
    oracles.checkAlarms(env).expect("EvictionWouldLoseData");

    spec.replicationFactor(1).image(IMAGE);
    env.user().applySpec();

    assertCompleted();
  }

  @Test
  void oracleDetectsARequestThatNoLossJustifies() {
    spec.size(1).pvcs(true);
    begin();
    env.operator().injectedBug(InjectedBugs.alteringStatus(ConsentTest::askingForConsent));

    spec.protoFdMax(14_000);
    env.user().applySpec();
    env.engine().run(SETTLE_TIME);

    assertThat(oracles.violations().all())
        .extracting(OracleViolation::oracle)
        .contains("ConsentOracle");
  }

  @Test
  void oracleAcceptsARequestForRecordsInMemory() {
    spec.size(1);
    begin();

    spec.protoFdMax(14_000);
    env.user().applySpec();
    env.engine().run(SETTLE_TIME);

    assertThat(status().trueCondition(ConditionType.DISRUPTION_BLOCKED).orElseThrow().message())
        .contains("to accept the data loss");
    assertThat(oracles.violations().all()).isEmpty();
  }

  private static ClusterStatus askingForConsent(ClusterStatus status) {
    SortedMap<ConditionType, Condition> conditions = new TreeMap<>(status.conditions());
    conditions.put(
        ConditionType.DISRUPTION_BLOCKED,
        new Condition(
            ConditionType.DISRUPTION_BLOCKED,
            Condition.Status.TRUE,
            "LastReplica",
            new DataLossOverride(SimulationEnvironment.CLUSTER, "", "0", List.of())
                .hint(List.of("test")),
            status.observedGeneration(),
            Instant.EPOCH));
    return status.toBuilder().conditions(conditions).build();
  }

  private void begin() {
    env.operator().start();
    env.user().applySpec();
    // The user of a cluster that is created with one pod would consent to every loss.
    env.user().allowDataLoss(List.of());
    env.engine().run(SETTLE_TIME);
    load.fill();
  }

  private void apply(SpecBuilder edited, ClusterPhase expected) {
    env.user().applySpec();
    env.engine().run(SETTLE_TIME.multipliedBy(2));
    assertThat(status().phase())
        .as("%s: %s", status().phaseReason(), edited.build())
        .contains(expected);
  }

  private void assertCompleted() {
    env.engine().run(SETTLE_TIME.multipliedBy(2));
    assertThat(status().phase()).as(status().phaseReason()).contains(ClusterPhase.COMPLETED);
    assertThat(env.user().pods()).hasSize(spec.size());
    assertThat(load.acknowledged()).isPositive();
    assertThat(load.missing()).isZero();
    oracles.requireRuntimeConfig(env);
    assertThat(oracles.violations().all()).isEmpty();
  }

  private List<Uid> pods() {
    return env.user().pods().stream().map(StoredObject::uid).toList();
  }

  private ClusterStatus status() {
    return env.user().cluster().orElseThrow().clusterStatus();
  }
}
