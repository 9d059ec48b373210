package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.status.OperatorState;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What a look at a cluster adds to what is remembered of it. */
class DisruptionStateTrackerTest {

  private static OperatorState follow(TestCluster world) {
    return DisruptionStateTracker.follow(world.view(), world.now());
  }

  @Test
  void aQuietClusterAddsNothing() {
    TestCluster world = TestCluster.calm(3);
    for (int hour = 0; hour < 48; hour++) {
      assertThat(follow(world.later(Duration.ofHours(1)))).isEqualTo(world.ledger());
    }
  }

  @Test
  void theFirstRestOfAClusterIsRememberedWithItsPods() {
    StableClusterSnapshot calm =
        follow(TestCluster.fresh(TestCluster.spec(3))).disruption().lastStable().orElseThrow();
    assertThat(calm.clusterKey()).isEqualTo(TestCluster.KEY);
    assertThat(calm.pods()).containsOnlyKeys("demo-0-0", "demo-0-1", "demo-0-2");
  }

  @Test
  void aClusterWithoutServersIsNeverAtRest() {
    TestCluster world =
        TestCluster.fresh(TestCluster.spec(1)).annotate(DataLossOverride.ANNOTATION, "test");
    world.without("demo-0-0");
    assertThat(follow(world)).isEqualTo(OperatorState.EMPTY);
    world.annotate(DataLossOverride.ANNOTATION, "test").replicas("demo-0", 0);
    assertThat(follow(world)).isEqualTo(OperatorState.EMPTY);
  }

  @ParameterizedTest
  @EnumSource(names = {"ABSENT", "ENDED", "RUNNING", "UNKNOWN"})
  void aNodeThatServesNoMoreIsLostUntilAllAreAtRestAgainUnderANewKey(ServerContainerState state) {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-1").server(state);
    world.ledger(follow(world));
    assertThat(world.ledger().disruption().lostNodes()).containsOnlyKeys("demo-0-1");

    world.born("demo-0-1", 0, TestCluster.KEY);
    assertThat(follow(world).disruption().lostNodes())
        .as("an old answer")
        .containsOnlyKeys("demo-0-1");
    world.joined("5EEE");
    world.pod("demo-0-0").answers().set("statistics/migrate_partitions_remaining", "7");
    assertThat(follow(world).disruption().lostNodes())
        .as("still migrating")
        .containsOnlyKeys("demo-0-1");
    world.joined("5EEE");
    assertThat(follow(world).disruption().lostNodes()).isEmpty();
    assertThat(follow(world).disruption().lastStable().orElseThrow().clusterKey())
        .isEqualTo("5EEE");
  }

  @Test
  void twoNodesLostOneAfterTheOtherAreBothRememberedAlthoughEveryCounterIsZero() {
    TestCluster world = TestCluster.calm(3);
    world.without("demo-0-1").joined("A1");
    world.ledger(follow(world));
    world.born("demo-0-1", 0, "A2");
    world.without("demo-0-2").joined("A2");
    world.ledger(follow(world));
    assertThat(world.ledger().disruption().lostNodes()).containsOnlyKeys("demo-0-1", "demo-0-2");
  }

  @Test
  void aPodThatOnlyItsProbeCalledUnreadyNeverLeft() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-1").server(ServerContainerState.RUNNING);
    world.ledger(follow(world));
    assertThat(world.ledger().disruption().lostNodes()).containsOnlyKeys("demo-0-1");
    world.pod("demo-0-1").server(ServerContainerState.READY);
    assertThat(follow(world).disruption().lostNodes())
        .as("the same process, under the same key")
        .isEmpty();
  }

  @Test
  void aServerThatStartedAgainInItsPodIsLostThoughNobodySawIt() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-1").answers().set("statistics/uptime", "5");
    world.pod("demo-0-1").answers().set("statistics/migrate_partitions_remaining", "9");
    assertThat(follow(world).disruption().lostNodes()).containsOnlyKeys("demo-0-1");
  }

  @Test
  void aPodThatWasMadeAnewWhileNobodyLookedIsLost() {
    TestCluster world = TestCluster.calm(3);
    world.born("demo-0-1", 0, TestCluster.KEY);
    assertThat(follow(world).disruption().lostNodes()).containsOnlyKeys("demo-0-1");
  }

  @Test
  void aSilentNodeIsLostWhenTheOthersTellOfAnotherCluster() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-1").silent();
    assertThat(follow(world).disruption().lostNodes()).as("only the line may be down").isEmpty();
    world.joined("5EEE");
    world.pod("demo-0-1").silent();
    assertThat(follow(world).disruption().lostNodes()).containsOnlyKeys("demo-0-1");
  }

  @Test
  void whatIsLostIsWrittenOnceAndNotAtEveryLook() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-1").down("OOMKilled");
    world.ledger(follow(world));
    for (int i = 0; i < 10; i++) {
      assertThat(follow(world.later(Duration.ofMinutes(1)))).isEqualTo(world.ledger());
    }
  }

  /** Or the time from which rest counts would lie a day ahead, and no drain pass until then. */
  @Test
  void restThatWasSeenByAClockThatIsSetBackSinceBeginsAnew() {
    TestCluster world = TestCluster.calm(3).later(Duration.ofDays(-1));
    assertThat(follow(world).disruption().lastStable().orElseThrow().since())
        .isEqualTo(world.now());
  }

  @Test
  void anAnnouncementThatNobodyRenewsIsForgotten() {
    TestCluster world = TestCluster.calm(3);
    world.wanting(TestCluster.changed(world.spec())).pass();
    assertThat(world.ledger().disruption().current()).isPresent();
    assertThat(
            DisruptionStateTracker.withoutIdleWord(world.ledger(), world.view())
                .disruption()
                .current())
        .isEqualTo(Optional.empty());
    world.pod("demo-0-2").terminating();
    assertThat(
            DisruptionStateTracker.withoutIdleWord(world.ledger(), world.view())
                .disruption()
                .current())
        .isPresent();
  }
}
