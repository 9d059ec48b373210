package io.acko.application.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.kubernetes.LiveVersionReader.Stored;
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
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedResourceVersions;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.reconcile.Reconciler;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.ResourceVersion;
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

/** The order of a pass's calls, for every way it can go. */
class ReconcileRunTest {
  private static final Instant NOON = Clusters.NOON;
  private final Reconciler reconciliation = new Reconciler("test", CircuitBreakerConfig.DEFAULT);
  private final List<PortRequest> asked = new ArrayList<>();
  private Instant at = NOON;
  private SortedMap<String, Reading<AerospikeNodeInfo>> nodes = new TreeMap<>();
  private ReconcileMemory memory = ReconcileMemory.EMPTY;
  private Function<Step.Apply, Optional<Failure>> refusals = _ -> Optional.empty();

  @Test
  void observesWritesTellsPublishesAndEnds() {
    run(fresh(), _ -> new StepOutcome.Done(new ResourceVersion("200")));
    assertThat(names())
        .containsExactly(
            "Observe", "Rehearse", "Write", "Write", "Write", "Write", "Tell", "Publish", "Finish");
  }

  @Test
  void stopsAtTheFirstStepThatFailsAndStillTellsAndPublishes() {
    PortRequest.Finish end =
        run(
            fresh(),
            _ -> new StepOutcome.Failed(new Failure.NoResponse(FailureReason.TIMEOUT, "slow")));
    assertThat(names())
        .containsExactly("Observe", "Rehearse", "Write", "Tell", "Publish", "Finish");
    assertThat(end.requeue().at()).isPresent();
  }

  @Test
  void asksNothingMoreOfAResourceThatIsGone() {
    ReconcileRun pass = pass();
    pass.feed(new PortResponse.Sighted(new ReadResult.NotFound<>()), NOON);
    PortRequest.Finish end = (PortRequest.Finish) pass.next();
    assertThat(end.requeue().at()).isEmpty();
  }

  @Test
  void waitsForAViewThatShowsItsOwnLastWrite() {
    ObjectRef set = new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0");
    memory = withGuard(StaleCacheGuard.NONE.afterWrite(set, new ResourceVersion("999")));
    PortRequest.Finish end = run(fresh(), _ -> new StepOutcome.Unchanged());
    assertThat(names()).containsExactly("Observe", "Finish");
    assertThat(end.requeue().at()).contains(NOON.plus(ReconcileTimeouts.CACHE_LAG));
  }

  @Test
  void remembersWhatItWrote() {
    run(fresh(), _ -> new StepOutcome.Done(new ResourceVersion("200")));
    assertThat(memory.guard().written()).hasSize(5);
  }

  @Test
  void whatTheApiServerWouldRefuseForGoodIsToldWholeBeforeTheFirstWrite() {
    refusals =
        step ->
            Optional.of(
                new Failure.Rejected(FailureReason.REFUSED_BY_API_SERVER, "odd " + step.target()));
    run(fresh(), _ -> new StepOutcome.Done(new ResourceVersion("200")));
    assertThat(names()).containsExactly("Observe", "Rehearse", "Tell", "Publish", "Finish");
    assertThat(published().breaker().openings()).isEqualTo(1);
    List<Step.Apply> steps = ((PortRequest.Rehearse) asked.get(1)).steps();
    assertThat(published().lastReconcileError())
        .contains("odd " + steps.get(0).target(), "odd " + steps.get(1).target());
  }

  @Test
  void whatMayHealByItselfIsLeftToTheWrite() {
    refusals = _ -> Optional.of(new Failure.Throttled("busy", Optional.empty()));
    run(fresh(), _ -> new StepOutcome.Done(new ResourceVersion("200")));
    assertThat(names()).contains("Rehearse", "Write");
    assertThat(memory.guard().written()).hasSize(5);
  }

  @Test
  void oneObjectAloneNeedsNoRehearsal() {
    run(fresh(), _ -> new StepOutcome.Done(new ResourceVersion("200")));
    List<Step.Apply> several = ((PortRequest.Rehearse) asked.get(1)).steps();
    assertThat(several).hasSizeGreaterThan(1);
    assertThat(DryRun.of(List.of(several.getFirst()))).isEmpty();
  }

