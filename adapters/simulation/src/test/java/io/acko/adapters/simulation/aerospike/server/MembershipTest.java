package io.acko.adapters.simulation.aerospike.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares membership changes with measurements of server 8.1.2. */
class MembershipTest {
  private final TestMesh lab = TestMesh.measured(3);

  private void three() {
    lab.start("A1", "A2", "A3").reconcileRun(3_000);
  }

  /** Returns the time until the other nodes report size two. */
  private static long untilSizeTwo(long seed, String lost) {
    TestMesh one = TestMesh.measured(seed);
    one.start("A1", "A2", "A3").reconcileRun(3_000 + seed);
    String key = one.clusterView("A1").key();
    one.stop(lost);
    long passed = 0;
    while (one.running().stream().anyMatch(server -> server.clusterView().size() == 3)) {
      if (passed < 1_300) {
        assertThat(one.running())
            .allMatch(server -> server.clusterView().key().equals(key))
            .allMatch(server -> server.clusterView().migrateAllowed());
      }
      one.reconcileRun(10);
      passed += 10;
    }
    return passed;
  }

  @ParameterizedTest
  @CsvSource({"A1,1750,2450", "A3,1850,2950"})
  void sizeAndKeyStayStaleForAboutTwoSecondsAfterAStop(String lost, long least, long most) {
    assertThat(LongStream.rangeClosed(1, 12).map(seed -> untilSizeTwo(seed, lost)))
        .allSatisfy(passed -> assertThat(passed).isBetween(least, most));
  }

  @Test
  void aSingleNodeIsAClusterAfterTwoSeconds() {
    lab.start("A1").reconcileRun(1_900);
    assertThat(lab.clusterView("A1").size()).isZero();
    assertThat(lab.clusterView("A1").partitionGeneration()).isEqualTo(-1);
    assertThat(lab.server("A1").isOpen()).isTrue();
    lab.reconcileRun(500);
    assertThat(lab.clusterView("A1").size()).isEqualTo(1);
    assertThat(lab.clusterView("A1").partitionGeneration()).isZero();
  }

  @Test
  void joinTakesMeasuredTimeAndHighestIdIsPrincipal() {
    lab.start("A1", "A2").reconcileRun(3_000);
    assertThat(lab.clusterView("A1").principal()).isEqualTo("A2");
    String key = lab.clusterView("A1").key();
    lab.start("A3").reconcileRun(1_350);
    assertThat(lab.clusterView("A1").size()).isEqualTo(2);
    lab.reconcileRun(500);
    assertThat(lab.clusterView("A1").size()).isEqualTo(3);
    assertThat(lab.clusterView("A1").principal()).isEqualTo("A3");
    assertThat(lab.clusterView("A1").key()).isNotEqualTo(key);
  }

  @Test
  void principalLossBrieflyOrphansOtherNodes() {
    three();
    lab.stop("A3").reconcileRun(1_700);
    assertThat(lab.clusterView("A1").isMember()).isFalse();
    assertThat(lab.clusterView("A1").size()).isEqualTo(3);
    lab.reconcileRun(1_500);
    assertThat(lab.clusterView("A1").isMember()).isTrue();
    assertThat(lab.clusterView("A1").principal()).isEqualTo("A2");
  }

  @Test
  void migrationsReadZeroWhileARebalanceIsDue() {
    three();
    lab.stop("A1");
    boolean stale = false;
    for (int i = 0; i < 3_000; i++) {
      ClusterView two = lab.reconcileRun(1).clusterView("A2");
      if (two.size() == 2 && !two.migrateAllowed()) {
        stale = true;
        assertThat(lab.remaining()).isZero();
      }
    }
    assertThat(stale).isTrue();
    assertThat(lab.moves("A2")).isEqualTo("1421/1349");
  }

  @Test
  void ninthNodeIsOrphanUntilAnotherLeaves() {
    lab.start("A1", "A2", "A3", "A4", "A5", "A6", "A7", "A8").reconcileRun(4_000).start("A9");
    String key = lab.clusterView("A1").key();
    lab.reconcileRun(30_000);
    assertThat(lab.clusterView("A9").size()).isZero();
    assertThat(lab.clusterView("A9").isMember()).isFalse();
    assertThat(lab.server("A9").isOpen()).isTrue();
    assertThat(lab.clusterView("A1").key()).isEqualTo(key);
    lab.stop("A2").reconcileRun(3_400);
    assertThat(lab.clusterView("A9").isMember()).isTrue();
    assertThat(lab.clusterView("A9").size()).isEqualTo(8);
  }

  @Test
  void nineAtOnceMakeEightAndAnOrphan() {
    lab.start("A1", "A2", "A3", "A4", "A5", "A6", "A7", "A8", "A9").reconcileRun(3_500);
    assertThat(lab.running().stream().filter(s -> s.clusterView().size() == 8)).hasSize(8);
    assertThat(lab.running().stream().filter(s -> s.clusterView().size() == 0)).hasSize(1);
  }

  @Test
  void duplicateNodeIdOrphansBothNodes() {
    lab.start("A1").reconcileRun(3_000);
    lab.startAs("A2", TestMesh.conf("A1", 2, "memory"), "other");
    lab.reconcileRun(1_000);
    assertThat(lab.running())
        .hasSize(2)
        .allMatch(server -> !server.clusterView().isMember())
        .allMatch(server -> server.clusterView().duplicates().toString().equals("[A1]"));
    lab.stop("A2").reconcileRun(5_000);
    assertThat(lab.clusterView("A1").isMember()).isTrue();
    assertThat(lab.clusterView("A1").duplicates()).isEmpty();
  }

