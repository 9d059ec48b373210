package io.acko.application.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.LiveVersionReader.Read;
import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.observation.ServiceState;
import io.acko.domain.plan.PlannedStep;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the order of a reconcile's port requests. */
class ReconcileRunTest {
  private static final Instant NOON = Clusters.NOON;
  private final ReconcilePlanner reconciliation =
      new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
  private final List<IoRequest> asked = new ArrayList<>();
  private Instant at = NOON;
  private SortedMap<String, Reading<AerospikeNodeInfo>> nodes = new TreeMap<>();
  private ReconcileMemory memory = ReconcileMemory.EMPTY;
  private Function<WriteStep.Apply, Optional<Failure>> rejections = _ -> Optional.empty();

  @Test
  void observesWritesRecordsEventsAndUpdatesStatus() {
    run(fresh(), _ -> new StepOutcome.Done(new ResourceVersion("200")));
    assertThat(requestTypes())
        .containsExactly(
            IoRequest.Observe.class,
            IoRequest.DryRunApply.class,
            IoRequest.DryRunApply.class, // the closed PDB
            IoRequest.Write.class,
            IoRequest.Write.class,
            IoRequest.Write.class,
            IoRequest.Write.class,
            IoRequest.Write.class,
            IoRequest.Write.class,
            IoRequest.RecordEvent.class,
            IoRequest.UpdateStatus.class);
  }

  @Test
  void skipsTheStatefulSetAfterFailedStepsAndStillReports() {
    ReconcileRunResult end =
        run(
            fresh(),
            _ -> new StepOutcome.Failed(new Failure.NoResponse(FailureReason.TIMEOUT, "slow")));
    assertThat(requestTypes())
        .containsExactly(
            IoRequest.Observe.class,
            IoRequest.DryRunApply.class,
            IoRequest.DryRunApply.class, // the closed PDB
            IoRequest.Write.class,
            IoRequest.Write.class,
            IoRequest.Write.class,
            IoRequest.Write.class,
            IoRequest.Write.class,
            IoRequest.RecordEvent.class,
            IoRequest.UpdateStatus.class);
    assertThat(end.requeue().at()).isPresent();
  }

  @Test
  void finishesWhenResourceIsDeleted() {
    ReconcileRunResult end =
        new ReconcileRun(
                Clusters.KEY,
                reconciliation,
                memory,
                _ -> new IoResponse.Observed(new ReadResult.NotFound<>()),
                () -> at)
            .run();
    assertThat(end.requeue().at()).isEmpty();
  }

  @Test
  void waitsUntilCacheShowsLastWrite() {
    ObjectRef set = new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0");
    memory = withGuard(StaleCacheGuard.NONE.afterWrite(set, new ResourceVersion("999")));
    ReconcileRunResult end = run(fresh(), _ -> new StepOutcome.Unchanged());
    assertThat(requestTypes()).containsExactly(IoRequest.Observe.class);
    assertThat(end.requeue().at()).contains(NOON.plus(ReconcileTimeouts.CACHE_LAG));
  }

  @Test
  void keepsTheParsedSpecUntilItIsEdited() {
    ObservedCluster first = fresh();
    run(first, _ -> new StepOutcome.Unchanged());

    assertThat(plannedSpec(fresh())).isSameAs(first.spec());
    assertThat(plannedSpec(Clusters.bare(Clusters.resource(Clusters.spec(4)))).size()).isEqualTo(4);
  }

  private ClusterSpec plannedSpec(ObservedCluster cluster) {
    ReconcileRunResult end = run(cluster, _ -> new StepOutcome.Unchanged());
    return end.report().decision().orElseThrow().observed().spec();
  }

  @Test
  void remembersWrites() {
    run(fresh(), _ -> new StepOutcome.Done(new ResourceVersion("200")));
    assertThat(memory.guard().written()).hasSize(7);
  }