  /** Its write may have been done: what this view says of announced disruptions is then old. */
  @Test
  void takesNoPodWhileItIsNotSureThatTheStatusSeenIsTheLastOne() {
    TestCluster world = TestCluster.calm(3);
    world.wanting(TestCluster.changed(world.spec())).pass();
    world.later(Duration.ofSeconds(1)).pass(); // closes the budget
    at = world.later(Duration.ofSeconds(6)).now();
    ObservedCluster restarting = world.view();
    nodes = restarting.aerospike().nodes();
    memory = withGuard(StaleCacheGuard.NONE.withStatusUncertain(true));
    run(restarting, _ -> new StepOutcome.Conflict("another version"));
    assertThat(names()).containsExactly("Observe", "Probe", "Recheck", "Publish", "Finish");
    assertThat(((PortRequest.Publish) asked.get(3)).status())
        .isEqualTo(restarting.resource().status());

    run(restarting, _ -> new StepOutcome.Done(new ResourceVersion("200")));
    assertThat(names()).startsWith("Observe", "Probe", "Recheck", "Publish", "Write");
    assertThat(((PortRequest.Write) asked.get(4)).step().disrupts()).isTrue();
    assertThat(memory.guard().statusUncertain()).isFalse();

    memory = withGuard(StaleCacheGuard.NONE.withStatusUncertain(memory.guard().statusUncertain()));
    run(restarting, _ -> new StepOutcome.Done(new ResourceVersion("300")));
    assertThat(names()).startsWith("Observe", "Probe", "Recheck", "Write");
  }

  /** A client that sends a write again after a broken connection is told that it came too late. */
  @Test
  void isNotSureOfAStatusWriteThatWasSuperseded() {
    run(fresh(), step -> step instanceof Step.Delete ? superseded() : done());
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

    assertThat(names()).containsExactly("Observe", "Rehearse", "Recheck", "Publish", "Finish");
  }

  private ReconcileMemory withGuard(StaleCacheGuard guard) {
    return new ReconcileMemory(guard, memory.backoff(), memory.usedTokens());
  }

  private static StepOutcome superseded() {
    return new StepOutcome.Conflict("another version");
  }

  private static StepOutcome done() {
    return new StepOutcome.Done(new ResourceVersion("200"));
  }

  @Test
  void takesTheForceAwayOnlyAfterTheStatusIsWritten() {
    ObservedCluster forced =
        Clusters.bare(
            Clusters.resource(
                withXdr(), 1, ClusterStatus.NONE, Map.of(ForceRetryAnnotation.ANNOTATION, "true")));
    run(forced, _ -> new StepOutcome.Done(new ResourceVersion("200")));
    assertThat(names()).containsExactly("Observe", "Tell", "Publish", "Write", "Finish");
    assertThat(((PortRequest.Write) asked.get(3)).step()).isInstanceOf(Step.PatchMetadata.class);
  }

  @Test
  void keepsTheForceWhenTheStatusCouldNotBeWritten() {
    ObservedCluster forced =
        Clusters.bare(
            Clusters.resource(
                withXdr(), 1, ClusterStatus.NONE, Map.of(ForceRetryAnnotation.ANNOTATION, "true")));
    run(forced, _ -> new StepOutcome.Failed(new Failure.NoResponse(FailureReason.TIMEOUT, "slow")));
    assertThat(names()).containsExactly("Observe", "Tell", "Publish", "Finish");
  }

  @Test
  void triesOnceAlthoughTheForceCannotBeTakenAway() {
    ObservedCluster forced = forcedWithXdr(ClusterStatus.NONE);
    PortRequest.Finish first = run(forced, ReconcileRunTest::refusingToTakeAway);
    ClusterStatus told = published();
    assertThat(told.breaker().openings()).isEqualTo(1);
    assertThat(first.requeue().at()).contains(NOON.plus(ReconcileTimeouts.ANNOTATION_RETRY));

    memory = withGuard(StaleCacheGuard.NONE.withStatusUncertain(memory.guard().statusUncertain()));
    run(forcedWithXdr(told), ReconcileRunTest::refusingToTakeAway);
    assertThat(names()).containsExactly("Observe", "Write", "Finish");
    run(forcedWithXdr(told), _ -> new StepOutcome.Done(new ResourceVersion("300")));
    assertThat(memory.usedTokens()).isEmpty();
  }

  @Test
  void aForceThatHadItsTrialIsLeftOutWhereServersAreAskedToo() {
    ObservedCluster forced =
        TestCluster.calm(3).annotate(ForceRetryAnnotation.ANNOTATION, "true").view();
    nodes = forced.aerospike().nodes();
    memory =
        new ReconcileMemory(
            memory.guard(),
            memory.backoff(),
            List.of(new ForceRetryAnnotation(ForceRetryAnnotation.ANNOTATION, "true")));

    run(forced, ReconcileRunTest::refusingToTakeAway);

    assertThat(names()).containsOnlyOnce("Probe", "Write");
  }

