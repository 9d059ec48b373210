package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.api.SimulatedCluster;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.ProjectedFiles;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.adapters.simulation.operator.CrashPlan.CrashPoint;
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
@SimulationTest
class RefillScenarioTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(30);
  private static final long SEED = 3;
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

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(SEED);

  @Test
  void correctedClusterThatNeverStartedGetsNoWarningAboutRecords() {
    String manifest =
        CLUSTER
            .replace(
                "\"size\": 3,", "\"size\": 3, \"lifecycle\": {\"onPlannedRestart\": \"Refill\"},")
            .replace(
                "{\"namespaces\"", "{\"service\": {\"proto-fd-max\": 1500000}, \"namespaces\"");
    SimulatedCluster created = SimulatedCluster.fromYaml(manifest).create();
    assertThat(created.advance(Duration.ofMinutes(2)).phase()).isNotEqualTo(ClusterPhase.COMPLETED);

    created.patch("{spec: {aerospikeConfig: {service: {proto-fd-max: 15000}}}}").awaitReady();

    assertThat(created.events())
        .map(Object::toString)
        .noneMatch(event -> event.matches("(?is).*(records|lost|refill).*"));
  }

  /** A point in the refill of {@link #TARGET}, identified by the state of its pod. */
  enum Moment {
    TERMINATING,
    RECREATED,
    AUTHORIZED,
    EMPTIED,
    STARTED;

    boolean isReachedBy(StoredObject pod) {
      boolean isNew =
          pod.spec()
              .objects("initContainers")
              .anyMatch(one -> one.has("name", ObjectNames.REFILL_CONTAINER));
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
    private final WhiteBoxCluster cluster;
    private final SimulationEnvironment env;
    private final SimulatedClient client;
    private final List<String> emptied = new ArrayList<>();
    private Optional<Moment> moment = Optional.empty();
    private Consumer<Run> fault = _ -> {};
    private long writes;

    Run(WhiteBoxCluster cluster) {
      this.cluster = cluster;
      env = cluster.env();
      client = cluster.client().client();
      env.kubernetes().store().listen(this);
      new ResourceFixtures(env).begin(new InitialSpec("refill", json(CLUSTER), List.of()));
      cluster.withTimeout(TIMEOUT).startOperator();
      cluster.awaitPhase(ClusterPhase.COMPLETED).writeRecords(40);
      keys().forEach(key -> client.write(key, "old", env.engine().now().toEpochMilli()));
      cluster.advance(Duration.ofSeconds(10));
      keys().forEach(client::delete);
      cluster.startTraffic();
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
      cluster.advance(Duration.ofMinutes(1));
      cluster.awaitPhase(ClusterPhase.COMPLETED);
      assertThat(client.audit()).isNotEmpty().hasOnlyElementsOfType(AuditResult.Kept.class);
      cluster.oracles().ended();
      assertThat(moment).isEmpty();
      return this;
    }

    /** Bypasses the webhook, whose defaults would restart the pods. */
    void patch(String patch) {
      env.user().edit(stored -> stored.overlaidBy(JsonObject.of("spec", json(patch))));
    }

    /** Damages the data file of a pod, which shows when its server starts again. */
    Run damage(String name) {
      env.aerospike().mesh().damage(env.aerospike().server(pod(name)).orElseThrow());
      return this;
    }

    Run crash(String name) {
      cluster.crashPod(name);
      return after(Duration.ofMinutes(1));
    }

    Run after(Duration time) {
      cluster.advance(time);
      return this;
    }

    Problem problem(Reason reason) {
      ClusterStatus status = cluster.status();
      return status.problem(reason).orElseThrow(() -> new AssertionError(status.problems()));
    }

    long resurrected() {
      return keys().filter(key -> client.read(key) instanceof Read.Found).count();
    }

    Refill refill() {
      return cluster.status().operatorState().disruption().refill().orElseThrow();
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
    Run run = new Run(cluster).apply(UPGRADE.replace("Refill", "Keep"));

    assertThat(run.emptied).isEmpty();
    assertThat(run.resurrected()).isPositive();
  }

  @Test
  void upgradeRefillsEachPodOnceEvenWithABatchSize() {
    Run run =
        new Run(cluster)
            .apply(UPGRADE.replace("{\"image", "{\"rollingUpdateBatchSize\": 2, \"image"));

    assertThat(run.emptied).containsExactly("demo-0-2", "demo-0-1", "demo-0-0");
    assertThat(run.resurrected()).isZero();
    assertThat(run.refill().stage()).isEqualTo(Refill.Stage.COMPLETED);
  }

  @Test
  @Tag("full")
  void operationStartsWithThePodThatCrashed() {
    Run run = new Run(cluster);
    run.env.kubernetes().crash(pod("demo-0-1"));
    run.apply("{}").apply(OPERATION.replace("\"demo-0-2\"", ""));

    assertThat(run.emptied).containsExactly("demo-0-1", "demo-0-2", "demo-0-0");
  }

  @Test
  @Tag("nightly")
  @Tag("crashes")
  void survivesOperatorCrashAtEveryWrite() {
    long writes = new Run(cluster).crashingAt(0, CrashPoint.NOT_NOW).apply(OPERATION).writes;
    assertThat(writes).isGreaterThan(10);

    for (int write = 1; write <= writes; write++) {
      refillWithCrash(write, CrashPoint.BEFORE);
      refillWithCrash(write, CrashPoint.AFTER);
    }
  }

  private static void refillWithCrash(int write, CrashPoint point) {
    inNewCluster(
        run -> {
          run.crashingAt(write, point).apply(OPERATION);
          assertThat(run.emptied)
              .as("%s %d: %s", point, write, run.refill())
              .containsExactly(TARGET);
          assertThat(run.resurrected()).as("%s %d", point, write).isZero();
        });
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void survivesOperatorOutageOfThreeMinutes(Moment moment) {
    Run run =
        new Run(cluster)
            .at(moment, one -> stopOperator(one, Duration.ofMinutes(3)))
            .apply(OPERATION);

    assertThat(run.emptied).containsExactly(TARGET);
    assertThat(run.resurrected()).isZero();
  }

  @Test
  @Tag("full")
  void podKeepsItsRecordsIfTheOperatorStaysAway() {
    Run run =
        new Run(cluster)
            .at(Moment.RECREATED, one -> stopOperator(one, Duration.ofMinutes(10)))
            .apply(OPERATION);

    assertThat(run.emptied).isEmpty();
    assertThat(run.refill().stage()).isEqualTo(Refill.Stage.ABANDONED);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void crashOfAnotherNodeAbandonsTheRefillUntilTheWipe(Moment moment) {
    Run run =
        new Run(cluster).at(moment, one -> one.env.kubernetes().crash(pod(PEER))).apply(OPERATION);

    assertThat(run.emptied).hasSize(moment.isBeforeWipe() ? 0 : 1);
    assertThat(run.refill().stage())
        .isEqualTo(moment.isBeforeWipe() ? Refill.Stage.ABANDONED : Refill.Stage.COMPLETED);
  }

  @Test
  @Tag("full")
  void podNoticesTheCrashOfAnotherNodeWithoutTheOperator() {
    Run run =
        new Run(cluster)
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
    Run run = new Run(cluster);
    run.patch("{\"size\": 2, \"lifecycle\": {\"cacheNamespaces\": [\"test\"]}}");
    run.apply("{}").patch(OPERATION.replace(TARGET, "demo-0-1"));
    cluster.await(() -> !run.emptied.isEmpty());
    run.patch("{\"lifecycle\": {\"cacheNamespaces\": []}}");
    run.env.user().delete(Kinds.PVC, "data-" + PEER);
    cluster.deletePod(PEER);
    cluster.advance(Duration.ofMinutes(3));

    assertThat(cluster.status().operatorState().possibleDataLoss()).isPresent();
    assertThat(cluster.acceptDataLoss("test").records().lost()).isPositive();
  }

  @Test
  @Tag("full")
  void lossOfAnotherVolumeRightAfterTheWipeLosesNothing() {
    Run run =
        new Run(cluster)
            .at(
                Moment.EMPTIED,
                one -> {
                  one.env.user().delete(Kinds.PVC, "data-" + PEER);
                  cluster.deletePod(PEER);
                })
            .apply(OPERATION);

    assertThat(cluster.status().operatorState().possibleDataLoss()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"AUTHORIZED", "EMPTIED", "STARTED"})
  @Tag("full")
  void podThatReplacesADeletedReplacementIsNotEmptied(Moment moment) {
    Run run = new Run(cluster).at(moment, one -> cluster.deletePod(TARGET)).apply(OPERATION);

    assertThat(run.emptied).hasSize(moment.isBeforeWipe() ? 0 : 1);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void lostStatusEmptiesAPodAtMostOnce(Moment moment) {
    Run run = new Run(cluster).at(moment, one -> one.env.user().wipeStatus()).apply(OPERATION);

    assertThat(run.emptied).hasSize(moment.compareTo(Moment.AUTHORIZED) < 0 ? 0 : 1);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("full")
  void secondChangeOrScaleUpBringsNoRecordBack(Moment moment) {
    for (String patch : List.of("{\"size\": 4}", "{\"image\": \"aerospike:ce-8.1.2.1\"}")) {
      inNewCluster(
          run -> {
            run.at(moment, one -> one.patch(patch)).apply(UPGRADE);

            assertThat(run.resurrected()).as(patch).isZero();
          });
    }
  }

  /** Two nodes are too few for a refill, so each pod needs the command to keep its records. */
  @Test
  @Tag("full")
  void lastPodGetsItsCommandAfterRefillDueHasLeftTheConfigMap() {
    Run run = new Run(cluster).apply("{\"size\": 2}");
    ObjectStore store = run.env.kubernetes().store();
    ObjectKey configMap = pod(PEER).sibling(ObjectKind.CONFIG_MAP.kind(), "demo-0-config");
    SimulationEngine.Condition due =
        () -> store.get(configMap).orElseThrow().body().map("data").has(StartupFiles.REFILL_DUE);
    run.patch(UPGRADE);
    cluster.await(() -> store.get(pod(PEER)).filter(StoredObject::terminating).isPresent());
    cluster.stopOperator();
    cluster.await(
        () ->
            store
                .get(pod(PEER))
                .filter(pod -> !pod.terminating() && !pod.pod().node().isEmpty())
                .isPresent());
    assertThat(due.holds()).isTrue();

    run.env
        .kubernetes()
        .api()
        .add(
            (_, key) ->
                key.equals(pod(PEER)) && due.holds()
                    ? Optional.of(ApiFault.conflict())
                    : Optional.empty());
    cluster.startOperator();
    cluster.advance(ProjectedFiles.SYNC_PERIOD.dividedBy(2));

    assertThat(due.holds()).isFalse();
    assertThat(store.get(pod(PEER)).orElseThrow().pod().running()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{\"rackConfig\": {\"maxIgnorablePods\": 1}}"})
  @Tag("full")
  void refillRepairsADamagedFile(String patch) {
    Run run = new Run(cluster).apply(patch).damage(TARGET).crash(TARGET);
    assertThat(run.problem(Reason.STORAGE_DAMAGED).advice().command()).contains(COMMAND);
    assertThat(run.emptied).isEmpty();

    assertThat(run.apply(OPERATION).emptied).containsExactly(TARGET);
    assertThat(run.refill().stage()).isEqualTo(Refill.Stage.COMPLETED);
  }

  @Test
  @Tag("full")
  void refillRepairsOneOfTwoPods() {
    Run run = new Run(cluster).apply("{\"size\": 2}").damage(PEER).crash(PEER);

    assertThat(run.apply(OPERATION.replace(TARGET, PEER)).emptied).containsExactly(PEER);
  }

  @Test
  @Tag("full")
  void damageThatAnUpgradeRevealsIsNotBlamedOnTheSpec() {
    Run run = new Run(cluster).damage(TARGET);
    run.patch(UPGRADE.replace("Refill", "Keep"));
    assertThat(run.after(Duration.ofMinutes(3)).problem(Reason.RESTART_FAILED).advice().command())
        .contains(COMMAND);

    assertThat(run.apply(OPERATION).emptied).containsExactly(TARGET);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("full")
  void refusesToEmptyADamagedPodAfterASecondFailure(boolean staysDown) {
    Run run = new Run(cluster).after(Duration.ofSeconds(10)).damage(TARGET);
    if (staysDown) {
      run.damage(PEER);
    }
    run.env.kubernetes().crash(pod(PEER));
    run.crash(TARGET).patch(OPERATION);

    assertThat(run.after(Duration.ofMinutes(10)).problem(Reason.REFILL_REFUSED).message())
        .contains("may now be only on " + PEER + ", " + TARGET);
    assertThat(run.emptied).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"RECREATED", "AUTHORIZED"})
  @Tag("full")
  void damagedPodKeepsItsStorageIfAnotherOneFailsBeforeTheWipe(Moment moment) {
    Run run = new Run(cluster).damage(TARGET).crash(TARGET);
    run.at(moment, one -> one.env.kubernetes().crash(pod(PEER))).patch(OPERATION);

    assertThat(run.after(Duration.ofMinutes(10)).emptied).isEmpty();
    assertThat(run.refill().stage()).isEqualTo(Refill.Stage.ABANDONED);
  }

  private static void inNewCluster(Consumer<Run> test) {
    WhiteBoxCluster cluster = new WhiteBoxCluster(SEED);
    cluster.run(_ -> test.accept(new Run(cluster)));
  }

  private static void stopOperator(Run run, Duration outage) {
    run.cluster.stopOperator();
    run.env.engine().after(outage, run.cluster::startOperator);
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