  @Test
  void mismatchedReplicationFactorsStallUntilMembershipChanges() {
    lab.start("A1", "A2").reconcileRun(3_000);
    String key = lab.clusterView("A1").key();
    lab.startWith("A3", TestMesh.conf("A3", 3, "memory"));
    lab.reconcileRun(60_000);
    assertThat(lab.clusterView("A1").size()).isEqualTo(2);
    assertThat(lab.clusterView("A1").key()).isEqualTo(key);
    assertThat(lab.clusterView("A1").migrateAllowed()).isFalse();
    assertThat(lab.clusterView("A1").hasIntegrity()).isTrue();
    assertThat(lab.clusterView("A1").namespaceSize("test")).isEqualTo(3);
    assertThat(lab.clusterView("A3").size()).isZero();
    assertThat(lab.clusterView("A3").isMember()).isTrue();
    assertThat(lab.mesh().recluster(lab.server("A3"))).isEqualTo("ERROR::unknown");
    lab.server("A3").settings().namespace("test").orElseThrow().set("replication-factor", 2);
    lab.reconcileRun(60_000);
    assertThat(lab.clusterView("A1").migrateAllowed()).isFalse();
    lab.stop("A1").reconcileRun(4_000);
    assertThat(lab.clusterView("A2").size()).isEqualTo(2);
    assertThat(lab.clusterView("A3").migrateAllowed()).isTrue();
  }

  @Test
  void nodeBelowMinClusterSizeDropsViewAfterTenSeconds() {
    String two = TestMesh.conf("A1", 2, "memory").replace("lab", "lab\n  min-cluster-size 2");
    lab.startWith("A1", two);
    lab.reconcileRun(5_000);
    assertThat(lab.clusterView("A1").isMember()).isFalse();
    lab.startWith("A2", two.replace("node-id a1", "node-id a2"));
    lab.reconcileRun(4_000);
    assertThat(lab.clusterView("A1").size()).isEqualTo(2);
    lab.fill("A1", 50).stop("A2").reconcileRun(1_700);
    assertThat(lab.clusterView("A1").isMember()).isFalse();
    lab.reconcileRun(8_300);
    assertThat(lab.clusterView("A1").size()).isEqualTo(2);
    lab.reconcileRun(1_000);
    assertThat(lab.clusterView("A1").size()).isZero();
    assertThat(lab.clusterView("A1").isAbandoned()).isTrue();
    assertThat(lab.nodeNamespace("A1").objects().other()).isEqualTo(50);
  }

  @Test
  void principalWithAHigherMinClusterSizeFormsNoCluster() {
    startWithMinimum("A1", 2);
    startWithMinimum("A2", 3);
    lab.reconcileRun(20_000);
    assertThat(lab.running()).noneMatch(server -> server.clusterView().isMember());
  }

  @Test
  void memberWithAHigherMinClusterSizeJoinsAndLeavesUntilTheClusterIsLargeEnough() {
    startWithMinimum("A1", 3);
    startWithMinimum("A2", 2);
    String key = lab.reconcileRun(10_000).clusterView("A2").key();
    lab.reconcileRun(10_000);
    assertThat(lab.clusterView("A2").isMember()).isTrue();
    assertThat(lab.clusterView("A2").key()).isNotEqualTo(key);

    lab.start("A3").reconcileRun(30_000);
    assertThat(lab.running()).allMatch(server -> server.isStableMemberOf(3));
  }

  private void startWithMinimum(String id, int minimum) {
    lab.startWith(
        id, TestMesh.conf(id, 2, "memory").replace("lab", "lab\n  min-cluster-size " + minimum));
  }

  @Test
  void theSameSeedGivesTheSameKeys() {
    three();
    TestMesh again = TestMesh.measured(3);
    again.start("A1", "A2", "A3").reconcileRun(3_000);
    assertThat(again.clusterView("A1").key())
        .isEqualTo(lab.clusterView("A1").key())
        .hasSizeLessThan(13);
  }

  @Test
  void aQuickRestartGivesANewKeyWithoutANewSize() {
    three();
    String key = lab.clusterView("A2").key();
    lab.stop("A1").reconcileRun(300).start("A1").reconcileRun(2_500);
    assertThat(lab.clusterView("A2").size()).isEqualTo(3);
    assertThat(lab.clusterView("A2").key()).isNotEqualTo(key);
  }

  @Test
  void wrongMtuTimesWritesOutAndStallsTheNextCluster() {
    lab.start("A1", "A2", "A3").settle();
    lab.mesh().loseLargePackets(lab.server("A1"), true);
    for (int i = 0; i < 30; i++) {
      lab.through("A2").write("key" + i, "value", lab.now());
    }
    assertThat(lab.nodeNamespace("A1").writeTimeouts()).isPositive();
    assertThat(lab.clusterView("A1").migrateAllowed()).isTrue();

    lab.stop("A3").reconcileRun(60_000);
    assertThat(lab.running()).noneMatch(server -> server.clusterView().migrateAllowed());

    lab.mesh().loseLargePackets(lab.server("A1"), false);
    lab.reconcileRun(2_000);
    assertThat(lab.running()).allMatch(server -> server.clusterView().migrateAllowed());
  }
}
