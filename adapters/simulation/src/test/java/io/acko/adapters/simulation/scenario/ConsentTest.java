package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import io.acko.adapters.simulation.oracle.ProblemText;
import io.acko.application.reconcile.NodePoll;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Changes that lose no record finish without consent, and the oracle notices a needless request.
 */
@Tag("full")
@SimulationTest
class ConsentTest {
  private static final Duration SETTLE_TIME = Duration.ofMinutes(15);
  private static final long MEBIBYTE = 1 << 20;
  private static final String IMAGE = "aerospike:ce-8.1.2.0";

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5, MeshSettings.loaded());
  private final SimulationEnvironment env = cluster.env();

  @ParameterizedTest(name = "the server has started: {0}")
  @ValueSource(booleans = {false, true})
  void singleNodeTakesASecondEditDuringItsRestart(boolean hasStarted) {
    cluster.spec().size(1).pvcs(true);
    begin();
    List<String> before = cluster.podUids();
    cluster.edit(spec -> spec.protoFdMax(14_000));
    cluster
        .withTimeout(SETTLE_TIME)
        .await(
            () ->
                env.user().pods().stream()
                    .anyMatch(
                        pod ->
                            !before.contains(pod.uid().text())
                                && (!hasStarted || env.aerospike().server(pod.key()).isPresent())));

    assertThat(cluster.podUids()).isNotEmpty().isNotEqualTo(before);
    cluster.edit(spec -> spec.protoFdMax(13_000));

    assertCompleted();
    assertThat(env.kubernetes().store().list(ObjectKind.CONFIG_MAP.kind()))
        .noneMatch(map -> map.metadata().toString().contains("superseded"));
  }

  @ParameterizedTest(name = "from {0} pods")
  @ValueSource(ints = {2, 4})
  void scaleDownToOnePodKeepsRecordsInMemory(int size) {
    cluster.spec().size(size);
    begin();

    cluster.edit(spec -> spec.size(1).protoFdMax(14_000));

    assertCompleted();
  }

  @Test
  void scaleDownToOnePodAppliesTheFixForAFailingPod() {
    cluster.spec().size(2).pvcs(true);
    begin();
    cluster.edit(spec -> spec.preflight(false).unschedulable(true)).advance(SETTLE_TIME);
    assertThat(cluster.status().phase()).isNotEqualTo(Optional.of(ClusterPhase.COMPLETED));

    cluster.edit(spec -> spec.size(1).unschedulable(false).image(IMAGE));

    assertCompleted();
  }

  @ParameterizedTest(name = "preflight: {0}")
  @ValueSource(booleans = {false, true})
  void singleNodeTakesCorrectionsAroundItsHibernation(boolean preflight) {
    cluster.spec().size(1).pvcs(true).preflight(preflight);
    begin();
    apply(spec -> spec.hibernated(true), ClusterPhase.HIBERNATED);
    apply(spec -> spec.extraBytes(2 * MEBIBYTE), ClusterPhase.HIBERNATED);
    apply(spec -> spec.extraBytes(MEBIBYTE).hibernated(false), ClusterPhase.COMPLETED);

    apply(spec -> spec.hibernated(true), ClusterPhase.HIBERNATED);
    apply(
        spec -> spec.registry(StoredObject.EMPTY_REGISTRY).hibernated(false),
        ClusterPhase.SCALING_UP);
    apply(spec -> spec.registry(""), ClusterPhase.COMPLETED);

    assertCompleted();
  }

  @Test
  void smallerFilesAreRejectedButDoNotBlockTheResume() {
    cluster.spec().size(1).pvcs(true);
    begin();
    apply(spec -> spec.hibernated(true), ClusterPhase.HIBERNATED);
    apply(spec -> spec.extraBytes(-MEBIBYTE), ClusterPhase.BACKOFF_ACTIVE);

    apply(spec -> spec.hibernated(false), ClusterPhase.BACKOFF_ACTIVE);
    assertThat(cluster.status().operatorState().hibernation()).isEmpty();
    assertThat(cluster.client().missing()).isZero();

    apply(spec -> spec.extraBytes(0), ClusterPhase.COMPLETED);
    assertCompleted();
  }

  @Test
  void factorOfOneFollowsAnUpgradeAndPrecedesTheHibernation() {
    cluster.spec().size(3).pvcs(true);
    begin();

    apply(spec -> spec.size(1).image(IMAGE).hibernated(true), ClusterPhase.HIBERNATED);
    apply(spec -> spec.hibernated(false), ClusterPhase.COMPLETED);

    assertCompleted();
  }

  @Test
  void factorOfOneRestartsNoPod() {
    cluster.spec().size(3).pvcs(true);
    begin();
    List<String> before = cluster.podUids();

    cluster.edit(spec -> spec.replicationFactor(1));
    assertCompleted();

    assertThat(cluster.podUids()).isEqualTo(before);
  }

  @Test
  void factorOfOneFollowsAnUpgradeWithoutAnAlarm() {
    cluster.spec().size(3);
    begin();
    cluster.oracles().checkAlarms(env).expect("EvictionWouldLoseData");

    cluster.edit(spec -> spec.replicationFactor(1).image(IMAGE));

    assertCompleted();
  }

  @Test
  void renameOfTheDataFileRaisesNoAlarm() {
    cluster.spec().size(3).pvcs(true);
    begin();
    cluster.oracles().checkAlarms(env);

    cluster.edit(spec -> spec.storageEngine(JsonObject.of("file", "/opt/aerospike/data/new.dat")));
    // The start script ends its first run only if the ConfigMap still lists the pod as a member.
    cluster.await(() -> env.user().pods().stream().anyMatch(StoredObject::terminating));
    env.operator().stop();
    cluster.await(
        () -> env.user().pods().stream().anyMatch(pod -> pod.pod().reportedMissingData()));
    env.operator().start();

    assertCompleted();
    assertThat(cluster.status().restarts()).hasSize(3);
  }

  @Test
  void oracleDetectsARequestThatNoLossJustifies() {
    cluster.spec().size(1).pvcs(true);
    begin();
    cluster.expectViolations("ConsentOracle");
    env.operator().injectedBug(InjectedBugs.alteringStatus(ConsentTest::askingForConsent));

    // The operator keeps correcting the altered status, so a longer run exceeds its write budget.
    cluster.edit(spec -> spec.protoFdMax(14_000)).advance(Duration.ofMinutes(4));
  }

  @Test
  void oracleAcceptsARequestForRecordsInMemory() {
    cluster.spec().size(1);
    begin();

    cluster.edit(spec -> spec.protoFdMax(14_000)).advance(SETTLE_TIME);

    assertThat(cluster.status().problems().toString())
        .contains("accept the data loss", "allow-data-loss=test@");
  }

  @Test
  void drainOfTheOnlyPodInMemoryWaitsForConsentEachTime() {
    cluster.spec().size(1);
    begin();
    cluster.advance(NodePoll.INTERVAL.plusSeconds(2));
    assertThat(drain()).isFalse();
    assertThat(Headline.of(cluster.status()).state()).isEqualTo(Headline.State.HEALTHY);

    String refusal =
        ProblemText.withoutAction(
            cluster.status().problem(Reason.EVICTION_WOULD_LOSE_DATA).orElseThrow());
    String consent = refusal.replaceFirst("(?s).*allow-data-loss=([^@]+@\\w+).*", "$1");
    env.user().annotate(DataLossOverride.ANNOTATION, consent);
    cluster.advance(Duration.ofSeconds(5));
    assertThat(drain()).isTrue();
    cluster.advance(SETTLE_TIME);
    assertThat(cluster.client().missing()).isPositive();
    cluster.acceptDataLoss("test");
    assertThat(cluster.status().problem(Reason.EVICTION_WOULD_LOSE_DATA)).as("empty").isEmpty();

    cluster.writeRecords(40);
    cluster.advance(SETTLE_TIME);
    assertThat(drain()).as("the consent has expired").isFalse();
  }

  @Test
  void oracleDetectsADrainThatErasesTheOnlyCopy() {
    cluster.spec().size(1);
    begin();
    cluster.advance(SETTLE_TIME);
    cluster.expectViolations("EvictionOracle");
    env.operator().stop();
    env.user().delete(ObjectKind.POD_DISRUPTION_BUDGET.kind(), "demo-pdb");

    assertThat(
            new EvictionApi(env.kubernetes().store())
                .evict(StoreWriter.DRAIN, env.user().pods().getFirst().key(), WriteCondition.ANY))
        .isInstanceOf(WriteResponse.Accepted.class);
  }

  private boolean drain() {
    return new NodeFaults(env).drain(env.user().pods().getFirst());
  }

  private static ClusterStatus askingForConsent(ClusterStatus status) {
    LastResort offer =
        new DataLossOverride(SimulationEnvironment.CLUSTER, "", "0", List.of())
            .offer(List.of("test"), DataLossOverride.Loss.RECORDS);
    Problem request = new Problem(Reason.LAST_REPLICA, "", Obstacle.of("the last replica", offer));
    return status.toBuilder().problems(List.of(request)).build();
  }

  private void begin() {
    cluster.create();
    // The user of a cluster that is created with one pod would consent to every loss.
    env.user().allowDataLoss(List.of());
    cluster.advance(SETTLE_TIME);
    cluster.writeRecords(40);
  }

  private void apply(Consumer<SpecBuilder> change, ClusterPhase expected) {
    cluster.edit(change).advance(SETTLE_TIME.multipliedBy(2));
    assertThat(cluster.status().phase())
        .as("%s: %s", cluster.status().phaseReason(), cluster.spec().build())
        .contains(expected);
  }

  private void assertCompleted() {
    cluster.advance(SETTLE_TIME.multipliedBy(2));
    assertThat(cluster.status().phase())
        .as(cluster.status().phaseReason())
        .contains(ClusterPhase.COMPLETED);
    assertThat(env.user().pods()).hasSize(cluster.spec().size());
    assertThat(cluster.client().acknowledged()).isPositive();
    assertThat(cluster.client().missing()).isZero();
    cluster.oracles().requireRuntimeConfig(env);
  }
}
