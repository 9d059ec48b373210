package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.oracle.FittingChangeOracle;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.MigrationAgent;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Three nodes at 55 %, of which two have no room for all records. */
class MigrationHoldScenarioTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(40);
  private static final Duration DEADLINE = Duration.ofMinutes(3);
  private static final Duration REACTION = Duration.ofSeconds(6);
  private static final String IMAGE = "aerospike:ce-8.1.2.0";

  private final SimulationEnvironment env =
      new SimulationEnvironment(new Seed(5), 300, MeshSettings.slow());
  private final OracleSet oracles = new OracleSet(env);
  private final SpecBuilder spec = env.user().spec().gracePeriodSeconds(10).preflight(false);
  private final ClientLoad load = new ClientLoad(env);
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
    start(55);
    env.operator().stop();

    drain();
    await(() -> servers().getFirst().clusterView().size() == 3);
    env.engine().run(REACTION);

    assertRestored();
    await(new TrueClusterHealth(env)::isHealthy);
    assertUnharmed();
  }

  @ParameterizedTest
  @CsvSource({"false,false", "true,false", "true,true"})
  @Tag("full")
  void upgradeHoldsForEachPod(boolean pvcs, boolean refill) {
    spec.pvcs(pvcs).refill(refill);
    start(55);

    apply(() -> spec.image(IMAGE));

    assertThat(holds).isEqualTo(3 * 2);
    assertUnharmed();
  }

  @ParameterizedTest
  @CsvSource({"Auto,3", "Fast,8", "Unchanged,0"})
  @Tag("full")
  void upgradeWithRoomOnlyChangesTheSpeed(String speed, int threadsSet) {
    spec.migrationSpeed(speed);
    start(30);

    apply(() -> spec.image(IMAGE));

    assertThat(holds).isZero();
    assertThat(mostThreads).isEqualTo(threadsSet);
    assertUnharmed();
  }

  @Test
  @Tag("full")
  void higherSpeedEndsWithoutTheOperator() {
    start(30);
    spec.size(4);
    env.user().applySpec();
    await(() -> mostThreads > 1);

    env.operator().stop();
    await(new TrueClusterHealth(env)::isHealthy);
    env.engine().run(REACTION);

    assertUnharmed();
  }

  @Test
  @Tag("full")
  void usersSpeedIsRestoredAndNeverRaised() {
    spec.serviceParameter(MigrationRequest.THREADS, 2)
        .serviceParameter(MigrationRequest.INCOMING, 6);
    start(55);

    apply(() -> spec.image(IMAGE));

    assertThat(holds).isPositive();
    assertThat(mostThreads).isEqualTo(2);
    assertUnharmed();
  }

  @Test
  @Tag("full")
  void operatorTakesBackADelayedRequestThatRaisedTheUsersSpeed() {
    spec.serviceParameter(MigrationRequest.THREADS, 2);
    start(30);
    assertThat(evict()).isTrue();
    await(() -> servers().stream().allMatch(Server::hasMigrationsLeft));

    send(MigrationRequest.FASTEST);
    env.engine().run(REACTION);

    assertThat(servers()).anyMatch(Server::hasMigrationsLeft);
    assertThat(servers())
        .allMatch(server -> server.migrateThreads() == 2 && server.migrateMaxIncoming() == 4);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void holdEndsAtTheDeadline(Operator operator) {
    spec.maxMigrationHold(DEADLINE);
    start(55);
    setSchedulable(false);
    drain();
    if (operator == Operator.STOPPED) {
      env.operator().stop();
    }
    spec.paused(operator == Operator.PAUSED).enterprise(operator == Operator.BREAKER_OPEN);
    env.user().applySpec();

    env.engine().run(DEADLINE.minus(REACTION));
    assertThat(servers()).allMatch(Server::holdsMigrations);
    assertThat(stoppedWrites).isFalse();
    env.engine().run(REACTION.multipliedBy(2));

    assertThat(servers())
        .allMatch(server -> server.migrateThreads() == 1 && server.migrateMaxIncoming() == 4);
    await(() -> servers().stream().anyMatch(server -> server.stopsWrites("test")));
    assertThat(oracles.violations().all()).isEmpty();
  }

  @Test
  @Tag("full")
  void raisingTheDeadlineExtendsARunningHold() {
    spec.maxMigrationHold(DEADLINE);
    start(55);
    setSchedulable(false);
    drain();

    spec.maxMigrationHold(TIMEOUT);
    env.user().applySpec();
    env.engine().run(DEADLINE.multipliedBy(2));

    assertThat(servers()).allMatch(Server::holdsMigrations);
    assertThat(status().problem(Reason.MIGRATIONS_HELD)).isPresent();
  }

  @Test
  @Tag("full")
  void secondFailureEndsTheHold() {
    spec.pvcs(true);
    start(55);
    setSchedulable(false);
    drain();
    env.operator().stop();

    env.aerospike().kill(env.user().pods().getFirst().key());
    env.engine().run(Duration.ofSeconds(15));

    assertThat(servers()).hasSize(1).noneMatch(Server::holdsMigrations);
    assertThat(oracles.violations().all()).isEmpty();
  }

  @Test
  @Tag("full")
  void holdEndsIfNoPodLeaves() {
    start(55);
    send(MigrationRequest.HOLD);
    assertThat(servers()).allMatch(Server::holdsMigrations);

    env.engine().run(MigrationAgent.DEPARTURE_TIMEOUT);

    assertUnharmed();
  }

  @Test
  @Tag("full")
  void podThatLeavesJustBeforeAnUnusedHoldEndsIsStillHeldFor() {
    start(55);
    setSchedulable(false);
    send(MigrationRequest.HOLD);
    env.engine().run(MigrationAgent.DEPARTURE_TIMEOUT.minus(REACTION).minusMillis(500));

    drain();
    env.engine().run(DEADLINE);

    assertThat(servers()).allMatch(Server::holdsMigrations);
  }

  @Test
  @Tag("full")
  void neitherADelayedRequestNorAnEditOfTheSpeedEndsAHold() {
    spec.dynamicConfig(true);
    start(55);
    setSchedulable(false);
    drain();

    send(MigrationRequest.FASTER);
    spec.serviceParameter(MigrationRequest.THREADS, 2)
        .serviceParameter(MigrationRequest.INCOMING, 6);
    env.user().applySpec();
    env.engine().run(DEADLINE);

    assertThat(servers()).allMatch(Server::holdsMigrations);
    apply(() -> setSchedulable(true));
    assertUnharmed();
  }

  @Test
  @Tag("full")
  void changesWaitIfTheSpecForbidsHolds() {
    spec.maxMigrationHold(Duration.ZERO);
    start(55);

    assertChangesWait();
  }

  @Test
  @Tag("full")
  void changesWaitIfTheEndOfAHoldWouldEvict() {
    spec.expiration(true).storageEngine(JsonObject.build().put("evict-used-pct", 65).build());
    start(55);

    assertChangesWait();
  }

  @Test
  @Tag("full")
  void changesWaitIfThePodsHaveNoAgent() {
    createPodsWithoutAgent();
    start(55);

    assertChangesWait();
  }

  /** Control for the other tests. */
  @Test
  @Tag("full")
  void oracleFindsAHoldThatNothingEnds() {
    createPodsWithoutAgent();
    start(30);

    send(MigrationRequest.HOLD);
    env.engine().run(DEADLINE);

    assertThat(oracles.violations().all())
        .extracting(OracleViolation::oracle)
        .contains("TemporarySettingsOracle");
  }

  private void createPodsWithoutAgent() {
    env.kubernetes()
        .store()
        .mutate((key, object) -> key.kind().equals(Kinds.POD) ? withoutAgent(object) : object);
  }

  private static JsonObject withoutAgent(JsonObject pod) {
    List<JsonObject> containers =
        pod.map("spec")
            .objects("containers")
            .map(container -> without(container, "env", MigrationAgent.VARIABLE))
            .map(container -> without(container, "volumeMounts", ObjectNames.MIGRATION_HOLD_VOLUME))
            .toList();
    return pod.with("spec", pod.map("spec").with("containers", JsonArray.of(containers)));
  }

  private static JsonObject without(JsonObject container, String list, String name) {
    return container.with(
        list,
        JsonArray.of(
            container
                .objects(list)
                .filter(one -> !one.text("name").equals(Optional.of(name)))
                .toList()));
  }

  private void start(int percentFull) {
    env.operator().setPollInterval(Duration.ofSeconds(8));
    apply(env.operator()::start);
    load.fill();
    BulkFill.to(env, percentFull);
    oracles.checkService(env);
    env.aerospike()
        .mesh()
        .listen(
            new MeshListener() {
              @Override
              public void reconfigured(Server server, String parameter) {
                if (parameter.equals(MigrationRequest.THREADS)) {
                  holds += server.holdsMigrations() ? 1 : 0;
                  mostThreads = Math.max(mostThreads, server.migrateThreads());
                }
              }

              @Override
              public void full(Server server, StorageUsage usage) {
                stoppedWrites = true;
              }
            });
    env.engine().run(Duration.ofMinutes(3));
  }

  private void apply(Runnable change) {
    change.run();
    env.user().applySpec();
    await(oracles.convergence()::isConverged);
  }

  private boolean evict() {
    return new NodeFaults(env).drain(env.user().pods().getLast());
  }

  private void drain() {
    assertThat(evict()).isTrue();
    await(() -> servers().getFirst().clusterView().size() == 2);
    assertThat(servers()).filteredOn(Server::holdsMigrations).hasSize(2);
  }

  private void setSchedulable(boolean schedulable) {
    env.kubernetes()
        .nodes()
        .forEach(
            node ->
                env.kubernetes()
                    .setCapacity(node, schedulable ? NodeCapacity.DEFAULT : NodeCapacity.FULL));
  }

  private void send(MigrationRequest request) {
    String command =
        "set-config:context=service;" + MigrationRequest.INCOMING + "=" + request.value();
    env.user().pods().forEach(pod -> env.aerospike().info(pod.key(), command));
    env.engine().run(REACTION);
  }

  private void assertChangesWait() {
    List<Server> before = servers();
    assertThat(evict()).isFalse();
    spec.image(IMAGE);
    env.user().applySpec();
    env.engine().run(DEADLINE);
    assertThat(FittingChangeOracle.WAITS).anyMatch(reason -> status().problem(reason).isPresent());
    assertThat(servers()).isEqualTo(before);
    assertThat(holds).isZero();
  }

  private void assertUnharmed() {
    assertThat(stoppedWrites).isFalse();
    assertThat(load.lost()).isEmpty();
    assertRestored();
  }

  private void assertRestored() {
    oracles.requireRuntimeConfig(env);
    assertThat(oracles.violations().all()).isEmpty();
  }

  private void await(SimulationEngine.Condition condition) {
    assertThat(env.engine().runUntil(condition, TIMEOUT)).as(() -> status().phaseReason()).isTrue();
  }

  private List<Server> servers() {
    return env.aerospike().mesh().running();
  }

  private ClusterStatus status() {
    return env.user().cluster().orElseThrow().clusterStatus();
  }
}
