package io.acko.domain.concern.claim;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.SmallWorld;
import io.acko.domain.StoredClaims;
import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.cluster.Uid;
import io.acko.domain.concern.Shrinking;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Precondition;
import io.acko.domain.decision.Step;
import io.acko.domain.document.Value;
import io.acko.domain.ledger.DisruptionType;
import io.acko.domain.ledger.Ledger;
import io.acko.domain.ledger.RestartReason;
import io.acko.domain.ledger.Undertaking;
import io.acko.domain.observation.ObservedObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Claims of local storage, which go with a pod that is restarted on purpose. */
class ReleasedTest {
  private static final ObjectRef CLAIM = ObjectNames.claim("data", "demo-0-2");
  private static final DisruptionType RESTART =
      new DisruptionType.Restart(RestartReason.IMAGE_CHANGED);

  @Test
  void theClaimsOfAPodGoRightAfterItWhenTheGateLetsItBeRestarted() {
    SmallWorld world = SmallWorld.calm(StoredClaims.local(3, "local", true)).claimed();
    world.wanting(
        ClusterSpec.read(world.spec().document().with("image", Value.of("aerospike:ce-8.1.2.0"))));

    List<Step> steps = Shrinking.next(world, Duration.ofMinutes(2));

    assertThat(steps).hasSize(2);
    assertThat(steps.getFirst())
        .isInstanceOfSatisfying(
            Step.Disrupt.class, step -> assertThat(step.pod()).isEqualTo("demo-0-2"));
    assertThat(steps.getLast())
        .isInstanceOfSatisfying(
            Step.Remove.class, step -> assertThat(step.target()).isEqualTo(CLAIM));
  }

  /** As after a crash in between. */
  @Test
  void theClaimsOfAPodThatIsRestartedOnPurposeGoWhileItIsOnItsWay() {
    SmallWorld world = restarting(RESTART, "demo-0-2", "local");
    assertThat(steps(world)).as("before it is taken").isEmpty();

    world.pod("demo-0-2").terminating();

    ObservedObject claim = world.view().object(CLAIM).orElseThrow();
    assertThat(steps(world))
        .containsExactly(
            new Step.Remove(
                CLAIM,
                new Precondition(claim.uid(), claim.version()),
                "its pod is restarted and may move, as deleteLocalStorageOnRestart says"));
  }

  @Test
  void aClaimOfAClassThatIsNotListedStays() {
    SmallWorld world = restarting(RESTART, "demo-0-2", "another");
    world.pod("demo-0-2").terminating();
    assertThat(steps(world)).isEmpty();
  }

  @Test
  void aClaimStaysWhereNobodyAskedForItsDeletion() {
    SmallWorld world =
        restarting(RESTART, "demo-0-2", "local").wantingOnly(StoredClaims.local(3, "local", false));
    world.pod("demo-0-2").terminating();
    assertThat(steps(world)).isEmpty();
  }

  /** A drain, a person, a crash: nobody proved that others have its records. */
  @Test
  @Tag("B020")
  void theClaimOfAPodThatSomethingElseTakesStays() {
    SmallWorld drained = SmallWorld.calm(StoredClaims.local(3, "local", true)).claimed();
    drained.pod("demo-0-2").terminating();
    assertThat(steps(drained)).isEmpty();

    SmallWorld repaired =
        restarting(new DisruptionType.Repair(RestartReason.IMAGE_CHANGED), "demo-0-2", "local");
    repaired.pod("demo-0-2").terminating();
    assertThat(steps(repaired)).isEmpty();

    SmallWorld another = restarting(RESTART, "demo-0-1", "local");
    another.pod("demo-0-2").terminating();
    assertThat(steps(another)).isEmpty();

    SmallWorld madeAnew = restarting(RESTART, "demo-0-2", "local");
    madeAnew.born("demo-0-2", 0, "5EED").terminating();
    assertThat(steps(madeAnew)).isEmpty();
  }

  @Test
  void theClaimStaysWhenAnotherServerHasStoppedServingMeanwhile() {
    SmallWorld world = restarting(RESTART, "demo-0-2", "local");
    world.pod("demo-0-2").terminating();
    world.pod("demo-0-0").down("CrashLoopBackOff");
    assertThat(steps(world)).isEmpty();
  }

  @Test
  void theClaimOfAnotherClusterStays() {
    SmallWorld world = restarting(RESTART, "demo-0-2", "local");
    world.pod("demo-0-2").terminating();
    ObservedObject claim = world.view().object(CLAIM).orElseThrow();
    world.withObject(
        StoredClaims.labelled(claim, Clusters.resource(world.spec()).names().labels()));
    assertThat(steps(world)).noneMatch(Step.Remove.class::isInstance);
  }

  private static SmallWorld restarting(DisruptionType purpose, String pod, String storageClass) {
    Undertaking told =
        new Undertaking(
            purpose,
            new TreeMap<>(Map.of(pod, new Uid("uid-" + pod))),
            true,
            "5EED",
            Clusters.NOON.minus(Duration.ofSeconds(20)));
    SmallWorld world = SmallWorld.calm(StoredClaims.local(3, storageClass, true)).claimed();
    Ledger calm = world.situation().ledger();
    return world.ledger(calm.withDisruption(state -> state.withCurrent(told)));
  }

  private static List<Step> steps(SmallWorld world) {
    return new ClaimPolicy().examine(world.situation()) instanceof Verdict.Act act
        ? act.steps()
        : List.of();
  }
}
