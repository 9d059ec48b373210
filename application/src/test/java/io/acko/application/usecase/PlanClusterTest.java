package io.acko.application.usecase;

import static io.acko.domain.Clusters.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.plan.AddedSetting;
import io.acko.application.plan.ChangePreview;
import io.acko.application.plan.ChangeRisk;
import io.acko.application.plan.PlanVerdict;
import io.acko.application.plan.PodImpact;
import io.acko.application.plan.PodImpact.Action;
import io.acko.application.plan.RenderedManifests;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.reconcile.FakeCommander;
import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.TestPod;
import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.aerospike.info.InfoText;
import io.acko.domain.aerospike.info.SetConfigCommand;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.manifest.PdbManifest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class PlanClusterTest {
  private static final ReconcilePlanner RECONCILIATION =
      new ReconcilePlanner("tested", CircuitBreakerConfig.DEFAULT);
  private static final TemplateRepository NO_TEMPLATES = _ -> new ReadResult.NotFound<>();
  private static final AerospikeInfoReader MUTE = (_, _) -> new TreeMap<>();

  @Test
  void previewsFirstReconcileOfNewCluster() {
    ChangePreview preview =
        preview(_ -> new ReadResult.NotFound<>(), ClusterSpec.read(Clusters.specDocument(3)));

    assertThat(preview.observed()).isEmpty();
    assertThat(preview.pods()).extracting(PodImpact::action).containsOnly(Action.CREATE).hasSize(3);
    assertThat(preview.next().plan().steps())
        .extracting(step -> step.target().kind().kind())
        .contains("ConfigMap", "StatefulSet", "Service");
    assertThat(preview.risks()).isEmpty();
  }

  @Test
  void previewMatchesReconcilerDecision() {
    ObservedCluster running = running(3, 3);
    ClusterSpec desired = Clusters.spec(4);

    ChangePreview preview = preview(running, desired);

    ClusterResource other =
        Clusters.resource(
            desired, running.resource().generation() + 1, running.resource().status());
    ReconcileDecision decided =
        RECONCILIATION.plan(running.withResource(other).withNodes(new TreeMap<>()), NOON);
    assertThat(preview.next().plan()).isEqualTo(decided.plan());
    assertThat(preview.next().mode()).isEqualTo(decided.mode());
  }

  @Test
  void restartWithoutKnownDeletesHasNoRisk() {
    ClusterSpec spec = Clusters.persistent(3);

    assertThat(preview(running(spec, 3, 3), image(spec)).risks()).isEmpty();
  }

  @Test
  void restartWithDeletesWaitsForAChoiceOnlyWithoutRoom() {
    ClusterSpec upgraded = image(Clusters.persistent(3));

    ChangePreview waiting = previewWithDeletes(/* usedPercent= */ 55, upgraded);

    assertThat(waiting.verdict()).isEqualTo(PlanVerdict.WOULD_WAIT);
    assertThat(waiting.forecast().waits())
        .singleElement()
        .satisfies(
            wait ->
                assertThat(wait.advice().action()).contains("spec.size to 4", "Refill", "Keep"));
    for (ChangePreview withRoom :
        List.of(
            previewWithDeletes(/* usedPercent= */ 30, upgraded),
            previewWithDeletes(/* usedPercent= */ 55, image(Clusters.persistent(4))))) {
      assertThat(withRoom.forecast().waits()).isEmpty();
      assertThat(withRoom.risks()).isEmpty();
    }
  }

  private static ChangePreview previewWithDeletes(int usedPercent, ClusterSpec desired) {
    TestCluster cluster =
        TestCluster.stable(Clusters.persistent(3))
            .withAgents()
            .toldToHold(Duration.ofMinutes(5))
            .reporting("namespace/test/storage-engine.file[0]", "f")
            .reporting("namespace/test/client_delete_success", "1")
            .reporting("namespace/test/data_used_pct", String.valueOf(usedPercent));
    ObservedCluster observed = cluster.observed();
    return new PlanCluster(
            RECONCILIATION,
            _ -> new ReadResult.Found<>(observed),
            NO_TEMPLATES,
            (_, _) -> observed.aerospike().nodes(),
            new FakeCommander(),
            cluster::now)
        .plan(Clusters.KEY, desired)
        .known()
        .orElseThrow();
  }

  @Test
  void editThatMakesThePodsKeepTheirStorageIsARisk() {
    ClusterSpec spec = Clusters.persistent(3);
    JsonObject config = spec.document().map("aerospikeConfig");
    Map<String, JsonObject> edits =
        Map.of(
            "onPlannedRestart is Keep",
            Doc.of("{lifecycle: {onPlannedRestart: Keep}}"),
            "no more pods than replicas",
            Doc.of("{size: 2}"),
            "cacheNamespaces",
            Doc.of("{lifecycle: {cacheNamespaces: [test]}}"),
            "write-commit-level-override",
            JsonObject.of(
                "aerospikeConfig",
                namespace(config, "write-commit-level-override", JsonValue.of("master"))));

    edits.forEach(
        (setting, edit) -> {
          ClusterSpec edited = ClusterSpec.read(spec.document().overlaidBy(edit));
          assertThat(preview(running(spec, 3, 3), edited).risks())
              .singleElement()
              .satisfies(risk -> assertThat(risk.what()).contains(setting, "records can return"));
          assertThat(preview(running(edited, edited.size(), edited.size()), image(edited)).risks())
              .isEmpty();
        });
  }

  @Test
  void endOfEmptyStartsIsNamedOnceIfThePodsAlsoRestart() {
    ClusterSpec spec = Clusters.persistent(3);

    ChangePreview preview = preview(running(spec, 3, 3), image(Clusters.persistent(2)));

    assertThat(preview.risks()).singleElement().asString().contains("no more pods than replicas");
  }

  @Test
  void endOfEmptyStartsIsARiskOnAnEmptyDirToo() {
    JsonObject storage = onAFile("emptyDir").document().map("storage");
    JsonObject spec = Clusters.persistent(3).document().with("storage", storage);
    ClusterSpec smaller = ClusterSpec.read(spec.with("size", JsonValue.of(2)));

    ChangePreview preview = preview(running(ClusterSpec.read(spec), 3, 3), smaller);

    assertThat(preview.risks()).singleElement().asString().contains("after a crash");
  }

  @Test
  void rackInMemoryEndsTheEmptyStartsOfTheOthers() {
    ClusterSpec spec = Clusters.persistent(3);
    JsonObject racks =
        Doc.of(
            """
            {size: 6, rackConfig: {racks: [{id: 0}, {id: 1, aerospikeConfig: {namespaces: [
              {name: test, replication-factor: 2, storage-engine: {type: memory, data-size: 1G}}]}}]}}
            """);

    ChangePreview preview =
        preview(running(spec, 3, 3), ClusterSpec.read(spec.document().overlaidBy(racks)));

    assertThat(preview.risks()).singleElement().asString().contains("only in memory");
  }

  @Test
  void unchangedClusterHasNoSteps() {
    ChangePreview preview = preview(running(3, 3), Clusters.spec(3));

    assertThat(preview.next().plan().steps()).isEmpty();
    assertThat(preview.pods()).extracting(PodImpact::action).containsOnly(Action.UNCHANGED);
    assertThat(preview.configuration()).isEmpty();
    assertThat(preview.risks()).isEmpty();
  }

  @Test
  void scaleDownNamesThePvcThatIsDeleted() {
    ObservedCluster observed = TestCluster.stable(Clusters.persistent(4)).withPvcs().observed();

    assertThat(preview(observed, Clusters.persistent(3)).pods().getLast().why())
        .hasSize(2)
        .last()
        .asString()
        .startsWith("PVC data-demo-0-3 is deleted");
  }

  @Test
  void silentNodesMakeTheVerdictUnknownOnlyIfTheUsageMatters() {
    ClusterSpec connections =
        dynamic(spec(3, config -> service(config, "proto-fd-max", JsonValue.of(20000))));

    assertThat(preview(completed(), Clusters.spec(2)).verdict()).isEqualTo(PlanVerdict.UNKNOWN);
    assertThat(preview(completed(), image(Clusters.spec(3))).verdict())
        .isEqualTo(PlanVerdict.UNKNOWN);
    assertThat(preview(completed(), connections).verdict()).isEqualTo(PlanVerdict.WOULD_PROCEED);
  }

  @Test
  void rewrittenPodImageIsNoChange() {
    ObservedCluster running = running(3, 3);
    List<ObservedPod> mirrored =
        running.pods().stream()
            .map(
                pod ->
                    TestPod.from(pod)
                        .revision(
                            "other",
                            "mirror.example/db@sha256:0",
                            pod.revision().configHash(),
                            pod.revision().podSpecHash())
                        .build())
            .toList();

    ChangePreview preview =
        preview(
            ObservedCluster.of(running.resource(), running.objects(), mirrored, Map.of()),
            Clusters.spec(3));

    assertThat(preview.pods()).extracting(PodImpact::action).containsOnly(Action.UNCHANGED);
  }

  @Test
  void listsPodsRestartedByOperation() {
    JsonObject operation =
        JsonObject.build()
            .put("kind", "PodRestart")
            .put("id", "one")
            .put("podList", JsonArray.ofTexts(List.of("demo-0-1")))
            .build();
    ClusterSpec desired =
        ClusterSpec.read(Clusters.specDocument(3).with("operations", JsonArray.of(operation)));

    ChangePreview preview = preview(running(3, 3), desired);

    assertThat(preview.pods())
        .extracting(PodImpact::action)
        .containsExactly(Action.UNCHANGED, Action.RESTART, Action.UNCHANGED);
    assertThat(preview.pods().get(1).why()).containsExactly("operation one requests a restart");
  }

  @Test
  void scaleUpCreatesPods() {
    ChangePreview preview = preview(running(3, 3), Clusters.spec(5));

    assertThat(preview.pods())
        .extracting(PodImpact::action)
        .containsExactly(
            Action.UNCHANGED, Action.UNCHANGED, Action.UNCHANGED, Action.CREATE, Action.CREATE);
    assertThat(preview.pods().getLast().why()).singleElement().asString().contains("1 at a time");
    assertThat(preview(running(3, 3), Clusters.spec(4)).pods().getLast().why()).isEmpty();
    assertThat(preview.risks()).isEmpty();
  }

  @Test
  void scaleDownWithTwoReplicasHasNoRisk() {
    assertThat(preview(running(5, 5), Clusters.spec(3)).risks()).isEmpty();
    assertThat(preview(running(3, 3), Clusters.spec(2)).risks()).isEmpty();
  }

  @Test
  void scaleDownToOneReplicaIsRisk() {
    ChangePreview preview = preview(running(3, 3), Clusters.spec(1));

    assertThat(preview.pods())
        .filteredOn(pod -> pod.action() == Action.REMOVE)
        .extracting(PodImpact::pod)
        .containsExactly("demo-0-1", "demo-0-2");
    assertThat(preview.risks())
        .singleElement()
        .satisfies(danger -> assertThat(danger.what()).contains("drops to replication factor 1"));
  }

  @Test
  void fewerInMemoryReplicasAreRisk() {
    UnaryOperator<JsonObject> single =
        config -> namespace(config, "replication-factor", JsonValue.of(1));
    for (ClusterSpec desired : List.of(spec(3, single), dynamic(spec(3, single)))) {
      assertThat(preview(running(3, 3), desired).risks())
          .singleElement()
          .satisfies(
              danger -> assertThat(danger.what()).contains("replication factor 1", "permanently"));
    }
  }

  @Test
  void restartOfReplicatedMemoryHasNoRisk() {
    ChangePreview preview =
        preview(
            running(3, 3), spec(3, config -> service(config, "log-millis", JsonValue.of(true))));

    assertThat(preview.pods()).extracting(PodImpact::action).containsOnly(Action.RESTART);
    assertThat(preview.risks()).isEmpty();
  }

  @Test
  void removingOnlyReplicaIsRisk() {
    UnaryOperator<JsonObject> single =
        config -> namespace(config, "replication-factor", JsonValue.of(1));

    assertThat(preview(running(spec(3, single), 3, 3), spec(2, single)).risks())
        .singleElement()
        .satisfies(danger -> assertThat(danger.what()).contains("demo-0-2 are lost"));
  }

  @Test
  void restartThatComesAfterASecondReplicaHasNoRisk() {
    UnaryOperator<JsonObject> single =
        config -> namespace(config, "replication-factor", JsonValue.of(1));

    ChangePreview preview = preview(running(spec(3, single), 3, 3), Clusters.spec(3));

    assertThat(preview.pods()).extracting(PodImpact::action).containsOnly(Action.RESTART);
    assertThat(preview.risks()).isEmpty();
  }

  @Test
  void dynamicParameterNeedsRestartUnlessEnabled() {
    UnaryOperator<JsonObject> change =
        config -> service(config, "proto-fd-max", JsonValue.of(20000));

    ChangePreview live = preview(completed(), dynamic(spec(3, change)));
    assertThat(live.pods()).extracting(PodImpact::action).containsOnly(Action.RECONFIGURE);
    assertThat(live.configuration())
        .singleElement()
        .satisfies(
            rack -> {
              assertThat(rack.pods()).hasSize(3);
              assertThat(rack.change().orElseThrow().impact()).isEqualTo(ChangeImpact.DYNAMIC);
              assertThat(rack.change().orElseThrow().commands())
                  .containsExactly(
                      new SetConfigCommand(
                          InfoText.of("set-config:context=service;proto-fd-max=20000")));
            });
    assertThat(live.risks()).isEmpty();

    ChangePreview restart = preview(completed(), spec(3, change));
    assertThat(restart.pods()).extracting(PodImpact::action).containsOnly(Action.RESTART);
    assertThat(restart.pods().getFirst().why().getFirst()).contains("enableDynamicConfigUpdate");
  }

  @Test
  void changeWithoutEffectRestartsNothing() {
    ClusterSpec same = spec(3, config -> service(config, "migrate-threads", JsonValue.of(1)));

    assertThat(preview(completed(), dynamic(same)).pods())
        .extracting(PodImpact::action)
        .containsOnly(Action.RECONFIGURE);
    assertThat(preview(completed(), same).pods())
        .extracting(PodImpact::action)
        .containsOnly(Action.RECONFIGURE);
  }

  @Test
  void parameterOfSetNeedsRestart() {
    JsonArray sets =
        JsonArray.of(JsonObject.build().put("name", "s").put("stop-writes-count", 5).build());
    ClusterSpec desired = dynamic(spec(3, config -> namespace(config, "sets", sets)));

    assertThat(preview(completed(), desired).pods())
        .isNotEmpty()
        .allMatch(pod -> pod.action() == Action.RESTART)
        .allMatch(pod -> pod.why().getFirst().contains("cannot be read back"));
  }

  private static ObservedCluster completed() {
    ObservedCluster cluster = running(3, 3);
    ClusterResource stored = cluster.resource();
    return cluster.withResource(
        stored.withStatus(stored.status().withAppliedSpec(stored.spec().document())));
  }

  @Test
  void restartOfUnreplicatedMemoryLosesData() {
    UnaryOperator<JsonObject> single =
        config -> namespace(config, "replication-factor", JsonValue.of(1));
    ObservedCluster running = running(spec(3, single), 3, 3);

    ChangePreview preview =
        preview(
            running,
            spec(3, config -> service(single.apply(config), "log-millis", JsonValue.of(true))));

    assertThat(preview.pods()).extracting(PodImpact::action).containsOnly(Action.RESTART);
    assertThat(preview.risks())
        .singleElement()
        .satisfies(danger -> assertThat(danger.what()).contains("permanently"));
  }

  @Test
  void restartOfUnreplicatedPvcKeepsData() {
    ObservedCluster running = running(onAFile("persistentVolume"), 3, 3);
    ChangePreview kept = preview(running, image(onAFile("persistentVolume")));
    ChangePreview lost = preview(running(onAFile("emptyDir"), 3, 3), image(onAFile("emptyDir")));

    assertThat(kept.pods()).extracting(PodImpact::action).containsOnly(Action.RESTART);
    assertThat(kept.risks())
        .filteredOn(risk -> risk.type() != ChangeRisk.Type.DELETED_RECORDS)
        .satisfiesExactly(
            downtime -> assertThat(downtime.what()).contains("unavailable while"),
            update -> assertThat(update.what()).contains("the stored version can replace it"));
    assertThat(lost.risks()).singleElement().asString().contains("permanently");
  }

  @Test
  void hibernationIsDowntimeRisk() {
    ChangePreview kept =
        preview(running(onAFile("persistentVolume"), 3, 3), hibernated("persistentVolume"));
    ChangePreview lost = preview(running(onAFile("emptyDir"), 3, 3), hibernated("emptyDir"));

    assertThat(kept.pods()).extracting(PodImpact::action).containsOnly(Action.HIBERNATE).hasSize(3);
    assertThat(kept.risks())
        .extracting(ChangeRisk::type)
        .containsExactly(ChangeRisk.Type.DOWNTIME, ChangeRisk.Type.DELETED_RECORDS);
    assertThat(kept.risks())
        .first()
        .satisfies(
            danger -> {
              assertThat(danger.where()).contains("demo-0-0", "demo-0-1", "demo-0-2");
              assertThat(danger.what()).contains("the cluster is unavailable");
            });
    assertThat(lost.risks())
        .filteredOn(risk -> risk.type() == ChangeRisk.Type.DATA_LOSS)
        .extracting(ChangeRisk::where)
        .containsExactly("/opt/aerospike/smd", "namespace test");
  }

  @Test
  void lowerMinClusterSizeIsARiskAndRestartsNoPod() {
    ClusterSpec running = Clusters.persistent(3);
    JsonObject service =
        JsonObject.of("service", JsonObject.of("min-cluster-size", JsonValue.of(1)));

    ChangePreview preview =
        preview(
            TestCluster.stable(running).observed(),
            ClusterSpec.read(
                running.document().overlaidBy(JsonObject.of("aerospikeConfig", service))));

    assertThat(preview.pods()).noneMatch(pod -> pod.action() == PodImpact.Action.RESTART);
    assertThat(preview.risks())
        .extracting(ChangeRisk::type)
        .containsExactly(ChangeRisk.Type.DATA_LOSS);
  }

  @Test
  void hibernatedClusterResumesAsItStoppedAndThenChanges() {
    ClusterSpec stopped = Clusters.persistent(3);
    ClusterSpec desired = ClusterSpec.read(image(stopped).document().with("size", JsonValue.of(2)));

    ChangePreview preview = preview(hibernated(stopped), desired);

    assertThat(preview.rejection()).isEmpty();
    assertThat(preview.pods())
        .extracting(pod -> pod.action() + " " + pod.pod())
        .containsExactly(
            "CREATE demo-0-0",
            "CREATE demo-0-1",
            "CREATE demo-0-2",
            "RESTART demo-0-0",
            "RESTART demo-0-1",
            "REMOVE demo-0-2");
  }

  @Test
  void editThatIsInvalidAfterTheResumeIsRejected() {
    ClusterSpec stopped = Clusters.persistent(3);
    JsonObject config = stopped.document().map("aerospikeConfig");
    JsonObject renamed = service(config, "cluster-name", JsonValue.of("other"));

    ChangePreview preview =
        preview(
            hibernated(stopped),
            ClusterSpec.read(stopped.document().with("aerospikeConfig", renamed)));

    assertThat(preview.next().mode()).isInstanceOf(ReconcileMode.Active.class);
    assertThat(preview.rejection()).isPresent();
  }

  private static ObservedCluster hibernated(ClusterSpec spec) {
    JsonObject request = JsonObject.build().put("hibernated", true).build();
    TestCluster cluster =
        TestCluster.stable(spec)
            .withPvcs()
            .withSpec(ClusterSpec.read(spec.document().with("lifecycle", request)));
    ScaleDowns.next(cluster, Duration.ofMinutes(2));
    cluster.replicas("demo-0", 0);
    cluster.podNames().forEach(cluster::without);
    cluster.reconcile();
    return cluster.observed();
  }

  private static ClusterSpec hibernated(String source) {
    JsonObject request = JsonObject.build().put("hibernated", true).build();
    return ClusterSpec.read(onAFile(source).document().with("lifecycle", request));
  }

  @Test
  void invalidSpecHasReasonsAndNoSteps() {
    ChangePreview preview =
        preview(running(3, 3), spec(3, config -> config.with("xdr", JsonObject.EMPTY)));

    assertThat(preview.next().mode()).isInstanceOf(ReconcileMode.Invalid.class);
    assertThat(preview.next().plan().steps()).isEmpty();
    assertThat(preview.rejection()).isPresent();
  }

  @Test
  void pausedClusterHasImpactButNoSteps() {
    ClusterSpec paused =
        ClusterSpec.read(Clusters.specDocument(5).with("paused", JsonValue.of(true)));

    ChangePreview preview = preview(running(3, 3), paused);

    assertThat(preview.next().mode()).isInstanceOf(ReconcileMode.Paused.class);
    assertThat(preview.verdict()).isEqualTo(PlanVerdict.WOULD_WAIT);
    assertThat(preview.pods()).filteredOn(pod -> pod.action() == Action.CREATE).hasSize(2);
  }

  @Test
  void secondReconcileSeesWritesOfFirst() {
    ChangePreview preview = preview(running(3, 3), Clusters.spec(4));

    assertThat(preview.next().plan().steps()).isNotEmpty();
    assertThat(preview.then().orElseThrow().plan().steps())
        .as("nothing is written twice")
        .noneMatch(WriteStep.Apply.class::isInstance);
  }

  @Test
  void unreadableClusterHasNoPreview() {
    assertThat(
            new PlanCluster(
                    RECONCILIATION,
                    _ -> new ReadResult.Unknown<>("403"),
                    NO_TEMPLATES,
                    MUTE,
                    new FakeCommander(),
                    () -> NOON)
                .plan(Clusters.KEY, Clusters.spec(3)))
        .isEqualTo(new Reading.Unknown<>("403"));
  }

  @Test
  void showsWhatATakeoverAddsEvenIfNoServerResponds() {
    ClusterSpec spec = Clusters.persistent(3);
    ObservedCluster own = running(spec, 3, 3);
    ObservedCluster bare =
        Clusters.bare(Clusters.resource(spec).withDefaults(new ClusterDefaults("demo", 0)));
    ObservedCluster fromAcko =
        Clusters.withPods(
            Clusters.after(bare, RECONCILIATION.plan(bare, NOON).plan().steps()), 3, 3);

    assertThat(preview(own, spec).addedSettings()).isEmpty();
    assertThat(preview(fromAcko, spec).addedSettings())
        .extracting(AddedSetting::what)
        .satisfiesExactly(
            what ->
                assertThat(what).startsWith("conflict-resolution-policy last-update-time, once"),
            what -> assertThat(what).startsWith("min-cluster-size 2"));
  }

  private static ChangePreview preview(ObservedCluster running, ClusterSpec desired) {
    return preview(_ -> new ReadResult.Found<>(running), desired);
  }

  private static ChangePreview preview(ClusterObserver observer, ClusterSpec desired) {
    Reading<ChangePreview> outlook =
        new PlanCluster(
                RECONCILIATION, observer, NO_TEMPLATES, MUTE, new FakeCommander(), () -> NOON)
            .plan(Clusters.KEY, desired);
    return outlook.known().orElseThrow();
  }

  private static ObservedCluster running(int size, int ready) {
    return running(Clusters.spec(size), size, ready);
  }

  /** Returns a cluster whose objects and pods match its spec. */
  private static ObservedCluster running(ClusterSpec spec, int size, int ready) {
    ObservedCluster bare = Clusters.bare(Clusters.resource(spec));
    ObservedCluster made = Clusters.after(bare, RECONCILIATION.plan(bare, NOON).plan().steps());
    String hash =
        RenderedManifests.podSpecHash(
                made.object(made.resource().names().statefulSet(0)).orElseThrow().body())
            .orElseThrow();
    // The nodes of these tests do not respond, so the PDB is closed.
    Manifest pdb = PdbManifest.of(made.resource(), JsonValue.of(0));
    ObservedCluster running =
        Clusters.withPods(
            Clusters.after(made, List.of(new WriteStep.Apply(pdb, Optional.empty()))), size, ready);
    return ObservedCluster.of(
            running.resource(),
            running.objects(),
            running.pods().stream().map(pod -> madeFrom(hash, pod)).toList(),
            running.kubernetes().seenUpTo())
        .withNodes(running.aerospike().nodes());
  }

  private static ObservedPod madeFrom(String hash, ObservedPod pod) {
    return TestPod.from(pod).podSpecHash(hash).build();
  }

  private static ClusterSpec spec(int size, UnaryOperator<JsonObject> change) {
    JsonObject document = Clusters.specDocument(size);
    return ClusterSpec.read(
        document.with("aerospikeConfig", change.apply(document.map("aerospikeConfig"))));
  }

  private static ClusterSpec dynamic(ClusterSpec spec) {
    return ClusterSpec.read(spec.document().with("enableDynamicConfigUpdate", JsonValue.of(true)));
  }

  private static ClusterSpec image(ClusterSpec spec) {
    return ClusterSpec.read(spec.document().with("image", JsonValue.of("aerospike:ce-8.1.2.0")));
  }

  private static JsonObject service(JsonObject config, String name, JsonValue value) {
    return config.with("service", config.map("service").with(name, value));
  }

  private static JsonObject namespace(JsonObject config, String name, JsonValue value) {
    JsonObject namespace = config.list("namespaces").maps().getFirst().with(name, value);
    return config.with("namespaces", JsonArray.of(namespace));
  }

  private static ClusterSpec onAFile(String source) {
    JsonObject engine =
        JsonObject.build()
            .put("type", "device")
            .put("file", "/opt/aerospike/data/test.dat")
            .put("filesize", 4294967296L)
            .build();
    JsonObject claim = JsonObject.build().put("size", "5Gi").build();
    JsonObject volume =
        JsonObject.build()
            .put("name", "data")
            .put(
                "source",
                JsonObject.EMPTY.with(source, source.equals("emptyDir") ? JsonObject.EMPTY : claim))
            .put("aerospike", JsonObject.build().put("path", "/opt/aerospike/data").build())
            .build();
    UnaryOperator<JsonObject> single =
        config -> namespace(config, "replication-factor", JsonValue.of(1));
    JsonObject document =
        spec(3, config -> namespace(single.apply(config), "storage-engine", engine)).document();
    return ClusterSpec.read(
        document.with("storage", JsonObject.EMPTY.with("volumes", JsonArray.of(List.of(volume)))));
  }
}
