package io.acko.domain.pod.refill;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RefillWaitTest {
  private static final RefillCommand ABSENT = new RefillCommand.Absent();
  private static final RefillCommand AUTHORIZED = RefillCommand.parse("refill B0B false t a:1 b:1");
  private static final PeerView STABLE = new PeerView(2, "B0B", "B0B", false);
  private static final RefillWait WAIT = new RefillWait(at(10), at(20));
  private static final RefillWait.Keep EXPIRED =
      new RefillWait.Keep("the pod received no valid authorization within 300 s");

  private static Duration at(int seconds) {
    return Duration.ofSeconds(seconds);
  }

  private static RefillWait.Decision withSecond(PeerView view, int seconds) {
    return WAIT.decide(AUTHORIZED, false, Map.of("a:1", STABLE, "b:1", view), at(seconds));
  }

  @Test
  void emptiesWhenAllPeersConfirmTheCluster() {
    assertThat(withSecond(STABLE, 1000))
        .isEqualTo(new RefillWait.Empty((RefillCommand.Authorization) AUTHORIZED));
  }

  @Test
  void waitsForACommandOnlyWhileARefillIsDue() {
    assertThat(WAIT.decide(ABSENT, false, Map.of(), at(21)))
        .isEqualTo(new RefillWait.Keep("no refill was due when the pod started"));
    assertThat(WAIT.decide(ABSENT, true, Map.of(), at(309)))
        .isEqualTo(
            new RefillWait.Continue(new RefillWait(at(10), at(309)), "waiting for the operator"));
    assertThat(WAIT.decide(ABSENT, true, Map.of(), at(310))).isEqualTo(EXPIRED);
  }

  @Test
  void refusalKeepsTheRecords() {
    assertThat(WAIT.decide(new RefillCommand.Refusal(), true, Map.of(), at(21)))
        .isEqualTo(new RefillWait.Keep("the operator did not authorize a refill"));
  }

  @Test
  void smallerClusterEndsTheWaitEvenIfAnotherPeerIsSilent() {
    assertThat(
            WAIT.decide(
                AUTHORIZED, true, Map.of("b:1", new PeerView(1, "B0B", "B0B", false)), at(21)))
        .isEqualTo(new RefillWait.Keep("another Aerospike node has left the cluster"));
  }

  @Test
  void silentPeerEndsTheWaitAfterItsTimeout() {
    assertThat(WAIT.decide(AUTHORIZED, true, Map.of("b:1", STABLE), at(49)))
        .isEqualTo(new RefillWait.Continue(WAIT, "waiting for a:1 to respond"));
    assertThat(WAIT.decide(AUTHORIZED, true, Map.of(), at(50)))
        .isEqualTo(new RefillWait.Keep("b:1 did not respond to the pod"));
    assertThat(new RefillWait(at(0), at(299)).decide(AUTHORIZED, true, Map.of(), at(300)))
        .isEqualTo(EXPIRED);
  }

  @Test
  void changedClusterWaitsForANewAuthorization() {
    PeerView changed = new PeerView(3, "C0C", "B0B", false);

    assertThat(withSecond(changed, 309))
        .isEqualTo(
            new RefillWait.Continue(
                new RefillWait(at(10), at(309)),
                "the cluster has changed; waiting for the operator"));
    assertThat(withSecond(changed, 310)).isEqualTo(EXPIRED);
  }

  @Test
  void skippedRecordsEndAPlannedRefillAndARepair() {
    RefillCommand planned = RefillCommand.parse("refill B0B false t a:1 b:1\nA0A");
    PeerView skipping = new PeerView(2, "B0B", "B0B", true);

    assertThat(WAIT.decide(planned, true, Map.of("a:1", STABLE, "b:1", skipping), at(21)))
        .isEqualTo(
            new RefillWait.Keep(
                "a migration of another Aerospike node has skipped unreadable records"));
    assertThat(WAIT.decide(planned, true, Map.of("a:1", STABLE, "b:1", STABLE), at(21)))
        .isInstanceOf(RefillWait.Empty.class);
    assertThat(withSecond(skipping, 21)).isInstanceOf(RefillWait.Keep.class);
  }

  @Test
  void migrationsHaveNoTimeLimit() {
    assertThat(withSecond(new PeerView(2, "B0B", "ERROR::unstable cluster", false), 1000))
        .isEqualTo(
            new RefillWait.Continue(
                new RefillWait(at(1000), at(1000)),
                "waiting for the other nodes to finish their migrations"));
  }
}