  @Test
  void reportsAllPermanentRejectionsBeforeFirstWrite() {
    rejections =
        step ->
            Optional.of(
                new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, "odd " + step.target()));
    run(fresh(), _ -> new StepOutcome.Done(new ResourceVersion("200")));
    assertThat(requestTypes())
        .containsExactly(
            IoRequest.Observe.class,
            IoRequest.DryRunApply.class,
            IoRequest.RecordEvent.class,
            IoRequest.UpdateStatus.class);
    assertThat(published().breaker().openCount()).isEqualTo(1);
    List<WriteStep.Apply> steps = ((IoRequest.DryRunApply) asked.get(1)).steps();
    assertThat(published().lastReconcileError())
        .contains("odd " + steps.get(0).target(), "odd " + steps.get(1).target());
  }

  @Test
  void ignoresTransientDryRunRejection() {
    rejections = _ -> Optional.of(new Failure.Throttled("busy", Optional.empty()));
    run(fresh(), _ -> new StepOutcome.Done(new ResourceVersion("200")));
    assertThat(requestTypes()).contains(IoRequest.DryRunApply.class, IoRequest.Write.class);
    assertThat(memory.guard().written()).hasSize(7);
  }

  @Test
  void skipsDryRunForSingleObject() {
    run(fresh(), _ -> new StepOutcome.Done(new ResourceVersion("200")));
    List<WriteStep.Apply> several = ((IoRequest.DryRunApply) asked.get(1)).steps();
    assertThat(several).hasSizeGreaterThan(1);
    PlannedStep single = new PlannedStep(several.getFirst(), PlannedStep.Role.REQUIRED, List.of());
    assertThat(DryRun.of(new ReconcilePlan(List.of(single), List.of(), List.of()), fresh()))
        .isEmpty();
  }

  @Test
  void checksASingleStatefulSetOnlyIfItsPodTemplateIsNew() {
    run(fresh(), _ -> new StepOutcome.Done(new ResourceVersion("200")));
    WriteStep.Apply set =
        ((IoRequest.DryRunApply) asked.get(1))
            .steps().stream()
                .filter(step -> step.target().kind() == ObjectKind.STATEFUL_SET)
                .findFirst()
                .orElseThrow();
    ReconcilePlan plan =
        new ReconcilePlan(
            List.of(new PlannedStep(set, PlannedStep.Role.REQUIRED, List.of())),
            List.of(),
            List.of());
    ObservedObject written =
        new ObservedObject(
            set.target(),
            new Uid("set"),
            new ResourceVersion("200"),
            Optional.empty(),
            false,
            set.manifest().body());

    assertThat(DryRun.of(plan, fresh())).containsExactly(set);
    assertThat(DryRun.of(plan, TestCluster.stable(3).withObject(written).observed())).isEmpty();
  }

  /** The last status write may have been applied, so the cached disruption state may be stale. */
  @Test
  void confirmsUncertainStatusBeforeDisruption() {
    TestCluster world = TestCluster.stable(3);
    world.withSpec(TestCluster.changed(world.spec())).reconcile();
    world.later(Duration.ofSeconds(1)).reconcile(); // sets the PDB to block evictions
    at = world.later(Duration.ofSeconds(6)).now();
    ObservedCluster restarting = world.observed();
    nodes = restarting.aerospike().nodes();
    memory = withGuard(StaleCacheGuard.NONE.withStatusUncertain(true));
    run(restarting, _ -> new StepOutcome.Conflict("another version"));
    assertThat(requestTypes())
        .containsExactly(
            IoRequest.Observe.class,
            IoRequest.ReadAgents.class,
            IoRequest.ReadNodes.class,
            IoRequest.CheckSuccessors.class,
            IoRequest.ReadNodes.class,
            IoRequest.VerifyVersions.class,
            IoRequest.UpdateStatus.class);
    assertThat(((IoRequest.UpdateStatus) asked.getLast()).status())
        .isEqualTo(restarting.resource().status());

    run(restarting, _ -> new StepOutcome.Done(new ResourceVersion("200")));
    assertThat(requestTypes())
        .startsWith(
            IoRequest.Observe.class,
            IoRequest.ReadAgents.class,
            IoRequest.ReadNodes.class,
            IoRequest.CheckSuccessors.class,
            IoRequest.ReadNodes.class,
            IoRequest.VerifyVersions.class,
            IoRequest.UpdateStatus.class,
            IoRequest.Write.class);
    assertThat(((IoRequest.Write) asked.get(7)).step().disrupts()).isTrue();
    assertThat(memory.guard().statusUncertain()).isFalse();

    memory = withGuard(StaleCacheGuard.NONE.withStatusUncertain(memory.guard().statusUncertain()));
    run(restarting, _ -> new StepOutcome.Done(new ResourceVersion("300")));
    assertThat(requestTypes())
        .startsWith(
            IoRequest.Observe.class,
            IoRequest.ReadAgents.class,
            IoRequest.ReadNodes.class,
            IoRequest.CheckSuccessors.class,
            IoRequest.ReadNodes.class,
            IoRequest.VerifyVersions.class,
            IoRequest.Write.class);
  }

  /** A client that resends an applied write after a broken connection gets a conflict. */
  @Test
  void closesThePdbEvenIfTheStatusCannotBeConfirmed() {
    TestCluster world = TestCluster.stable(3);
    world.reconcile();
    world.withUnappliedSpec(TestCluster.changed(world.spec()));
    world.pod("demo-0-1").responses().set("statistics/migrate_partitions_remaining", "7");
    nodes = world.observed().aerospike().nodes();
    memory = withGuard(StaleCacheGuard.NONE.withStatusUncertain(true));

    run(world.observed(), _ -> superseded());

    assertThat(requestTypes()).endsWith(IoRequest.UpdateStatus.class, IoRequest.Write.class);
    assertThat(((IoRequest.Write) asked.get(asked.size() - 1)).step().target().name())
        .isEqualTo("demo-pdb");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void closesThePdbWhileTheStatusWriteWaits(boolean throttled) {
    TestCluster world = TestCluster.stable(3);
    nodes = world.observed().aerospike().nodes();
    at = world.now();
    StepOutcome failed =
        new StepOutcome.Failed(
            new Failure.Throttled("busy", Optional.of(Duration.ofHours(1)).filter(_ -> throttled)));
    for (int i = 0; i < 12; i++) {
      Instant next = run(world.observed(), _ -> failed).requeue().at().orElseThrow();
      assertThat(next).isBeforeOrEqualTo(at.plusSeconds(60));
      at = next;
    }
    world.pod("demo-0-1").responses().set("statistics/migrate_partitions_remaining", "7");
    nodes = world.observed().aerospike().nodes();

    run(world.observed(), _ -> done());

    assertThat(requestTypes())
        .containsExactly(
            IoRequest.Observe.class,
            IoRequest.ReadAgents.class,
            IoRequest.ReadNodes.class,
            IoRequest.Write.class);
    assertThat(((IoRequest.Write) asked.get(3)).step().target().name()).isEqualTo("demo-pdb");

    at = at.plus(Duration.ofHours(1));
    memory = withGuard(StaleCacheGuard.NONE);
    run(world.observed(), _ -> done());
    assertThat(requestTypes()).contains(IoRequest.UpdateStatus.class);
  }

  @Test
  void statusConflictMakesStatusUncertain() {
    run(fresh(), step -> step instanceof WriteStep.Delete ? superseded() : done());
    assertThat(memory.guard().statusUncertain()).isTrue();
    run(fresh(), _ -> new StepOutcome.Unchanged());
    assertThat(memory.guard().statusUncertain()).as("until one was accepted").isTrue();
    memory = withGuard(StaleCacheGuard.NONE.withStatusUncertain(memory.guard().statusUncertain()));
    run(fresh(), _ -> done());
    assertThat(memory.guard().statusUncertain()).isFalse();
  }

  @Test
  void confirmsVersionsAndStatusAfterTheCacheRegressed() {
    memory = withGuard(new StaleCacheGuard(new TreeMap<>(), new ResourceVersion("999"), false));

    run(fresh(), _ -> superseded());

    assertThat(requestTypes())
        .containsExactly(
            IoRequest.Observe.class,
            IoRequest.DryRunApply.class,
            IoRequest.DryRunApply.class, // the closed PDB
            IoRequest.VerifyVersions.class,
            IoRequest.UpdateStatus.class);
  }

  private ReconcileMemory withGuard(StaleCacheGuard guard) {
    return new ReconcileMemory(
        guard,
        memory.resource(),
        memory.usedTokens(),
        memory.spec(),
        memory.cache(),
        memory.retries(),
        memory.unsavedTrial(),
        memory.firstKeyReading(),
        memory.migrationReading(),
        ServiceState.NONE,
        memory.survey());
  }

  private static StepOutcome superseded() {
    return new StepOutcome.Conflict("another version");
  }

  private static StepOutcome done() {
    return new StepOutcome.Done(new ResourceVersion("200"));
  }

  @Test
  void removesForceAnnotationAfterStatusWrite() {
    ObservedCluster forced =
        Clusters.bare(
            Clusters.resource(
                withXdr(), 1, ClusterStatus.NONE, Map.of(ForceRetryAnnotation.ANNOTATION, "true")));
    run(forced, _ -> new StepOutcome.Done(new ResourceVersion("200")));
    assertThat(requestTypes())
        .containsExactly(
            IoRequest.Observe.class,
            IoRequest.RecordEvent.class,
            IoRequest.UpdateStatus.class,
            IoRequest.Write.class);
    assertThat(((IoRequest.Write) asked.get(3)).step()).isInstanceOf(WriteStep.PatchMetadata.class);
  }

  @Test
  void keepsForceAnnotationWhenStatusWriteFails() {
    ObservedCluster forced =
        Clusters.bare(
            Clusters.resource(
                withXdr(), 1, ClusterStatus.NONE, Map.of(ForceRetryAnnotation.ANNOTATION, "true")));
    run(forced, _ -> new StepOutcome.Failed(new Failure.NoResponse(FailureReason.TIMEOUT, "slow")));
    assertThat(requestTypes())
        .containsExactly(
            IoRequest.Observe.class, IoRequest.RecordEvent.class, IoRequest.UpdateStatus.class);
  }

  @Test
  void forcesOnceIfAnnotationCannotBeRemoved() {
    ObservedCluster forced = forcedWithXdr(ClusterStatus.NONE);
    ReconcileRunResult first = run(forced, ReconcileRunTest::rejectingRemoval);
    ClusterStatus reported = published();
    assertThat(reported.breaker().openCount()).isEqualTo(1);
    assertThat(first.requeue().at()).contains(NOON.plus(ReconcileTimeouts.ANNOTATION_RETRY));

    memory = withGuard(StaleCacheGuard.NONE.withStatusUncertain(memory.guard().statusUncertain()));
    run(forcedWithXdr(reported), ReconcileRunTest::rejectingRemoval);
    assertThat(requestTypes()).containsExactly(IoRequest.Observe.class, IoRequest.Write.class);
    run(forcedWithXdr(reported), _ -> new StepOutcome.Done(new ResourceVersion("300")));
    assertThat(memory.usedTokens()).isEmpty();
  }

  @Test
  void ignoresUsedForceAnnotationWhenReadingNodes() {
    ObservedCluster forced =
        TestCluster.stable(3).annotate(ForceRetryAnnotation.ANNOTATION, "true").observed();
    nodes = forced.aerospike().nodes();
    memory =
        new ReconcileMemory(
            memory.guard(),
            memory.resource(),
            List.of(new ForceRetryAnnotation(ForceRetryAnnotation.ANNOTATION, "true")),
            memory.spec(),
            memory.cache(),
            memory.retries(),
            memory.unsavedTrial(),
            memory.firstKeyReading(),
            memory.migrationReading(),
            ServiceState.NONE,
            memory.survey());

    run(forced, ReconcileRunTest::rejectingRemoval);

    assertThat(requestTypes()).containsOnlyOnce(IoRequest.ReadNodes.class, IoRequest.Write.class);
  }

  private static StepOutcome rejectingRemoval(WriteStep step) {
    return step instanceof WriteStep.PatchMetadata
        ? new StepOutcome.Failed(new Failure.Unexpected("no"))
        : new StepOutcome.Done(new ResourceVersion("200"));
  }

  private static ObservedCluster forcedWithXdr(ClusterStatus status) {
    return Clusters.bare(
        Clusters.resource(withXdr(), 1, status, Map.of(ForceRetryAnnotation.ANNOTATION, "true")));
  }

  private ClusterStatus published() {
    return asked.stream()
        .filter(IoRequest.UpdateStatus.class::isInstance)
        .map(call -> ((IoRequest.UpdateStatus) call).status())
        .findFirst()
        .orElseThrow();
  }

  /** The circuit breaker cannot back off, because its state is in the status. */
  @Test
  @Tag("B085")
  void backsOffWhileStatusWritesFail() {
    Duration before = Duration.ZERO;
    for (int i = 0; i < 6; i++) {
      ReconcileRunResult end =
          run(
              Clusters.bare(Clusters.resource(withXdr())),
              _ ->
                  new StepOutcome.Failed(
                      new Failure.NoResponse(FailureReason.UNREACHABLE, "down")));
      Duration wait = Duration.between(NOON, end.requeue().at().orElseThrow());
      assertThat(wait).isGreaterThan(before);
      before = wait;
    }
  }

  @Test
  void writesStatusWithVersionFromMetadataPatch() {
    ObservedCluster fresh = fresh();
    ObservedCluster unmarked =
        ObservedCluster.of(
                new io.acko.domain.observation.ClusterResource(
                    fresh.resource().key(),
                    fresh.resource().uid(),
                    fresh.resource().version(),
                    1,
                    false,
                    new java.util.TreeSet<>(),
                    new TreeMap<>(),
                    ClusterSpec.read(
                        fresh
                            .resource()
                            .spec()
                            .document()
                            .with(
                                "lifecycle",
                                JsonObject.build().put("deletionProtection", true).build())),
                    ClusterStatus.NONE),
                fresh.objects(),
                fresh.pods(),
                fresh.kubernetes().seenUpTo())
            .withNodes(fresh.aerospike().nodes());
    run(
        unmarked,
        step ->
            new StepOutcome.Done(
                new ResourceVersion(step instanceof WriteStep.PatchMetadata ? "777" : "200")));
    IoRequest.UpdateStatus publish =
        (IoRequest.UpdateStatus)
            asked.stream()
                .filter(IoRequest.UpdateStatus.class::isInstance)
                .findFirst()
                .orElseThrow();
    assertThat(publish.version()).isEqualTo(new ResourceVersion("777"));
  }

  /** A user edits the resource during the reconcile. */
  @Test
  @Tag("B146")
  @Tag("F007")
  void retriesStatusConflictSoon() {
    for (int edit = 0; edit < 15; edit++) {
      ReconcileRunResult end =
          run(
              inVersion(fresh(), 101 + edit),
              step ->
                  step instanceof WriteStep.Delete
                      ? new StepOutcome.Conflict("409")
                      : new StepOutcome.Unchanged());
      assertThat(end.report().result().orElseThrow().status().orElseThrow())
          .satisfies(status -> assertThat(status.failedReconcileCount()).isZero());
      assertThat(end.requeue().at().orElseThrow()).isBefore(NOON.plusSeconds(2));
    }
  }

  @Test
  void backsOffWhileTheCacheKeepsTheVersionThatConflicted() {
    Duration wait = Duration.ZERO;
    for (int i = 0; i < 10; i++) {
      ReconcileRunResult end = run(Clusters.bare(Clusters.resource(withXdr())), _ -> superseded());
      wait = Duration.between(NOON, end.requeue().at().orElseThrow());
    }
    assertThat(wait).isGreaterThan(Duration.ofSeconds(50));
  }

  @Test
  void keepsTheResultOfATrialAfterAConcurrentEdit() {
    ObservedCluster invalid = Clusters.bare(Clusters.resource(withXdr()));
    run(invalid, _ -> new StepOutcome.Unchanged());
    ObservedCluster open = invalid.withResource(invalid.resource().withStatus(published()));
    at = at.plus(Duration.ofMinutes(31));
    run(open, _ -> superseded());
    ClusterStatus afterTrial = published();
    assertThat(afterTrial.breaker().opening().orElseThrow().failedTrials()).isEqualTo(1);

    at = at.plusSeconds(1);
    ReconcileRunResult end = run(inVersion(open, 101), _ -> done());

    assertThat(end.report().decision().orElseThrow().mode())
        .isInstanceOf(ReconcileMode.BreakerBlocked.class);
    assertThat(published().breaker()).isEqualTo(afterTrial.breaker());
  }

  @Test
  void aRejectedServiceHoldsUpNothingInTheDryRun() {
    ObservedCluster created =
        Clusters.after(fresh(), reconciliation.plan(fresh(), NOON).plan().steps());
    JsonObject annotated =
        JsonObject.of("metadata", JsonObject.of("annotations", JsonObject.of("a", "b")));
    ClusterSpec larger =
        ClusterSpec.read(Clusters.specDocument(4).with("headlessService", annotated));
    rejections = step -> rejectedIf(step, ObjectKind.SERVICE);

    run(created.withResource(Clusters.resource(larger)), _ -> new StepOutcome.Unchanged());

    assertThat(writtenKinds()).contains(ObjectKind.STATEFUL_SET).doesNotContain(ObjectKind.SERVICE);
    assertThat(published().breaker().openCount()).isEqualTo(1);

    rejections = step -> rejectedIf(step, ObjectKind.STATEFUL_SET);
    run(created.withResource(Clusters.resource(larger)), _ -> new StepOutcome.Unchanged());

    assertThat(writtenKinds())
        .contains(ObjectKind.SERVICE)
        .doesNotContain(ObjectKind.STATEFUL_SET, ObjectKind.CONFIG_MAP);
  }

  private static Optional<Failure> rejectedIf(WriteStep step, ObjectKind kind) {
    return step.target().kind() == kind
        ? Optional.of(new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, "invalid"))
        : Optional.empty();
  }

  private List<ObjectKind> writtenKinds() {
    return asked.stream()
        .filter(IoRequest.Write.class::isInstance)
        .map(call -> ((IoRequest.Write) call).step().target().kind())
        .toList();
  }

  private static ObservedCluster inVersion(ObservedCluster cluster, int version) {
    ClusterResource resource = cluster.resource();
    return cluster.withResource(
        new ClusterResource(
            resource.key(),
            resource.uid(),
            new ResourceVersion(String.valueOf(version)),
            resource.generation(),
            resource.deleting(),
            resource.finalizers(),
            resource.annotations(),
            resource.spec(),
            resource.status()));
  }

  private ObservedCluster fresh() {
    return Clusters.bare(Clusters.resource(Clusters.spec(3)));
  }

  private static ClusterSpec withXdr() {
    JsonObject config = Clusters.config().with("xdr", JsonObject.EMPTY);
    return ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
  }

  private ReconcileRunResult run(ObservedCluster view, Function<WriteStep, StepOutcome> world) {
    asked.clear();
    Function<IoRequest, IoResponse> io =
        call -> {
          asked.add(call);
          return switch (call) {
            case IoRequest.Observe _ -> new IoResponse.Observed(new ReadResult.Found<>(view));
            case IoRequest.ReadNodes _ -> new IoResponse.NodesRead(nodes);
            case IoRequest.ReadAgents _ -> new IoResponse.AgentsRead(Map.of());
            case IoRequest.ReadConfig _ -> throw new IllegalStateException();
            case IoRequest.VerifyVersions _ ->
                new IoResponse.VersionsRead(new Read(ObservedResourceVersions.of(view)));
            case IoRequest.ReadSchedulingRoom _ -> throw new AssertionError("no room is lacking");
            case IoRequest.CheckSuccessors(var query) -> AdmittedSuccessors.of(query);
            case IoRequest.DryRunApply(var _, var steps) ->
                new IoResponse.DryRunCompleted(steps.stream().flatMap(this::rejection).toList());
            case IoRequest.Write(var _, WriteStep step) ->
                new IoResponse.Executed(world.apply(step));
            case IoRequest.SendCommands(WriteStep step, var _) ->
                new IoResponse.Executed(world.apply(step));
            case IoRequest.RecordEvent _ -> new IoResponse.EventRecorded();
            case IoRequest.UpdateStatus publish -> new IoResponse.Executed(answer(publish, world));
          };
        };
    ReconcileRunResult end =
        new ReconcileRun(Clusters.KEY, reconciliation, memory, io, () -> at).run();
    memory = end.memory();
    return end;
  }

  private Stream<IoResponse.Rejection> rejection(WriteStep.Apply step) {
    return rejections.apply(step).map(why -> new IoResponse.Rejection(step.target(), why)).stream();
  }

  private static StepOutcome answer(
      IoRequest.UpdateStatus publish, Function<WriteStep, StepOutcome> world) {
    StepOutcome outcome =
        world.apply(
            new WriteStep.Delete(
                publish.resource().names().self(),
                new io.acko.domain.plan.WritePrecondition(
                    publish.resource().uid(), publish.version()),
                "stands for the status"));
    return outcome;
  }

  private List<Class<?>> requestTypes() {
    return asked.stream().<Class<?>>map(IoRequest::getClass).toList();
  }
}
