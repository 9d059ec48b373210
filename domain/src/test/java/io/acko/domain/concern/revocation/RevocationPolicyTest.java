package io.acko.domain.concern.revocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.SmallWorld;
import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.cluster.ObjectKind;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.decision.Step;
import io.acko.domain.decision.StepOutcome;
import io.acko.domain.disruption.Delays;
import io.acko.domain.disruption.EvictionStance;
import io.acko.domain.document.Value;
import io.acko.domain.status.Phase;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RevocationPolicyTest {

  private static final Duration LONG = Duration.ofMinutes(1);
  private static final ObjectRef POD = new ObjectRef(ObjectKind.POD, "demo-0-2");
  private static final ObjectRef SET = new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0");
  private static final ClusterSpec CHANGED = SmallWorld.changed(SmallWorld.spec(3));

  private static SmallWorld announcing(ClusterSpec wish) {
    SmallWorld world = SmallWorld.calm(3).wanting(wish);
    world.pass();
    world.pass();
    assertThat(world.ledger().disruption().current()).isPresent();
    return world;
  }

  private static ClusterSpec with(ClusterSpec spec, String flag) {
    return ClusterSpec.read(spec.document().with(flag, Value.of(true)));
  }

  /** What a few passes revoke and take, in their order. */
  private static List<String> deeds(SmallWorld world) {
    return IntStream.range(0, 6)
        .mapToObj(_ -> world.later(LONG).pass().plan().steps())
        .flatMap(List::stream)
        .filter(step -> step.disrupts() || step instanceof Step.Annotate)
        .map(step -> (step.disrupts() ? "take " : "revoke ") + step.target())
        .distinct()
        .toList();
  }

  @Test
  void aRestartThatGivesWayToARemovalIsRevokedFirst() {
    SmallWorld world = announcing(CHANGED).wanting(SmallWorld.spec(2));

    assertThat(deeds(world)).containsExactly("revoke " + POD, "take " + SET);
    assertThat(world.ledger().disruption().cancelled()).isEmpty();
  }

  @Test
  void aRemovalThatGivesWayToARestartIsRevokedFirst() {
    assertThat(deeds(announcing(SmallWorld.spec(2)).wanting(CHANGED)))
        .containsExactly("revoke " + SET, "take " + POD);
  }

  @Test
  void whatAPauseGaveUpIsRevokedAfterIt() {
    SmallWorld world = announcing(CHANGED).wantingOnly(with(CHANGED, "paused"));

    assertThat(deeds(world)).isEmpty();
    assertThat(deeds(world.wanting(SmallWorld.spec(3)))).containsExactly("revoke " + POD);
  }

  @Test
  void nothingIsTakenWhileTheRevocationDoesNotComeThrough() {
    SmallWorld world = announcing(CHANGED).wanting(SmallWorld.spec(2));

    for (int pass = 0; pass < 6; pass++) {
      assertThat(world.later(LONG).pass(new StepOutcome.Superseded("changed")).plan().steps())
          .noneMatch(Step::disrupts);
    }
    assertThat(world.ledger().disruption().cancelled()).isNotEmpty();
  }

  @Test
  void whatIsOnlyAnnouncedAgainUnderAnotherKeyCostsNoWrite() {
    assertThat(deeds(announcing(CHANGED).joined("5EEE"))).containsExactly("take " + POD);
  }

  @Test
  void whatHasGoneByItselfIsForgotten() {
    SmallWorld world = announcing(CHANGED).wanting(SmallWorld.spec(3));
    world.pass();
    assertThat(world.ledger().disruption().cancelled()).isNotEmpty();

    assertThat(deeds(world.without(POD.name()))).isEmpty();
    assertThat(world.ledger().disruption().cancelled()).isEmpty();
  }

  @Test
  void untilThenNobodyEvictsAndNothingIsCalledCompleted() {
    SmallWorld world = announcing(CHANGED).wanting(SmallWorld.spec(3));
    world.pass();

    assertThat(EvictionStance.of(world.view(), world.ledger(), world.now(), Delays.DEFAULT))
        .isEqualTo(EvictionStance.HELD);
    assertThat(world.status().phase().orElseThrow()).isNotEqualTo(Phase.COMPLETED);
  }

  @Test
  void aShrinkThatArrivesBeforeItsRevocationIsFollowedLikeAnyOther() {
    SmallWorld world = announcing(SmallWorld.spec(2));
    world.wantingOnly(with(world.spec(), "paused")).pass();

    world.replicas(SET.name(), 2).pass();

    assertThat(world.ledger().disruption().scaleDown()).isPresent();
    assertThat(world.ledger().disruption().cancelled()).isEmpty();
  }
}
