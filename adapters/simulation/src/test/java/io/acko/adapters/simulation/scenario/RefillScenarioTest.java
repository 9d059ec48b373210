package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.ProjectedFiles;
import io.acko.adapters.simulation.kubernetes.RefillContainer;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.adapters.simulation.operator.CrashPlan.CrashPoint;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.adapters.simulation.scenario.driver.InitialSpec;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import io.acko.domain.status.Refill;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A restart with refill loses no record and brings none back, whatever fails during it. */
class RefillScenarioTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);
  private static final int DELETED = 40;
  private static final String TARGET = "demo-0-2";
  private static final String PEER = "demo-0-0";
  private static final String CLUSTER =
      """
      {"apiVersion": "acko.io/v1alpha1", "kind": "AerospikeCluster",
       "metadata": {"name": "demo", "namespace": "default"},
       "spec": {"size": 3, "image": "aerospike:ce-8.1.1.1",
         "storage": {"volumes": [{"name": "data", "source": {"persistentVolume": {"size": "10Gi"}},
           "aerospike": {"path": "/opt/aerospike/data"}}]},
         "aerospikeConfig": {"namespaces": [{"name": "test", "replication-factor": 2, "storage-engine":
           {"type": "device", "file": "/opt/aerospike/data/test.dat", "filesize": 2147483648}}]}}}
      """;
  private static final String UPGRADE =
      """
      {"image": "aerospike:ce-8.1.2.0", "lifecycle": {"onPlannedRestart": "Refill"}}""";
  private static final String OPERATION =
      """
      {"operations": [{"kind": "PodRestart", "id": "a", "podList": ["demo-0-2"], "refill": true}]}""";

  private static final String COMMAND = "acko restart demo -n default --pod demo-0-2 --refill";

  /** A point in the refill of {@link #TARGET}, identified by the state of its pod. */
  enum Moment {
    TERMINATING,
    RECREATED,
    AUTHORIZED,
    EMPTIED,
    STARTED;

    boolean isReachedBy(StoredObject pod) {
      boolean isNew = RefillContainer.of(pod).isPresent();
      return switch (this) {
        case TERMINATING -> pod.terminating();
        case RECREATED -> isNew;
        case AUTHORIZED -> pod.annotation(ObjectNames.REFILL_COMMAND).isPresent();
        case EMPTIED -> pod.pod().refillReport().isPresent();
        case STARTED -> isNew && pod.pod().running();
      };
    }

    boolean isBeforeWipe() {
      return compareTo(EMPTIED) < 0;
    }
  }

  /** A cluster that was created with Keep and has deleted records. */
  private static final class Run implements StoreChange.Listener {
    private final SimulationEnvironment env = new SimulationEnvironment(new Seed(3), 200);
    private final OracleSet oracles = new OracleSet(env);
    private final ClientLoad load = new ClientLoad(env);
    private final DurabilityOracle durability = oracles.checkDurability(env, load.client());
    private final List<String> emptied = new ArrayList<>();
    private Optional<Moment> moment = Optional.empty();
    private Consumer<Run> fault = _ -> {};
    private long writes;

    Run() {
      env.kubernetes().store().listen(this);
      new ResourceFixtures(env).begin(new InitialSpec("refill", json(CLUSTER), List.of()));
      env.operator().start();
      awaitCompleted();
      load.fill();
      keys().forEach(key -> load.client().write(key, "old", env.engine().now().toEpochMilli()));
      env.engine().run(Duration.ofSeconds(10));
      keys().forEach(load.client()::delete);
      load.begin();
    }

    Run crashingAt(long write, CrashPoint point) {
      env.operator().setCrashPlan(_ -> CrashPlan.once(write, point).at(++writes));
      return this;
    }

    Run at(Moment when, Consumer<Run> what) {
      moment = Optional.of(when);
      fault = what;
      return this;
    }

    /** Applies a change, and asserts that it completes without losing a record. */
    Run apply(String patch) {
      patch(patch);
      env.engine().run(Duration.ofMinutes(1));
      awaitCompleted();
      durability.requireAll();
      oracles.ended();
      assertThat(oracles.violations().all()).isEmpty();
      assertThat(moment).isEmpty();
      return this;
    }

    void patch(String patch) {
      env.user().edit(cluster -> cluster.overlaidBy(JsonObject.of("spec", json(patch))));
    }

    /** Damages the data file of a pod, which shows when its server starts again. */
    Run damage(String name) {
      env.aerospike().mesh().damage(env.aerospike().server(pod(name)).orElseThrow());
      return this;
    }

    Run crash(String name) {
      env.aerospike().kill(pod(name));
      env.kubernetes().crash(pod(name));
      return after(Duration.ofMinutes(1));
    }

    Run after(Duration time) {
      env.engine().run(time);
      return this;
    }

    Problem problem(Reason reason) {
      ClusterStatus status = env.user().cluster().orElseThrow().clusterStatus();
      return status.problem(reason).orElseThrow(() -> new AssertionError(status.problems()));
    }

    long resurrected() {
      return keys().filter(key -> load.client().read(key) instanceof Read.Found).count();
    }

    Refill refill() {
      return env.user()
          .cluster()
          .orElseThrow()
          .clusterStatus()
          .operatorState()
          .disruption()
          .refill()
          .orElseThrow();
    }

    private void awaitCompleted() {
      assertThat(env.engine().runUntil(this::isCompleted, TIMEOUT))
          .as(() -> env.user().cluster().orElseThrow().clusterStatus().toString())
          .isTrue();
    }

    private boolean isCompleted() {
      StoredObject cluster = env.user().cluster().orElseThrow();
      return cluster.clusterStatus().phase().equals(Optional.of(ClusterPhase.COMPLETED))
          && cluster.clusterStatus().observedGeneration() == cluster.generation();
    }

    @Override
    public void changed(StoreChange change) {
      if (!change.isOfDatabasePod()) {
        return;
      }
      StoredObject pod = change.after();
      if (change.before().pod().refillReport().isEmpty()
          && pod.pod().refillReport().equals(Optional.of(ObservedRefill.EMPTIED))) {
        emptied.add(pod.key().name());
      }
      if (pod.key().name().equals(TARGET)
          && moment.filter(one -> one.isReachedBy(pod)).isPresent()) {
        moment = Optional.empty();
        env.engine().after(Duration.ofMillis(1), () -> fault.accept(this));
      }
    }
  }

  @Test
  @Tag("full")
  void upgradeWithKeepBringsDeletedRecordsBack() {
    Run run = new Run().apply(UPGRADE.replace("Refill", "Keep"));

    assertThat(run.emptied).isEmpty();
    assertThat(run.resurrected()).isPositive();
  }

  @Test
  void upgradeRefillsEachPodOnceEvenWithABatchSize() {
    Run run =
        new Run().apply(UPGRADE.replace("{\"image", "{\"rollingUpdateBatchSize\": 2, \"image"));

    assertThat(run.emptied).containsExactly("demo-0-2", "demo-0-1", "demo-0-0");
    assertThat(run.resurrected()).isZero();
    assertThat(run.refill().stage()).isEqualTo(Refill.Stage.COMPLETED);
  }

  @Test
  @Tag("full")
  void operationStartsWithThePodThatCrashed() {
    Run run = new Run();
    run.env.kubernetes().crash(pod("demo-0-1"));
    run.apply("{}").apply(OPERATION.replace("\"demo-0-2\"", ""));

    assertThat(run.emptied).containsExactly("demo-0-1", "demo-0-2", "demo-0-0");
  }

  @Test
  @Tag("full")
  void survivesOperatorCrashAtEveryWrite() {
    long writes = new Run().crashingAt(0, CrashPoint.NOT_NOW).apply(OPERATION).writes;
    assertThat(writes).isGreaterThan(10);

    for (int write = 1; write <= writes; write++) {
      for (CrashPoint point : List.of(CrashPoint.BEFORE, CrashPoint.AFTER)) {
        Run run = new Run().crashingAt(write, point).apply(OPERATION);
        assertThat(run.emptied).as("%s %d: %s", point, write, run.refill()).containsExactly(TARGET);
        assertThat(run.resurrected()).as("%s %d", point, write).isZero();
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void survivesOperatorOutageOfThreeMinutes(Moment moment) {
    Run run =
        new Run().at(moment, one -> stopOperator(one, Duration.ofMinutes(3))).apply(OPERATION);

    assertThat(run.emptied).containsExactly(TARGET);
    assertThat(run.resurrected()).isZero();
  }

  @Test
  @Tag("full")
  void podKeepsItsRecordsIfTheOperatorStaysAway() {
    Run run =
        new Run()
            .at(Moment.RECREATED, one -> stopOperator(one, Duration.ofMinutes(10)))
            .apply(OPERATION);

    assertThat(run.emptied).isEmpty();
    assertThat(run.refill().stage()).isEqualTo(Refill.Stage.ABANDONED);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void crashOfAnotherNodeAbandonsTheRefillUntilTheWipe(Moment moment) {
    Run run = new Run().at(moment, one -> one.env.kubernetes().crash(pod(PEER))).apply(OPERATION);

    assertThat(run.emptied).hasSize(moment.isBeforeWipe() ? 0 : 1);
    assertThat(run.refill().stage())
        .isEqualTo(moment.isBeforeWipe() ? Refill.Stage.ABANDONED : Refill.Stage.COMPLETED);
  }

  @Test
  @Tag("full")
  void podNoticesTheCrashOfAnotherNodeWithoutTheOperator() {
    Run run =
        new Run()
            .at(
                Moment.AUTHORIZED,
                one -> {
                  stopOperator(one, Duration.ofMinutes(10));
                  one.env.kubernetes().crash(pod(PEER));
                })
            .apply(OPERATION);

    assertThat(run.emptied).isEmpty();
  }

  @Test
  @Tag("full")
  void reportsTheLossOfTheOnlyOtherVolumeAfterTheWipe() {
    Run run = new Run();
    run.patch("{\"size\": 2, \"lifecycle\": {\"cacheNamespaces\": [\"test\"]}}");
    run.apply("{}").patch(OPERATION.replace(TARGET, "demo-0-1"));
    assertThat(run.env.engine().runUntil(() -> !run.emptied.isEmpty(), TIMEOUT)).isTrue();
    run.patch("{\"lifecycle\": {\"cacheNamespaces\": []}}");
    run.env.user().delete(Kinds.PVC, "data-" + PEER);
    run.env.user().delete(Kinds.POD, PEER);
    run.env.engine().run(Duration.ofMinutes(3));

    assertThat(
            run.env
                .user()
                .cluster()
                .orElseThrow()
                .clusterStatus()
                .operatorState()
                .possibleDataLoss())
        .isPresent();
  }

  @Test
  @Tag("full")
  void lossOfAnotherVolumeRightAfterTheWipeLosesNothing() {
    Run run =
        new Run()
            .at(
                Moment.EMPTIED,
                one -> {
                  one.env.user().delete(Kinds.PVC, "data-" + PEER);
                  one.env.user().delete(Kinds.POD, PEER);
                })
            .apply(OPERATION);

    assertThat(
            run.env
                .user()
                .cluster()
                .orElseThrow()
                .clusterStatus()
                .operatorState()
                .possibleDataLoss())
        .isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"AUTHORIZED", "EMPTIED", "STARTED"})
  @Tag("full")
  void podThatReplacesADeletedReplacementIsNotEmptied(Moment moment) {
    Run run =
        new Run().at(moment, one -> one.env.user().delete(Kinds.POD, TARGET)).apply(OPERATION);

    assertThat(run.emptied).hasSize(moment.isBeforeWipe() ? 0 : 1);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void lostStatusEmptiesAPodAtMostOnce(Moment moment) {
    Run run = new Run().at(moment, one -> one.env.user().wipeStatus()).apply(OPERATION);

    assertThat(run.emptied).hasSize(moment.compareTo(Moment.AUTHORIZED) < 0 ? 0 : 1);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void secondChangeOrScaleUpBringsNoRecordBack(Moment moment) {
    for (String patch : List.of("{\"size\": 4}", "{\"image\": \"aerospike:ce-8.1.2.1\"}")) {
      Run run = new Run().at(moment, one -> one.patch(patch)).apply(UPGRADE);

      assertThat(run.resurrected()).as(patch).isZero();
    }
  }

  /** Two nodes are too few for a refill, so each pod needs the command to keep its records. */
  @Test
  @Tag("full")
  void lastPodGetsItsCommandAfterRefillDueHasLeftTheConfigMap() {
    Run run = new Run().apply("{\"size\": 2}");
    ObjectStore store = run.env.kubernetes().store();
    ObjectKey configMap = pod(PEER).sibling(ObjectKind.CONFIG_MAP.kind(), "demo-0-config");
    SimulationEngine.Condition due =
        () -> store.get(configMap).orElseThrow().body().map("data").has(StartupFiles.REFILL_DUE);
    run.patch(UPGRADE);
    assertThat(
            run.env
                .engine()
                .runUntil(
                    () -> store.get(pod(PEER)).filter(StoredObject::terminating).isPresent(),
                    TIMEOUT))
        .isTrue();
    run.env.operator().stop();
    assertThat(
            run.env
                .engine()
                .runUntil(
                    () ->
                        store
                            .get(pod(PEER))
                            .filter(pod -> !pod.terminating() && !pod.pod().node().isEmpty())
                            .isPresent(),
                    TIMEOUT))
        .isTrue();
    assertThat(due.holds()).isTrue();

    run.env
        .kubernetes()
        .api()
        .add(
            (_, key) ->
                key.equals(pod(PEER)) && due.holds()
                    ? Optional.of(ApiFault.conflict())
                    : Optional.empty());
    run.env.operator().start();
    run.env.engine().run(ProjectedFiles.SYNC_PERIOD.dividedBy(2));

    assertThat(due.holds()).isFalse();
    assertThat(store.get(pod(PEER)).orElseThrow().pod().running()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{\"rackConfig\": {\"maxIgnorablePods\": 1}}"})
  @Tag("full")
  void refillRepairsADamagedFile(String patch) {
    Run run = new Run().apply(patch).damage(TARGET).crash(TARGET);
    assertThat(run.problem(Reason.STORAGE_DAMAGED).action()).contains(COMMAND);
    assertThat(run.emptied).isEmpty();

    assertThat(run.apply(OPERATION).emptied).containsExactly(TARGET);
    assertThat(run.refill().stage()).isEqualTo(Refill.Stage.COMPLETED);
  }

  @Test
  @Tag("full")
  void refillRepairsOneOfTwoPods() {
    Run run = new Run().apply("{\"size\": 2}").damage(PEER).crash(PEER);

    assertThat(run.apply(OPERATION.replace(TARGET, PEER)).emptied).containsExactly(PEER);
  }

  @Test
  @Tag("full")
  void damageThatAnUpgradeRevealsIsNotBlamedOnTheSpec() {
    Run run = new Run().damage(TARGET);
    run.patch(UPGRADE.replace("Refill", "Keep"));
    assertThat(run.after(Duration.ofMinutes(3)).problem(Reason.RESTART_FAILED).action())
        .contains(COMMAND);

    assertThat(run.apply(OPERATION).emptied).containsExactly(TARGET);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("full")
  void refusesToEmptyADamagedPodAfterASecondFailure(boolean staysDown) {
    Run run = new Run().damage(TARGET);
    if (staysDown) {
      run.damage(PEER);
    }
    run.env.kubernetes().crash(pod(PEER));
    run.crash(TARGET).patch(OPERATION);

    assertThat(run.after(Duration.ofMinutes(10)).problem(Reason.REFILL_REFUSED).message())
        .contains(PEER + ", " + TARGET + " left since then");
    assertThat(run.emptied).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"RECREATED", "AUTHORIZED"})
  @Tag("full")
  void damagedPodKeepsItsStorageIfAnotherOneFailsBeforeTheWipe(Moment moment) {
    Run run = new Run().damage(TARGET).crash(TARGET);
    run.at(moment, one -> one.env.kubernetes().crash(pod(PEER))).patch(OPERATION);

    assertThat(run.after(Duration.ofMinutes(10)).emptied).isEmpty();
    assertThat(run.refill().stage()).isEqualTo(Refill.Stage.ABANDONED);
  }

  private static void stopOperator(Run run, Duration outage) {
    run.env.operator().stop();
    run.env.engine().after(outage, run.env.operator()::start);
  }

  private static Stream<String> keys() {
    return IntStream.range(0, DELETED).mapToObj(i -> "deleted-" + i);
  }

  private static ObjectKey pod(String name) {
    return ObjectKey.of(SimulationEnvironment.CLUSTER).sibling(Kinds.POD, name);
  }

  private static JsonObject json(String text) {
    return JsonParser.parse(text.replaceAll("\\s", "")).orElseThrow().asMap();
  }
}
