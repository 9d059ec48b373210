package io.acko.adapters.kubernetes.leader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.adapters.kubernetes.client.KubernetesSettings.LeaseSettings;
import io.acko.adapters.kubernetes.leader.LeaseElector.ElectionState;
import io.acko.domain.spec.ResourceVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LeaseElectorTest {
  private final Store store = new Store();
  private long now = 1_000_000_000L;

  @Test
  void noLeaderBeforeFirstAttempt() {
    assertThat(elector("a").isLeader()).isFalse();
  }

  @Test
  void firstAcquiresAndSecondFollows() {
    LeaseElector a = elector("a");
    LeaseElector b = elector("b");

    assertThat(a.attempt()).isEqualTo(new ElectionState.Leading());
    assertThat(b.attempt()).isEqualTo(new ElectionState.Following("a"));

    assertThat(a.isLeader()).isTrue();
    assertThat(b.isLeader()).isFalse();
  }

  @Test
  void leaderStopsBeforeAnotherCanStart() {
    LeaseElector a = elector("a");
    LeaseElector b = elector("b");
    a.attempt();
    b.attempt();

    reconcileRun(Duration.ofMillis(9_999));
    assertThat(a.isLeader()).isTrue();
    reconcileRun(Duration.ofMillis(1));
    assertThat(a.isLeader()).isFalse();
    assertThat(b.attempt()).isEqualTo(new ElectionState.Following("a"));
    reconcileRun(Duration.ofSeconds(5));
    assertThat(b.attempt()).isEqualTo(new ElectionState.Leading());
  }

  @Test
  void renewsAfterThirdOfDeadline() {
    LeaseElector a = elector("a");
    assertThat(a.isDue()).isTrue();
    a.attempt();
    reconcileRun(Duration.ofSeconds(3));
    assertThat(a.isDue()).isFalse();

    reconcileRun(Duration.ofSeconds(1));
    store.silent = true;
    a.attempt();
    assertThat(a.isDue()).isTrue();

    store.silent = false;
    a.attempt();
    assertThat(a.isDue()).isFalse();
  }

  @Test
  void leadershipCountsFromBeforeRenewalRequest() {
    LeaseElector a = elector("a");
    a.attempt();
    reconcileRun(Duration.ofSeconds(2));
    store.answerTakes = Duration.ofSeconds(9);

    assertThat(a.attempt()).isEqualTo(new ElectionState.Leading());

    assertThat(a.isLeader()).isTrue();
    reconcileRun(Duration.ofSeconds(1));
    assertThat(a.isLeader()).isFalse();
  }

  @Test
  void lostLeaseIsFinal() {
    LeaseElector a = elector("a");
    LeaseElector b = elector("b");
    a.attempt();
    b.attempt();
    reconcileRun(Duration.ofSeconds(15));
    b.attempt();

    assertThat(a.attempt()).isEqualTo(new ElectionState.Lost("b"));
    b.release();

    assertThat(a.attempt()).isInstanceOf(ElectionState.Lost.class);
    assertThat(a.isLeader()).isFalse();
  }

  @Test
  void everyReplicaEndsWhenEtcdIsRestored() {
    LeaseElector a = elector("a");
    LeaseElector b = elector("b");
    a.attempt();
    Optional<Lease> snapshot = store.lease;
    a.attempt();
    b.attempt();

    store.lease = snapshot;

    assertThat(a.attempt()).isInstanceOf(ElectionState.Lost.class);
    assertThat(b.attempt()).isInstanceOf(ElectionState.Lost.class);
  }

  @Test
  void resumesIfNoOtherReplicaAcquiredLease() {
    LeaseElector a = elector("a");
    a.attempt();
    store.silent = true;
    reconcileRun(Duration.ofSeconds(60));
    assertThat(a.attempt()).isInstanceOf(ElectionState.Uncertain.class);
    assertThat(a.isLeader()).isFalse();

    store.silent = false;

    assertThat(a.attempt()).isEqualTo(new ElectionState.Leading());
    assertThat(a.isLeader()).isTrue();
  }

  @Test
  void survivesLostRenewalResponse() {
    LeaseElector a = elector("a");
    a.attempt();
    store.deaf = true;
    assertThat(a.attempt()).isInstanceOf(ElectionState.Uncertain.class);
    store.deaf = false;

    assertThat(a.attempt()).isInstanceOf(ElectionState.Uncertain.class);
    assertThat(a.attempt()).isEqualTo(new ElectionState.Leading());
  }

  @Test
  @Tag("B132")
  void acquiresReleasedLeaseImmediately() {
    LeaseElector a = elector("a");
    LeaseElector b = elector("b");
    a.attempt();
    b.attempt();

    a.release();

    assertThat(a.isLeader()).isFalse();
    assertThat(b.attempt()).isEqualTo(new ElectionState.Leading());
    assertThat(a.attempt()).isInstanceOf(ElectionState.Lost.class);
  }

  @Test
  void releasesAfterLostRenewalResponse() {
    LeaseElector a = elector("a");
    LeaseElector b = elector("b");
    a.attempt();
    b.attempt();
    store.deaf = true;
    a.attempt();
    store.deaf = false;

    a.release();

    assertThat(b.attempt()).isEqualTo(new ElectionState.Leading());
  }

  @Test
  void doesNotReleaseAnotherHoldersLease() {
    LeaseElector a = elector("a");
    LeaseElector b = elector("b");
    a.attempt();
    b.attempt();
    reconcileRun(Duration.ofSeconds(15));
    b.attempt();

    a.release();

    assertThat(store.lease.orElseThrow().holder()).isEqualTo("b");
    assertThat(b.attempt()).isEqualTo(new ElectionState.Leading());
  }

  @Test
  void reportsMissingNamespace() {
    store.nowhere = true;

    assertThat(elector("a").attempt())
        .isInstanceOfSatisfying(
            ElectionState.Misconfigured.class,
            doubt -> assertThat(doubt.why()).contains("'ns'").contains("--lease-namespace"));
  }

  @Test
  void deletedLeaseIsLost() {
    LeaseElector a = elector("a");
    a.attempt();
    store.lease = Optional.empty();

    assertThat(a.attempt()).isEqualTo(new ElectionState.Lost(""));
    assertThat(a.isLeader()).isFalse();
  }

  @Test
  void waitsForLongerLeaseDuration() {
    store.lease =
        Optional.of(
            new Lease(new ResourceVersion("9"), "patient", Duration.ofSeconds(60), "", "t", 0));
    LeaseElector b = elector("b");
    b.attempt();

    reconcileRun(Duration.ofSeconds(59));
    assertThat(b.attempt()).isEqualTo(new ElectionState.Following("patient"));
    reconcileRun(Duration.ofSeconds(1));
    assertThat(b.attempt()).isEqualTo(new ElectionState.Leading());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 5, 8, 13, 21, 34})
  @Tag("B135")
  void neverTwoLeadersUnderRandomFaults(long seed) {
    Random random = new Random(seed);
    LeaseElector[] electors = {elector("a"), elector("b"), elector("c")};
    int terms = 0;
    for (int i = 0; i < 5_000; i++) {
      store.silent = random.nextInt(4) == 0;
      store.deaf = random.nextInt(6) == 0;
      store.answerTakes = Duration.ofMillis(random.nextInt(1_500));
      int who = random.nextInt(electors.length);
      ElectionState standing = electors[who].attempt();
      if (standing instanceof ElectionState.Lost || random.nextInt(400) == 0) {
        electors[who].release();
        electors[who] = elector("process-" + i);
        terms++;
      }
      // Occasional long network outages.
      reconcileRun(Duration.ofMillis(random.nextInt(40) == 0 ? 20_000 : random.nextInt(800)));
      int leaders = 0;
      for (LeaseElector elector : electors) {
        leaders += elector.isLeader() ? 1 : 0;
      }
      assertThat(leaders).as("leaders at step %d of seed %d", i, seed).isLessThanOrEqualTo(1);
    }
    assertThat(terms).isGreaterThan(3);
  }

  @Test
  void rejectsSettingsThatAllowTwoLeaders() {
    assertThatThrownBy(() -> settings("a", 10, 10, 2)).hasMessageContaining("renew deadline");
    assertThatThrownBy(() -> settings("a", 15, 10, 10)).hasMessageContaining("retry period");
    assertThatThrownBy(() -> settings("a", 15, 10, 0)).hasMessageContaining("retry period");
    assertThatThrownBy(() -> settings(" ", 15, 10, 2)).hasMessageContaining("identity");
  }

  private LeaseElector elector(String identity) {
    return new LeaseElector(store, settings(identity, 15, 10, 2), () -> now, () -> Instant.EPOCH);
  }

  private static LeaseSettings settings(String identity, int lease, int renew, int retry) {
    return new LeaseSettings(
        "ns",
        "lease",
        identity,
        Duration.ofSeconds(lease),
        Duration.ofSeconds(renew),
        Duration.ofSeconds(retry));
  }

  private void reconcileRun(Duration time) {
    now += time.toNanos();
  }

  /** A store that can drop requests, drop responses or be slow. */
  private final class Store implements LeaseStore {
    private Optional<Lease> lease = Optional.empty();
    private long version = 10;
    private boolean silent;
    private boolean deaf;
    private boolean nowhere;
    private Duration answerTakes = Duration.ZERO;

    @Override
    public Result read() {
      return silent
          ? new Unknown("silence")
          : lease.<Result>map(Present::new).orElseGet(Absent::new);
    }

    @Override
    public Result create(Lease desired) {
      if (nowhere) {
        return new Absent();
      }
      return write(desired, lease.isEmpty());
    }

    @Override
    public Result replace(Lease desired) {
      if (!silent && lease.isEmpty()) {
        return new Absent();
      }
      return write(desired, lease.map(Lease::version).equals(Optional.of(desired.version())));
    }

    private Result write(Lease desired, boolean allowed) {
      if (silent) {
        reconcileRun(answerTakes);
        return new Unknown("silence");
      }
      // Half of the latency applies to the request and half to the response.
      reconcileRun(answerTakes.dividedBy(2));
      if (!allowed) {
        return new Conflict();
      }
      Lease written =
          new Lease(
              new ResourceVersion(String.valueOf(++version)),
              desired.holder(),
              desired.duration(),
              desired.acquired(),
              desired.renewed(),
              desired.transitions());
      lease = Optional.of(written);
      reconcileRun(answerTakes.minus(answerTakes.dividedBy(2)));
      return deaf ? new Unknown("unheard") : new Present(written);
    }
  }
}
