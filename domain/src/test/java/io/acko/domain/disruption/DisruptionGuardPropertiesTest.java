package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the safety checks on clusters of up to three nodes with one, two or many bad or unknown
 * values.
 */
class DisruptionGuardPropertiesTest {
  private static final String LAST = "demo-0-";

  /** A safe request and every degradation that must block it. */
  private record Case(
      String name, TestCluster world, DisruptionRequest request, List<Degradation> worsenings) {
    SafetyResult examine(List<Degradation> changes) {
      TestCluster made = world.copy();
      changes.forEach(change -> change.change().accept(made));
      return DisruptionGuard.check(made.safety(), request);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Case> cases() {
    return Stream.of(
        restart(1),
        restart(2),
        restart(3),
        repair(2),
        repair(3),
        lostPod(),
        removal(2),
        removal(3),
        hibernation(2),
        hibernation(3));
  }

  private static Case hibernation(int size) {
    TestCluster world = TestCluster.stable(Clusters.persistent(size));
    return new Case(
        "hibernation of " + size,
        world,
        DisruptionRequest.hibernate(world.podNames()),
        Degradation.ofHibernation(world));
  }

  private static Case restart(int size) {
    TestCluster world = TestCluster.stable(size);
    if (size == 1) {
      world.allowDataLoss("test");
    }
    return new Case(
        "restart of one of " + size,
        world,
        DisruptionRequest.restart(List.of(LAST + (size - 1)), RestartReason.CONFIG_CHANGED),
        Degradation.ofRestart(world));
  }

  private static Case repair(int size) {
    String subject = LAST + (size - 1);
    TestCluster world = TestCluster.stable(size);
    world.pod(subject).server(ServerContainerState.RUNNING);
    world.joined("5EEE").withSpec(TestCluster.changed(world.spec()));
    return new Case(
        "repair of one of " + size,
        world,
        DisruptionRequest.repair(subject, RestartReason.CONFIG_CHANGED),
        Degradation.ofRepair(world, subject));
  }

  private static Case lostPod() {
    String subject = LAST + 2;
    JsonObject lifecycle = JsonObject.of("replaceLostPodsAfter", "5m");
    TestCluster world =
        TestCluster.stable(
            ClusterSpec.read(TestCluster.spec(3).document().with("lifecycle", lifecycle)));
    world.pod(subject).on("c").server(ServerContainerState.UNKNOWN);
    Degradation.node(world.joined("5EEE"), KubernetesNodeHealth.State.UNREACHABLE, world.now());
    return new Case(
        "replacement of a lost pod",
        world.later(Duration.ofMinutes(10)),
        DisruptionRequest.repair(subject, RestartReason.NODE_LOST),
        Degradation.ofLostPod(world, subject));
  }

  private static Case removal(int size) {
    String subject = LAST + (size - 1);
    TestCluster world = TestCluster.stable(size);
    if (size == 2) { // The remaining node could not hold two replicas.
      oneCopy(world).allowDataLoss("test");
    }
    return new Case(
        "removal of one of " + size,
        world,
        DisruptionRequest.scaleDown("demo-0", size, subject),
        Degradation.ofRemoval(world, subject));
  }

  private static TestCluster oneCopy(TestCluster world) {
    for (String pod : world.podNames()) {
      world.pod(pod).responses().set("namespace/test/replication-factor", "1");
    }
    return world;
  }

  @ParameterizedTest
  @MethodSource("cases")
  void passesWhenAllValuesAreKnownAndGood(Case one) {
    assertThat(one.examine(List.of())).isInstanceOf(SafetyResult.Safe.class);
  }

  @ParameterizedTest
  @MethodSource("cases")
  @Tag("B090")
  void anyBadOrUnknownValueBlocks(Case one) {
    assertThat(one.worsenings()).hasSizeGreaterThan(30);
    for (Degradation change : relevant(one)) {
      assertThat(one.examine(List.of(change)))
          .as("%s, but %s", one, change.name())
          .isInstanceOf(SafetyResult.Unsafe.class);
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  @Tag("nightly")
  void noSecondBadValueUnblocks(Case one) {
    List<Degradation> all = relevant(one);
    for (int i = 0; i < all.size(); i++) {
      for (int j = i + 1; j < all.size(); j++) {
        List<Degradation> two = List.of(all.get(i), all.get(j));
        assertThat(one.examine(two))
            .as("%s, but %s and %s", one, two.getFirst().name(), two.getLast().name())
            .isInstanceOf(SafetyResult.Unsafe.class);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  @Tag("full")
  void furtherDegradationNeverUnblocks(Case one) {
    Random chance = new Random(20_260_601);
    List<Degradation> all = relevant(one);
    for (int run = 0; run < 100; run++) {
      List<Degradation> changes = new ArrayList<>();
      for (int step = 0; step < 6; step++) {
        changes.add(all.get(chance.nextInt(all.size())));
        assertThat(one.examine(changes))
            .as("%s after %s", one, changes.stream().map(Degradation::name).toList())
            .isInstanceOf(SafetyResult.Unsafe.class);
      }
    }
  }

  /**
   * Shows that every check can fail. The exceptions are covered by the guard, rolling restart, lost
   * pod, stop-writes, hold, refill, doubt, data limit and mutating admission tests.
   */
  @Test
  @Tag("full")
  void everyCheckFailsInSomeCase() {
    Set<SafetyCheck> silent = EnumSet.allOf(SafetyCheck.class);
    cases()
        .forEach(
            one ->
                one.worsenings()
                    .forEach(
                        change -> {
                          if (one.examine(List.of(change))
                              instanceof SafetyResult.Unsafe(List<FailedSafetyCheck> blockers)) {
                            blockers.forEach(blocker -> silent.remove(blocker.check()));
                          }
                        }));
    assertThat(silent)
        .containsExactlyInAnyOrder(
            SafetyCheck.IN_MAINTENANCE_WINDOW,
            SafetyCheck.RESTART_EFFECTIVE,
            SafetyCheck.TARGET_READY,
            SafetyCheck.TARGET_UNHEALTHY,
            SafetyCheck.LAST_COPY_KEPT,
            SafetyCheck.DATA_PERSISTED,
            SafetyCheck.METADATA_PERSISTED,
            SafetyCheck.MIN_TWO_NODES,
            SafetyCheck.VOLUMES_EXCLUSIVE,
            SafetyCheck.REPLICAS_COMPLETE,
            SafetyCheck.REPLICAS_COUNTED,
            SafetyCheck.NO_RECORDS_EVICTED,
            SafetyCheck.CANARY_APPROVED,
            SafetyCheck.LOSS_HISTORY_KNOWN,
            SafetyCheck.ISOLATED_NODE_EMPTY,
            SafetyCheck.ENOUGH_NODES,
            SafetyCheck.OTHERS_HOLD_RECORDS,
            SafetyCheck.DELETES_KEPT,
            SafetyCheck.NO_LASTING_DOUBT,
            SafetyCheck.DOUBTED_STORAGE_KEPT,
            SafetyCheck.NO_RECENT_DOUBT,
            SafetyCheck.BELOW_DATA_LIMIT,
            SafetyCheck.HOLD_PREPARED);
  }

  /** Filters out the degradations that do not apply to a repair. */
  private static List<Degradation> relevant(Case one) {
    return one.worsenings().stream()
        .filter(
            change ->
                !(one.request().type() instanceof DisruptionType.Repair)
                    || !change.name().startsWith("the cluster is paused"))
        .toList();
  }
}