  private static StepOutcome refusingToTakeAway(Step step) {
    return step instanceof Step.PatchMetadata
        ? new StepOutcome.Failed(new Failure.Unexpected("no"))
        : new StepOutcome.Done(new ResourceVersion("200"));
  }

  private static ObservedCluster forcedWithXdr(ClusterStatus status) {
    return Clusters.bare(
        Clusters.resource(withXdr(), 1, status, Map.of(ForceRetryAnnotation.ANNOTATION, "true")));
  }

  private ClusterStatus published() {
    return asked.stream()
        .filter(PortRequest.Publish.class::isInstance)
        .map(call -> ((PortRequest.Publish) call).status())
        .findFirst()
        .orElseThrow();
  }

  /** What ails the cluster is judged and waited out all the same. */
  @Test
  @Tag("B085")
  void waitsLongerEachTimeTheStatusCannotBeWritten() {
    Duration before = Duration.ZERO;
    for (int i = 0; i < 6; i++) {
      PortRequest.Finish end =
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
  void publishesWithTheVersionThatItsOwnAmendmentLeft() {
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
                new ResourceVersion(step instanceof Step.PatchMetadata ? "777" : "200")));
    PortRequest.Publish publish =
        (PortRequest.Publish)
            asked.stream().filter(PortRequest.Publish.class::isInstance).findFirst().orElseThrow();
    assertThat(publish.version()).isEqualTo(new ResourceVersion("777"));
  }

  /** Somebody edits the resource while a pass runs over it. */
  @Test
  @Tag("B146")
  @Tag("F007")
  void aStatusThatLosesARaceIsNoFailureAndIsWrittenSoon() {
    for (int edit = 0; edit < 15; edit++) {
      PortRequest.Finish end =
          run(
              fresh(),
              step ->
                  step instanceof Step.Delete
                      ? new StepOutcome.Conflict("409")
                      : new StepOutcome.Unchanged());
      assertThat(end.report().settlement().orElseThrow().status().orElseThrow())
          .satisfies(status -> assertThat(status.failedReconcileCount()).isZero());
      assertThat(end.requeue().at().orElseThrow()).isBefore(NOON.plusSeconds(2));
    }
  }

  private ObservedCluster fresh() {
    return Clusters.bare(Clusters.resource(Clusters.spec(3)));
  }

  private static ClusterSpec withXdr() {
    JsonObject config = Clusters.config().with("xdr", JsonObject.EMPTY);
    return ClusterSpec.read(Clusters.specDocument(3).with("aerospikeConfig", config));
  }

  private ReconcileRun pass() {
    return new ReconcileRun(Clusters.KEY, reconciliation, memory, at);
  }

  private PortRequest.Finish run(ObservedCluster view, Function<Step, StepOutcome> world) {
    asked.clear();
    ReconcileRun pass = pass();
    while (true) {
      PortRequest call = pass.next();
      asked.add(call);
      switch (call) {
        case PortRequest.Observe _ ->
            pass.feed(new PortResponse.Sighted(new ReadResult.Found<>(view)), at);
        case PortRequest.Probe _ -> pass.feed(new PortResponse.Probed(nodes), at);
        case PortRequest.Consult _ -> throw new IllegalStateException();
        case PortRequest.Recheck _ ->
            pass.feed(
                new PortResponse.Rechecked(new Stored(ObservedResourceVersions.of(view))), at);
        case PortRequest.Rehearse(var _, var steps) ->
            pass.feed(
                new PortResponse.Rehearsed(steps.stream().flatMap(this::refusal).toList()), at);
        case PortRequest.Write(var _, Step step) ->
            pass.feed(new PortResponse.Ran(world.apply(step)), at);
        case PortRequest.Instruct(Step step, var _) ->
            pass.feed(new PortResponse.Ran(world.apply(step)), at);
        case PortRequest.Tell _ -> pass.feed(new PortResponse.Told(), at);
        case PortRequest.Publish publish ->
            pass.feed(new PortResponse.Ran(answer(publish, world)), at);
        case PortRequest.Finish end -> {
          memory = pass.memory();
          return end;
        }
      }
    }
  }

  private Stream<PortResponse.Refusal> refusal(Step.Apply step) {
    return refusals.apply(step).map(why -> new PortResponse.Refusal(step.target(), why)).stream();
  }

  private static StepOutcome answer(
      PortRequest.Publish publish, Function<Step, StepOutcome> world) {
    StepOutcome outcome =
        world.apply(
            new Step.Delete(
                publish.resource().names().self(),
                new io.acko.domain.plan.WritePrecondition(
                    publish.resource().uid(), publish.version()),
                "stands for the status"));
    return outcome;
  }

  private List<String> names() {
    return asked.stream().map(call -> call.getClass().getSimpleName()).toList();
  }
}
