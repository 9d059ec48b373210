package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.WriteQueue;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.oracle.FittingChangeOracle;
import io.acko.adapters.simulation.oracle.ProblemText;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.pod.migration.MigrationTimes;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes at 55 %, of which two have no room for all records. */
@SimulationTest
class MigrationHoldScenarioTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(40);
  private static final Duration DEADLINE = Duration.ofMinutes(3);
  private static final Duration REACTION = Duration.ofSeconds(6);
  private static final String IMAGE = "aerospike:ce-8.1.2.0";

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5, MeshSettings.slow());
  private final SpecBuilder spec = cluster.spec().gracePeriodSeconds(10).preflight(false);

  private final List<Server> holding = new ArrayList<>();
  private int holds;
  private int mostThreads;
  private boolean stoppedWrites;

  enum Operator {
    RUNNING,
    STOPPED,
    PAUSED,
    BREAKER_OPEN
  }

  @Test
  void drainWithoutTheOperatorHoldsUntilThePodIsBack() {
    startFilledTo(55);
    cluster.stopOperator();

    drain();
    cluster.await(() -> servers().getFirst().clusterView().size() == 3);
    cluster.advance(REACTION);

    assertThat(servers())
        .allMatch(server -> server.migrateThreads() > 0 && server.migrateMaxIncoming() > 0);
    cluster.await(new TrueClusterHealth(cluster.env())::isHealthy).advance(REACTION);
    cluster.oracles().requireRuntimeConfig(cluster.env());
    assertUnharmed();
  }

  @ParameterizedTest
  @CsvSource({"false,false", "true,false", "true,true"})
  @Tag("full")
  void upgradeHoldsForEachPod(boolean pvcs, boolean refill) {
    spec.pvcs(pvcs).refill(refill);
    startFilledTo(55);

    apply(() -> spec.image(IMAGE));

    assertThat(holds).isEqualTo(3 * 2);
    assertUnharmed();
  }

  @ParameterizedTest
  @CsvSource({"Auto,2,8", "Fast,6,8", "Unchanged,0,0"})
  @Tag("full")
  void upgradeWithRoomOnlyChangesTheSpeed(String speed, int least, int most) {
    spec.migrationSpeed(speed);
    startFilledTo(30);

    apply(() -> spec.image(IMAGE));

    assertThat(holds).isZero();
    assertThat(mostThreads).isBetween(least, most);
    assertUnharmed();
  }

  @Test
  @Tag("full")
  void higherSpeedEndsWithoutTheOperator() {
    startFilledTo(30);
    cluster.edit(it -> it.size(4));
    cluster.await(() -> mostThreads > 1);

    cluster.stopOperator();
    cluster.await(new TrueClusterHealth(cluster.env())::isHealthy);
    cluster.advance(REACTION);

    assertUnharmed();
  }

  @Test
  @Tag("full")
  void usersSpeedIsRestoredAndNeverRaised() {
    spec.serviceParameter(MigrationRequest.THREADS, 2)
        .serviceParameter(MigrationRequest.INCOMING, 6);
    startFilledTo(55);

    apply(() -> spec.image(IMAGE));

    assertThat(holds).isPositive();
    assertThat(mostThreads).isEqualTo(2);
    assertUnharmed();
  }

  @Test
  @Tag("full")
  void delayedRequestDoesNotRaiseTheUsersSpeed() {
    spec.serviceParameter(MigrationRequest.THREADS, 2);
    startFilledTo(30);
    assertThat(evict()).isTrue();
    cluster.await(() -> servers().stream().allMatch(Server::hasMigrationsLeft));

    cluster.stopOperator();
    send(MigrationRequest.FASTER);

    assertThat(servers()).anyMatch(Server::hasMigrationsLeft);
    assertThat(servers())
        .allMatch(server -> server.migrateThreads() == 2 && server.migrateMaxIncoming() == 4);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Auto", "Fast"})
  @Tag("full")
  void fillAfterACrashIsSpedUpWithoutTheOperatorAndSparesASlowDisk(String speed) {
    spec.pvcs(true).migrationSpeed(speed);
    startFilledTo(30);
    cluster.writeRecords(20_000).stopOperator();
    List<WriteQueue> queues =
        servers().stream()
            .map(server -> server.namespaces().getFirst().counters().queue())
            .toList();
    queues.forEach(queue -> queue.slowDown(2.5, cluster.env().engine().now().toEpochMilli()));

    cluster.crashPod("demo-0-2").advance(Duration.ofMinutes(10));

    assertThat(mostThreads).isGreaterThan(1);
    assertThat(queues)
        .anyMatch(queue -> queue.peak() >= 2)
        .allMatch(queue -> queue.peak() < WriteQueue.LIMIT);
    assertThat(servers())
        .allMatch(server -> server.migrateThreads() == 1 && server.migrateMaxIncoming() == 4);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void holdEndsAtTheDeadline(Operator operator) {
    spec.maxMigrationHold(DEADLINE);
    startFilledTo(55);
    setSchedulable(false);
    drain();
    if (operator == Operator.STOPPED) {
      cluster.stopOperator();
    }
    cluster.edit(
        it -> it.paused(operator == Operator.PAUSED).enterprise(operator == Operator.BREAKER_OPEN));

    cluster.advance(DEADLINE.minus(REACTION));
    assertThat(servers()).allMatch(Server::holdsMigrations);
    assertThat(stoppedWrites).isFalse();
    cluster.advance(REACTION.multipliedBy(2));

    assertThat(servers())
        .allMatch(server -> server.migrateThreads() > 0 && server.migrateMaxIncoming() > 0);
    cluster.await(() -> servers().stream().anyMatch(server -> server.stopsWrites("test")));
  }

  @Test
  @Tag("full")
  void raisingTheDeadlineExtendsARunningHold() {
    spec.maxMigrationHold(DEADLINE);
    startFilledTo(55);
    setSchedulable(false);
    drain();

    cluster.edit(it -> it.maxMigrationHold(TIMEOUT));
    cluster.advance(DEADLINE.multipliedBy(2));

    assertThat(servers()).allMatch(Server::holdsMigrations);
    assertThat(cluster.status().problem(Reason.MIGRATIONS_HELD)).isPresent();
  }

  @Test
  @Tag("full")
  void secondFailureDoesNotEndTheHold() {
    spec.pvcs(true);
    startFilledTo(55);
    setSchedulable(false);
    drain();
    cluster.stopOperator();

    // Unlike after crashPod, the kubelet does not restart this server.
    cluster.env().aerospike().kill(cluster.env().user().pods().getFirst().key());
    cluster.advance(Duration.ofSeconds(15));

    assertThat(servers()).hasSize(1).allMatch(Server::holdsMigrations);
  }

  @Test
  @Tag("full")
  void serversThatCrashOneAfterTheOtherHoldAgain() {
    spec.pvcs(true);
    startFilledTo(55);
    setSchedulable(false);
    drain();

    for (String pod : List.of("demo-0-0", "demo-0-1")) {
      cluster.crashPod(pod).advance(DEADLINE);
      assertThat(servers()).hasSize(2).allMatch(Server::holdsMigrations);
    }
    assertThat(cluster.env().user().pods()).filteredOn(pod -> pod.pod().ready()).hasSize(2);

    apply(() -> setSchedulable(true));
    assertUnharmed();
  }

  @Test
  @Tag("full")
  void podThatStaysAwayForADayStopsNoWriteAndRaisesAWarning() {

    spec.pvcs(true);
    startFilledTo(55);
    cluster.env().aerospike().mesh().fragment();
    cluster.env().operator().setPollInterval(Duration.ofMinutes(1));
    setSchedulable(false);
    drain();
    cluster.advance(DEADLINE);
    ClientLoad traffic = new ClientLoad(cluster.env(), "test", 40, Duration.ofSeconds(10), "day");
    traffic.beginUpdates();
    assertThat(cluster.status().problem(Reason.MIGRATIONS_HELD_TOO_LONG)).isEmpty();

    cluster.advance(Duration.ofDays(1));

    assertThat(traffic.acknowledged()).isEqualTo(traffic.attempted()).isGreaterThan(8_000);
    Problem warning = cluster.status().problem(Reason.MIGRATIONS_HELD_TOO_LONG).orElseThrow();
    assertThat(warning.message()).contains("demo-0-2", "one running copy", "Another failure");
    assertThat(warning.advice().action()).contains("raise spec.size to 4");
    assertThat(ProblemText.lastResorts(warning)).contains("delete its PVCs and the pod");
    apply(() -> setSchedulable(true));
    assertUnharmed();
  }

  @Test
  @Tag("full")
  void podThatCannotStartMayBeDrainedDuringTheHold() {
    spec.pvcs(true);
    startFilledTo(55);
    cluster
        .env()
        .kubernetes()
        .setPodBehavior(
            new PodBehavior() {
              @Override
              public boolean crashes(StoredObject pod) {
                return true;
              }

              @Override
              public boolean passesProbes(StoredObject pod) {
                return true;
              }
            });
    drain();

    cluster.advance(DEADLINE);

    assertThat(servers()).allMatch(Server::holdsMigrations);
    assertThat(evict()).isTrue();
  }

  @Test
  @Tag("full")
  void addedPodEndsTheHold() {
    spec.pvcs(true);
    startFilledTo(55);
    replaceMachine();

    cluster.edit(it -> it.size(4));

    cluster.await(() -> servers().stream().allMatch(server -> server.isStableMemberOf(3)));
    assertThat(stoppedWrites).isFalse();
  }

  @Test
  @Tag("full")
  void lostPodIsScaledAwayOnlyOnceTheRecordsFit() {
    spec.pvcs(true).dynamicConfig(true);
    startFilledTo(48);
    replaceMachine();

    cluster.edit(it -> it.size(2).maxIgnorablePods(1)).advance(DEADLINE);
    assertThat(servers()).allMatch(Server::holdsMigrations);

    apply(() -> spec.storageEngine(JsonObject.build().put("stop-writes-used-pct", 78).build()));
    assertUnharmed();
  }

  @Test
  void podWhoseVolumeIsGoneIsReplacedDuringTheHold() {
    spec.disposablePvcs();
    startFilledTo(55);

    replaceMachine();

    cluster.await(cluster.oracles().convergence()::isConverged);
    assertUnharmed();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("full")
  void editThatWaitsOrFailsDoesNotHoldUpThatReplacement(boolean opensBreaker) {
    spec.disposablePvcs();
    startFilledTo(55);
    setSchedulable(false);
    drain();
    cluster.edit(
        it ->
            it.enterprise(opensBreaker)
                .storageEngine(JsonObject.build().put("stop-writes-used-pct", 68).build()));
    cluster.advance(REACTION);

    cluster.env().kubernetes().loseVolumesOf(cluster.env().user().pods().getLast());
    setSchedulable(true);

    cluster.await(() -> servers().stream().allMatch(server -> server.isStableMemberOf(3)));
    assertThat(stoppedWrites).isFalse();
  }

  @Test
  @Tag("full")
  void editOfTheSpeedDoesNotHoldUpTheRepairOfTheAbsentPod() {
    spec.dynamicConfig(true);
    startFilledTo(55);
    setSchedulable(false);
    drain();
    cluster.advance(REACTION);
    List<String> before = cluster.podUids();

    cluster.edit(it -> it.serviceParameter(MigrationRequest.THREADS, 2));

    cluster.await(() -> !cluster.podUids().equals(before));
    assertThat(servers()).allMatch(Server::holdsMigrations);
  }

  @Test
  @Tag("full")
  void lowerThresholdWaitsForTheDrainedPod() {
    spec.dynamicConfig(true)
        .expiration(true)
        .storageEngine(JsonObject.build().put("evict-used-pct", 60).build());
    startFilledTo(30);
    setSchedulable(false);
    assertThat(evict()).isTrue();
    cluster.await(() -> servers().stream().allMatch(server -> server.isStableMemberOf(2)));

    cluster
        .edit(it -> it.storageEngine(JsonObject.build().put("evict-used-pct", 40).build()))
        .advance(DEADLINE);

    assertThat(cluster.status().problem(Reason.AWAITING_STABLE_CLUSTER)).isPresent();
    assertThat(servers())
        .allMatch(server -> server.setting("test", "storage-engine.evict-used-pct") == 60);
    setSchedulable(true);
    cluster.await(
        () ->
            servers().stream()
                .allMatch(server -> server.setting("test", "storage-engine.evict-used-pct") == 40));
    assertUnharmed();
  }

  /**
   * Control: an administrator's pause of migrations makes the replacement wait without an end. The
   * status reports that pause as drift, which no oracle expects in a simulation.
   */
  @Test
  @Tag("full")
  void oracleFindsARepairThatWaitsForMigrationsThatStandStill() {
    cluster.expectViolations("StuckRepairOracle", "StatusAccuracyOracle");
    spec.replaceLostPods("20s", /* local= */ false).serviceParameter(MigrationRequest.THREADS, 2);
    startFilledTo(30);
    cluster
        .env()
        .user()
        .pods()
        .forEach(
            pod ->
                cluster
                    .env()
                    .aerospike()
                    .info(pod.key(), "set-config:context=service;migrate-threads=0"));

    new NodeFaults(cluster.env()).reboot(cluster.env().user().pods().getLast(), TIMEOUT);

    cluster.advance(Duration.ofMinutes(15));
  }

  @Test
  @Tag("full")
  void podOnALostMachineIsReplacedWithoutWaitingForACopyThatCannotFit() {
    spec.pvcs(true).replaceLostPods("20s", /* local= */ true);
    startFilledTo(55);
    send(MigrationRequest.holdUntil(3));

    new NodeFaults(cluster.env()).reboot(cluster.env().user().pods().getLast(), TIMEOUT);

    cluster.advance(Duration.ofMinutes(15));
    assertThat(cluster.events("LostPodReplaced")).isNotEmpty();
    assertUnharmed();
  }

  @Test
  @Tag("full")
  void holdEndsIfNoPodLeaves() {
    startFilledTo(55);
    send(MigrationRequest.holdUntil(3));
    assertThat(servers()).allMatch(Server::holdsMigrations);

    cluster.advance(MigrationTimes.DEPARTURE_TIMEOUT);

    assertUnharmed();
  }

  @Test
  @Tag("full")
  void podThatLeavesJustBeforeAnUnusedHoldEndsIsStillHeldFor() {
    startFilledTo(55);
    setSchedulable(false);
    send(MigrationRequest.holdUntil(3));
    cluster.advance(MigrationTimes.DEPARTURE_TIMEOUT.minus(REACTION).minusMillis(500));

    drain();
    cluster.advance(DEADLINE);

    assertThat(servers()).allMatch(Server::holdsMigrations);
  }

  @Test
  @Tag("full")
  void neitherADelayedRequestNorAnEditOfTheSpeedEndsAHold() {
    spec.dynamicConfig(true);
    startFilledTo(55);
    setSchedulable(false);
    drain();

    send(MigrationRequest.FASTER);
    cluster.edit(
        it ->
            it.serviceParameter(MigrationRequest.THREADS, 2)
                .serviceParameter(MigrationRequest.INCOMING, 6));
    cluster.advance(DEADLINE);

    assertThat(servers()).allMatch(Server::holdsMigrations);
    apply(() -> setSchedulable(true));
    assertUnharmed();
  }

  @Test
  @Tag("full")
  void changesWaitIfTheSpecForbidsHolds() {
    spec.maxMigrationHold(Duration.ZERO);
    startFilledTo(55);

    assertChangesWait();
  }

  @Test
  @Tag("full")
  void changesThatCouldEvictAtTheEndOfAHoldWaitUntilTheThresholdIsRemoved() {
    spec.expiration(true).storageEngine(JsonObject.build().put("evict-used-pct", 65).build());
    startFilledTo(55);

    assertChangesWait();

    // The status advises this edit to a user whose records have no TTL.
    List<Server> before = servers();
    cluster.edit(it -> it.storageEngine(JsonObject.EMPTY));
    cluster.await(() -> !servers().equals(before));
    assertThat(servers())
        .allMatch(server -> server.setting("test", "storage-engine.evict-used-pct") == 0);
  }

  @Test
  @Tag("full")
  void changesWaitIfThePodsHaveNoAgent() {
    createPodsWithoutAgent();
    startFilledTo(55);

    assertChangesWait();
  }

  /** Control for the other tests. */
  @Test
  @Tag("full")
  void oracleFindsAHoldThatNothingEnds() {
    cluster.expectViolations("TemporarySettingsOracle");
    createPodsWithoutAgent();
    startFilledTo(30);

    send(MigrationRequest.holdUntil(3));
    cluster.advance(DEADLINE);
  }

  private void createPodsWithoutAgent() {
    cluster
        .env()
        .kubernetes()
        .store()
        .mutate(
            (key, object) ->
                key.kind().equals(Kinds.POD) ? OlderPods.withoutScripts(object) : object);
  }

  private void startFilledTo(int percentFull) {
    cluster.env().operator().setPollInterval(Duration.ofSeconds(8));
    cluster.withTimeout(TIMEOUT).create().await(cluster.oracles().convergence()::isConverged);
    cluster.writeRecords(40).fill(percentFull / 100.0);
    cluster.oracles().checkService(cluster.env());
    cluster
        .env()
        .aerospike()
        .mesh()
        .listen(
            new MeshListener() {
              @Override
              public void reconfigured(Server server, String parameter) {
                if (parameter.equals(MigrationRequest.THREADS)) {
                  // The hook repeats the operator's request, which is still the same hold.
                  if (server.migrateThreads() > 0) {
                    holding.remove(server);
                  } else if (!holding.contains(server)) {
                    holding.add(server);
                    holds++;
                  }
                  mostThreads = Math.max(mostThreads, server.migrateThreads());
                }
              }

              @Override
              public void full(Server server, StorageUsage usage) {
                stoppedWrites = true;
              }
            });
    cluster.advance(Duration.ofMinutes(3));
  }

  private void apply(Runnable change) {
    change.run();
    cluster.edit(_ -> {});
    cluster.await(cluster.oracles().convergence()::isConverged);
  }

  private boolean evict() {
    return new NodeFaults(cluster.env()).drain(cluster.env().user().pods().getLast());
  }

  private void drain() {
    assertThat(evict()).isTrue();
    cluster.await(() -> servers().getFirst().clusterView().size() == 2);
    assertThat(servers()).filteredOn(Server::holdsMigrations).hasSize(2);
  }

  /** Drains the last pod, whose successor then waits for a volume that is gone. */
  private void replaceMachine() {
    cluster.env().kubernetes().loseVolumesOf(cluster.env().user().pods().getLast());
    drain();
  }

  private void setSchedulable(boolean schedulable) {
    cluster
        .env()
        .kubernetes()
        .nodes()
        .forEach(
            node ->
                cluster
                    .env()
                    .kubernetes()
                    .setCapacity(node, schedulable ? NodeCapacity.DEFAULT : NodeCapacity.FULL));
  }

  private void send(MigrationRequest request) {
    String command =
        "set-config:context=service;" + MigrationRequest.INCOMING + "=" + request.value();
    cluster.env().user().pods().forEach(pod -> cluster.env().aerospike().info(pod.key(), command));
    cluster.advance(REACTION);
  }

  private void assertChangesWait() {
    List<Server> before = servers();
    assertThat(evict()).isFalse();
    cluster.edit(it -> it.image(IMAGE));
    cluster.advance(DEADLINE);
    assertThat(FittingChangeOracle.WAITS)
        .anyMatch(reason -> cluster.status().problem(reason).isPresent());
    assertThat(servers()).isEqualTo(before);
    assertThat(holds).isZero();
  }

  private void assertUnharmed() {
    assertThat(stoppedWrites).isFalse();
    assertThat(cluster.client().lost()).isEmpty();
    cluster.oracles().requireRuntimeConfig(cluster.env());
  }

  private List<Server> servers() {
    return cluster.env().aerospike().mesh().running();
  }
}
