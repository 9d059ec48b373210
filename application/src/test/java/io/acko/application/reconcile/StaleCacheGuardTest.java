package io.acko.application.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.LiveVersionReader.Failed;
import io.acko.application.port.kubernetes.LiveVersionReader.Read;
import io.acko.application.port.kubernetes.LiveVersionReader.Result;
import io.acko.domain.Clusters;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.status.Refill;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StaleCacheGuardTest {
  private static final ObjectRef SET = new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0");

  private TestCluster world = TestCluster.stable(3);
  private final ReconcilePlanner reconciliation =
      new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
  private final List<IoRequest> asked = new ArrayList<>();
  private Duration observing = Duration.ZERO;
  private Duration answering = Duration.ZERO;
  private String earlyEndReason = "";
  private Instant at = Instant.EPOCH;
  private ReconcileMemory memory = ReconcileMemory.EMPTY;
  private StepOutcome written = new StepOutcome.Done(new ResourceVersion("200"));
  private Function<ObservedCluster, Result> latest =
      view -> new Read(ObservedResourceVersions.of(view));

  @Test
  void disruptsPodAfterConfirmationCheck() {
    reconcileRun(announced(Duration.ofSeconds(6)));

    assertThat(taken()).isTrue();
  }

  @Test
  void noDisruptionAfterSlowNodeResponses() {
    answering = Duration.ofMillis(2_101);
    reconcileRun(announced(Duration.ofSeconds(6)));

    assertThat(taken()).isFalse();
    assertThat(earlyEndReason).contains("too slowly");
  }

  /** A user changed a pod, and the cache does not show it yet. */
  @Test
  @Tag("B017")
  void noDisruptionWhenAnotherPodChanged() {
    latest =
        view -> {
          TreeMap<ObjectRef, ResourceVersion> stored =
              new TreeMap<>(ObservedResourceVersions.of(view).all());
          stored.pollLastEntry();
          return new Read(new ObservedResourceVersions(stored));
        };
    reconcileRun(announced(Duration.ofSeconds(6)));

    assertThat(taken()).isFalse();
    assertThat(asked).noneMatch(IoRequest.UpdateStatus.class::isInstance);
    assertThat(earlyEndReason).contains("the cached", "is outdated");
  }

  /** The response to the deletion was lost, and the cache still shows the pod as running. */
  @Test
  void cancelsRefillOnlyIfThePodWasNotDeleted() {
    world =
        TestCluster.stable(ClusterSpec.read(world.spec().document().overlaidBy(refillSettings())));
    announced(Duration.ZERO);
    world.reconcile();
    assertThat(world.operatorState().journal().current().orElseThrow().refill()).isPresent();
    world.pod("demo-0-2").unreachable();
    latest = _ -> new Read(ObservedResourceVersions.NONE);

    reconcileRun(world.observed());
    assertThat(asked).noneMatch(IoRequest.UpdateStatus.class::isInstance);

    latest = view -> new Read(ObservedResourceVersions.of(view));
    reconcileRun(world.observed());
    assertThat(asked)
        .filteredOn(IoRequest.UpdateStatus.class::isInstance)
        .map(call -> ((IoRequest.UpdateStatus) call).status().operatorState().disruption())
        .singleElement()
        .satisfies(state -> assertThat(state.journal().cancelled()).hasSize(1));
  }

  @Test
  void abandonsRefillOnlyOnAFreshCache() {
    ObservedCluster view = refillWhosePeerLooksRestarted();
    latest = _ -> new Read(ObservedResourceVersions.NONE);
    reconcileRun(view);
    assertThat(storedRefillStages()).isEmpty();

    latest = _ -> new Read(ObservedResourceVersions.of(view));
    reconcileRun(view);
    assertThat(storedRefillStages()).containsExactly(Refill.Stage.ABANDONED);
  }

  /** An uptime that arrives late suggests a later start of the server. */
  @Test
  void doesNotAbandonRefillOnALateResponse() {
    answering = Duration.ofSeconds(10);

    reconcileRun(refillWhosePeerLooksRestarted());

    assertThat(storedRefillStages()).isEmpty();
    assertThat(earlyEndReason).contains("too slowly");
  }

  private ObservedCluster refillWhosePeerLooksRestarted() {
    world =
        TestCluster.stable(ClusterSpec.read(world.spec().document().overlaidBy(refillSettings())));
    announced(Duration.ZERO);
    world.reconcile();
    assertThat(world.later(Duration.ofSeconds(6)).reconcile().plan().steps())
        .anyMatch(WriteStep::removesPod);
    world.without("demo-0-2").joined("B0B").reconcile();
    world.later(Duration.ofMinutes(1)).pod("demo-0-1").responses().set("statistics/uptime", "20");
    return world.observed();
  }

  private List<Refill.Stage> storedRefillStages() {
    return asked.stream()
        .filter(IoRequest.UpdateStatus.class::isInstance)
        .map(call -> ((IoRequest.UpdateStatus) call).status().operatorState().disruption())
        .map(state -> state.refill().orElseThrow().stage())
        .toList();
  }

  /** The cache may not show yet that the PVC has a pod again. */
  @Test
  void deletesPvcOnlyOnAFreshCache() {
    world = TestCluster.stable(Clusters.persistent(3)).withPvcs();
    ObservedObject set = world.observed().object(SET).orElseThrow();
    ObservedObject surplus = PvcFixtures.of(set, "demo-0-3").getFirst();
    world.reconcile();
    ObservedCluster view = world.withObject(surplus).observed();
    Predicate<IoRequest> deletion =
        call ->
            call instanceof IoRequest.Write(var _, WriteStep.Delete step)
                && step.target().equals(surplus.ref());

    latest = _ -> new Read(ObservedResourceVersions.NONE);
    reconcileRun(view);
    assertThat(asked).noneMatch(deletion);

    latest = cached -> new Read(ObservedResourceVersions.of(cached));
    reconcileRun(view);
    assertThat(asked).anyMatch(deletion);
  }

  private static JsonObject refillSettings() {
    String text =
        """
        {"lifecycle": {"onPlannedRestart": "Refill"},
         "storage": {"volumes": [{"name": "data", "aerospike": {"path": "/data"},
           "source": {"persistentVolume": {"size": "1Gi"}}}]},
         "aerospikeConfig": {"namespaces": [{"name": "test", "replication-factor": 2,
           "storage-engine": {"type": "device", "file": "/data/a", "filesize": "128M"}}]}}
        """;
    return JsonParser.parse(text.replaceAll("\\s", "")).orElseThrow().asMap();
  }

  @Test
  void noDisruptionWhenLiveReadFails() {
    latest = _ -> new Failed(new Failure.NoResponse(FailureReason.TIMEOUT, "no answer in 10 s"));
    reconcileRun(announced(Duration.ofSeconds(6)));

    assertThat(taken()).isFalse();
    assertThat(asked)
        .filteredOn(IoRequest.UpdateStatus.class::isInstance)
        .map(call -> ((IoRequest.UpdateStatus) call).status().lastReconcileError())
        .containsExactly("no answer in 10 s");
  }

  @Test
  void noConfigMapUpdateOnStaleCache() {
    latest = _ -> new Read(new ObservedResourceVersions(new TreeMap<>()));
    reconcileRun(world.withUnappliedSpec(TestCluster.changed(world.spec())).observed());

    assertThat(asked).noneMatch(IoRequest.Write.class::isInstance);
    assertThat(earlyEndReason).contains("is outdated");
  }

  @Test
  void closesThePdbOnStaleCacheAndBacksOffIfThatFails() {
    latest = _ -> new Read(ObservedResourceVersions.NONE);
    written = new StepOutcome.Failed(new Failure.NoResponse(FailureReason.TIMEOUT, "slow"));
    world.reconcile();
    world.withUnappliedSpec(TestCluster.changed(world.spec()));
    world.pod("demo-0-1").responses().set("statistics/migrate_partitions_remaining", "7");

    for (int second = 0; second < 60; second++) {
      reconcileRun(world.later(Duration.ofSeconds(1)).observed());
    }

    assertThat(earlyEndReason).contains("is outdated");
    assertThat(asked)
        .filteredOn(IoRequest.Write.class::isInstance)
        .map(call -> ((IoRequest.Write) call).step().target().name())
        .containsOnly("demo-pdb")
        .hasSizeBetween(2, 7);
  }

  /** A write that timed out may already have added the pod to another rack. */
  @Test
  void noRackScaleUpOnStaleCache() {
    JsonObject racks =
        JsonObject.EMPTY.with(
            "racks",
            JsonArray.of(
                JsonObject.build().put("id", 1).build(), JsonObject.build().put("id", 2).build()));
    ClusterSpec spec = ClusterSpec.read(TestCluster.spec(8).document().with("rackConfig", racks));
    ObservedCluster before =
        TestCluster.stable(spec).replicas("demo-2", 3).without("demo-2-3").observed();
    // The new seeds would need the uncached read too.
    ObservedCluster view =
        Clusters.after(
            before,
            reconciliation.plan(before, world.now()).plan().steps().stream()
                .filter(step -> step.target().kind() == ObjectKind.CONFIG_MAP)
                .toList());
    List<WriteStep> steps = reconciliation.plan(view, world.now()).plan().steps();
    assertThat(steps)
        .noneMatch(WriteStep::requiresFreshRead)
        .anyMatch(step -> step.target().name().equals("demo-2"));
    latest = _ -> new Read(ObservedResourceVersions.NONE);

    reconcileRun(view);

    assertThat(asked)
        .filteredOn(IoRequest.Write.class::isInstance)
        .map(call -> ((IoRequest.Write) call).step().target().name())
        .containsExactly("demo-pdb");
  }

  @Test
  void keepsFinalizerWhileUncachedPvcsExist() {
    JsonObject storage = PvcFixtures.storage("1Gi", true);
    TestCluster dying =
        TestCluster.stable(ClusterSpec.read(world.spec().document().with("storage", storage)))
            .deleting();
    ObservedCluster view = Clusters.bare(dying.observed().resource());
    TreeMap<ObjectRef, ObservedObject> claims =
        new TreeMap<>(dying.withPvcs().observed().objects());
    claims.keySet().removeIf(ref -> ref.kind() != ObjectKind.PERSISTENT_VOLUME_CLAIM);
    ObservedCluster stored =
        ObservedCluster.of(view.resource(), claims, view.pods(), view.kubernetes().seenUpTo())
            .withNodes(view.aerospike().nodes());
    latest = _ -> new Read(ObservedResourceVersions.of(stored));
    reconcileRun(view);

    assertThat(asked).noneMatch(IoRequest.Write.class::isInstance);
    assertThat(earlyEndReason).contains("PersistentVolumeClaim", "is outdated");
  }

  @Test
  void skipsLiveReadWithoutDisruption() {
    reconcileRun(world.observed());

    assertThat(asked).noneMatch(IoRequest.VerifyVersions.class::isInstance);
  }

  @Test
  void acceptsResponsesAtTheTimeout() {
    answering = ReconcileTimeouts.NODE_REQUEST.plusMillis(100);
    reconcileRun(announced(Duration.ofSeconds(6)));

    assertThat(taken()).isTrue();
  }

  @Test
  void disruptionIntentUsesResponseTime() {
    answering = Duration.ofSeconds(4);
    world.withSpec(TestCluster.changed(world.spec()));
    ObservedCluster view = world.observed();
    // The nodes are read before and after the check of the successor.
    Instant answered = world.now().plus(answering.multipliedBy(2));
    reconcileRun(view);

    assertThat(asked)
        .filteredOn(IoRequest.UpdateStatus.class::isInstance)
        .map(
            call ->
                ((IoRequest.UpdateStatus) call)
                    .status()
                    .operatorState()
                    .journal()
                    .current()
                    .orElseThrow()
                    .startTime())
        .containsExactly(answered);
  }

  /** Otherwise a suspended process would count one observation as two. */
  @Test
  void slowReconcileDoesNotCountAsConfirmation() {
    world.podNames().forEach(name -> world.pod(name).down("CrashLoopBackOff"));
    observing = Duration.ofSeconds(6);
    reconcileRun(announced(Duration.ZERO));

    assertThat(asked).noneMatch(IoRequest.ReadNodes.class::isInstance);
    assertThat(taken()).isFalse();
    assertThat(earlyEndReason).contains("too slowly");
  }

  private ObservedCluster announced(Duration before) {
    world.withSpec(TestCluster.changed(world.spec())).reconcile();
    world.later(Duration.ofSeconds(1)).reconcile(); // sets the PDB to block evictions
    return world.later(before).observed();
  }

  private boolean taken() {
    return asked.stream()
        .anyMatch(call -> call instanceof IoRequest.Write(var _, var step) && step.disrupts());
  }

  private void reconcileRun(ObservedCluster view) {
    at = world.now();
    Function<IoRequest, IoResponse> io =
        call -> {
          asked.add(call);
          at = at.plus(call instanceof IoRequest.ReadNodes ? answering : Duration.ZERO);
          at = at.plus(call instanceof IoRequest.Observe ? observing : Duration.ZERO);
          return answer(call, view);
        };
    ReconcileRunResult end =
        new ReconcileRun(view.resource().key(), reconciliation, memory, io, () -> at).run();
    memory = end.memory();
    earlyEndReason = end.report().earlyEndReason();
  }

  private IoResponse answer(IoRequest call, ObservedCluster view) {
    return switch (call) {
      case IoRequest.Observe _ -> new IoResponse.Observed(new ReadResult.Found<>(view));
      case IoRequest.ReadNodes _ -> new IoResponse.NodesRead(view.aerospike().nodes());
      case IoRequest.ReadSchedulingRoom _ -> throw new AssertionError("no room is lacking");
      case IoRequest.CheckSuccessors(var query) -> AdmittedSuccessors.of(query);
      case IoRequest.DryRunApply _ -> new IoResponse.DryRunCompleted(List.of());
      case IoRequest.VerifyVersions _ -> new IoResponse.VersionsRead(latest.apply(view));
      case IoRequest.Write _, IoRequest.SendCommands _, IoRequest.UpdateStatus _ ->
          new IoResponse.Executed(written);
      case IoRequest.RecordEvent _ -> new IoResponse.EventRecorded();
      case IoRequest.ReadAgents _ -> new IoResponse.AgentsRead(Map.of());
      case IoRequest.ReadConfig _ -> throw new IllegalStateException(call.toString());
    };
  }

  @Test
  void aWriteIsSeenOnceTheCacheReachesItsVersion() {
    StaleCacheGuard guard = StaleCacheGuard.NONE.afterWrite(SET, new ResourceVersion("100"));
    assertThat(guard.unseenWrite(view("99"))).contains(SET);
    assertThat(guard.unseenWrite(view("100"))).isEmpty();
    assertThat(guard.unseenWrite(view("1000"))).isEmpty();
  }

  @Test
  void aNonNumericVersionShowsNoWrite() {
    StaleCacheGuard guard = StaleCacheGuard.NONE.afterWrite(SET, new ResourceVersion("100"));
    assertThat(guard.unseenWrite(view("abc"))).contains(SET);
  }

  @Test
  void forgetsOnlyTheWritesThatWereSeen() {
    ObjectRef service = new ObjectRef(ObjectKind.SERVICE, "demo");
    StaleCacheGuard guard =
        StaleCacheGuard.NONE
            .afterWrite(SET, new ResourceVersion("150"))
            .afterWrite(service, new ResourceVersion("90"));
    assertThat(guard.afterObserving(view("100")).written()).containsOnlyKeys(SET);
  }

  private static ObservedCluster view(String seenUpTo) {
    Map<ObjectKind, ResourceVersion> seen = new EnumMap<>(ObjectKind.class);
    for (ObjectKind kind : ObjectKind.watched()) {
      seen.put(kind, new ResourceVersion(seenUpTo));
    }
    return ObservedCluster.of(
        Clusters.resource(Clusters.spec(3)), new TreeMap<>(), List.of(), seen);
  }
}
