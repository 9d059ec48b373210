package io.acko.domain.concern.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.SmallWorld;
import io.acko.domain.StoredClaims;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.concern.Shrinking;
import io.acko.domain.decision.Step;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import io.acko.domain.ledger.DisruptionType;
import io.acko.domain.ledger.RestartReason;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.Reading;
import io.acko.domain.observation.ServerContainer;
import io.acko.domain.observation.Surroundings;
import io.acko.domain.observation.SurroundingsInquiry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** A pod whose local volume went with its Kubernetes node. */
class LostVolumeTest {
  private static final String POD = "demo-0-2";
  private static final ObjectRef CLAIM = ObjectNames.claim("data", POD);
  private static final String VOLUME = "pv-2";
  private static final Duration WHILE = Duration.ofMinutes(5);

  @Test
  void itsClaimAndThenThePodGoOnceTheOthersHoldAllRecords() {
    SmallWorld world = lost(true).machines(Set.of("a", "b", "d"), Map.of(VOLUME, Set.of()));

    List<Step> steps = Shrinking.next(world, WHILE);

    assertThat(steps)
        .extracting(Step::target)
        .extracting(ObjectRef::name)
        .containsExactly(CLAIM.name(), POD);
    assertThat(world.ledger().disruption().current().orElseThrow().type())
        .isEqualTo(new DisruptionType.Repair(RestartReason.NODE_GONE));
  }

  @Test
  void bothStayWhileAnotherServerIsAwayThatMayHoldTheLastCopy() {
    SmallWorld world = lost(true).machines(Set.of("a", "d"), Map.of(VOLUME, Set.of()));
    world.pod("demo-0-1").down("CrashLoopBackOff");
    assertThat(Shrinking.next(world, WHILE)).isEmpty();
  }

  @Test
  void bothStayWhileRecordsAreStillCopied() {
    SmallWorld world = lost(true).machines(Set.of("a", "b", "d"), Map.of(VOLUME, Set.of()));
    world.pod("demo-0-1").answers().set("statistics/migrate_partitions_remaining", "17");
    assertThat(Shrinking.next(world, WHILE)).isEmpty();
  }

  /** It may come back with its disk: a node that is shut or silent is still one of them. */
  @Test
  void bothStayWhileTheNodeIsKnownToKubernetes() {
    SmallWorld world = lost(true).machines(Set.of("a", "b", "d"), Map.of(VOLUME, Set.of("c")));
    assertThat(Shrinking.next(world, WHILE)).isEmpty();
  }

  @Test
  void bothStayWhereNobodyCanTellWhichNodesReachTheVolume() {
    SmallWorld world =
        lost(true)
            .surroundings(
                new Surroundings(
                    new TreeMap<>(),
                    new Reading.Known<>(new TreeSet<>(Set.of("a", "b"))),
                    new TreeMap<>(Map.of(VOLUME, new Reading.Unknown<>("forbidden")))));
    assertThat(Shrinking.next(world, WHILE)).isEmpty();
  }

  @Test
  void bothStayWhereTheUserLetsNoClaimGo() {
    SmallWorld world = lost(false).machines(Set.of("a", "b", "d"), Map.of(VOLUME, Set.of()));
    assertThat(Shrinking.next(world, WHILE)).isEmpty();
  }

  @Test
  void itIsAskedFromWhereAVolumeIsReachedOnlyForAPodWithoutANode() {
    SmallWorld world = lost(true);
    assertThat(SurroundingsInquiry.of(world.view()).volumes()).containsExactly(VOLUME);
    assertThat(SurroundingsInquiry.of(lost(false).view()).volumes()).isEmpty();
    world.pod(POD).on("d");
    assertThat(SurroundingsInquiry.of(world.view()).volumes()).isEmpty();
  }

  /** The node c is gone: its pod was made anew and finds no place, and the others go on. */
  private static SmallWorld lost(boolean releases) {
    SmallWorld world = SmallWorld.calm(StoredClaims.local(3, "local", releases)).claimed();
    world.pod("demo-0-0").on("a");
    world.pod("demo-0-1").on("b");
    ObservedObject claim = world.view().object(CLAIM).orElseThrow();
    MapValue spec = claim.body().map("spec").with("volumeName", Value.of(VOLUME));
    world.withObject(StoredClaims.saying(claim, claim.body().with("spec", spec)));
    world.born(POD, 0, SmallWorld.KEY).server(ServerContainer.ABSENT);
    return world.joined("AB1");
  }
}
