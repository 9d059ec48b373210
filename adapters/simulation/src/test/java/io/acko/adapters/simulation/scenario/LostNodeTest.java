package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.CrashPlan.CrashPoint;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Member;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The loss of a Kubernetes node with {@code replaceLostPodsAfter}, under client writes. */
@SimulationTest
class LostNodeTest {
  private static final Duration OUTAGE = Duration.ofMinutes(8);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);
  private final SimulationEnvironment env = cluster.env();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("nightly")
  @Tag("crashes")
  void replacesThePodWhateverWriteTheOperatorCrashesAt(boolean localPvcs) {
    int writes = replace(localPvcs, 0, CrashPoint.NOT_NOW);

    assertThat(writes).isGreaterThan(3);
    for (int write = 1; write <= writes; write++) {
      replace(localPvcs, write, CrashPoint.BEFORE);
      replace(localPvcs, write, CrashPoint.AFTER);
    }
  }

  @Test
  void keepsThePodOnANetworkVolumeUntilTheNodeReturns() {
    StoredObject pod = startWithTraffic(cluster, true, false);
    loseNode(cluster, pod);

    requireKeptAndRecovered(pod, "may still write to PVC data-vol-demo-0-1");
  }

  @Test
  void keepsThePodWhileOnlyItsKubeletIsCutOff() {
    StoredObject pod = startWithTraffic(cluster, false, false);
    env.kubernetes().cutOffKubeletOf(pod.key(), OUTAGE);

    requireKeptAndRecovered(pod, "still responds");
  }

  @Test
  void serverThatCrashesWhileItsKubeletIsCutOffRestartsAfterwards() {
    StoredObject pod = startWithTraffic(cluster, true, false);
    env.kubernetes().cutOffKubeletOf(pod.key(), OUTAGE);
    cluster.crashPod(pod.key().name());

    requireKeptAndRecovered(pod, "may still write");
  }

  @Test
  @Tag("full")
  void nodeThatReturnsBetweenPvcAndPodDeletionLosesNoRecord() {
    StoredObject pod = startWithTraffic(cluster, true, true);
    CallFaults faults = new CallFaults();
    env.kubernetes().api().add(faults);
    Runnable allowPodWrites = faults.reject(Kinds.POD, ApiFault.conflict());
    loseNode(cluster, pod);
    cluster.advance(OUTAGE.plusMinutes(1));
    allowPodWrites.run();
    cluster.awaitPhase(ClusterPhase.COMPLETED);

    assertThat(cluster.podUids()).contains(pod.uid().text());
    assertThat(env.kubernetes().store().list(Kinds.PVC)).anyMatch(StoredObject::terminating);
    assertThat(cluster.awaitReady().records().written()).isPositive();

    cluster.edit(spec -> spec.pullSecret("b")).advance(Duration.ofMinutes(1)).awaitReady();

    assertThat(env.kubernetes().store().list(Kinds.PVC)).noneMatch(StoredObject::terminating);
    assertThat(cluster.awaitReady().records().written()).isPositive();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void serverOnAnUnreachableNodeIsNotReportedAsStopped(boolean responds) {
    StoredObject pod = startWithTraffic(cluster, true, false);
    env.kubernetes().cutOffKubeletOf(pod.key(), OUTAGE);
    env.aerospike().mute(other -> !responds && other.uid().equals(pod.uid()));
    cluster.advance(Duration.ofMinutes(2));

    assertThat(cluster.status().members().get(pod.key().name()).state())
        .isEqualTo(responds ? Member.State.JOINED : Member.State.UNREACHABLE);
  }

  @Test
  void oracleReportsASecondWriterOnANetworkVolume() {
    StoredObject pod = startWithTraffic(cluster, true, false);
    loseNode(cluster, pod);
    cluster.advance(Duration.ofMinutes(1));

    cluster.expectViolations("SingleWriterOracle", "ConfirmationOracle");
    var _ =
        env.kubernetes().store().deleteByForce(StoreWriter.OPERATOR, pod.key(), WriteCondition.ANY);
    cluster.advance(Duration.ofMinutes(1));

    assertThat(cluster.oracles().violations().all().toString()).contains("and on the unreachable");
  }

  @ParameterizedTest(name = "the operator runs: {0}")
  @ValueSource(booleans = {true, false})
  @Tag("full")
  void lostWritesAreReportedIfThePodsOfTwoFailedMachinesStartElsewhere(boolean operatorRuns) {
    cluster.spec().size(3).pvcs(true);
    cluster.start().advance(Duration.ofMinutes(1));
    List<StoredObject> pods = env.user().pods().subList(1, 3);
    if (!operatorRuns) {
      cluster.stopOperator();
    }

    pods.forEach(pod -> loseNode(cluster, pod));
    cluster.advance(Duration.ofMinutes(1));
    for (StoredObject pod : pods) {
      var _ =
          env.kubernetes().store().deleteByForce(StoreWriter.USER, pod.key(), WriteCondition.ANY);
    }
    cluster.advance(Duration.ofMinutes(1));
    if (!operatorRuns) {
      cluster.startOperator();
    }
    cluster.advance(Duration.ofMinutes(1));

    assertThat(cluster.status().problem(Reason.RECENT_WRITES_MAY_BE_LOST)).isPresent();
  }

  /** Returns the number of writes until the pod was gone. */
  private static int replace(boolean localPvcs, int crashAt, CrashPoint moment) {
    WhiteBoxCluster cluster = new WhiteBoxCluster(7);
    AtomicInteger writes = new AtomicInteger();
    AtomicInteger writesUntilGone = new AtomicInteger();
    cluster.run(
        _ -> {
          StoredObject pod = startWithTraffic(cluster, localPvcs, localPvcs);
          cluster
              .env()
              .operator()
              .setCrashPlan(_ -> writes.incrementAndGet() == crashAt ? moment : CrashPoint.NOT_NOW);
          loseNode(cluster, pod);

          cluster.await(() -> !cluster.podUids().contains(pod.uid().text()));
          writesUntilGone.set(writes.get());
          cluster.awaitReady();

          assertThat(cluster.env().kubernetes().unreachableSince(pod.pod().node())).isPresent();
          assertThat(cluster.records().written()).isPositive();
        });
    return writesUntilGone.get();
  }

  /** Returns the pod whose Kubernetes node the test disturbs. */
  private static StoredObject startWithTraffic(
      WhiteBoxCluster cluster, boolean pvcs, boolean local) {
    cluster.spec().size(3).pvcs(pvcs).replaceLostPods("30s", local);
    cluster
        .withTimeout(Duration.ofMinutes(10))
        .start()
        .startTraffic()
        .advance(Duration.ofSeconds(20));
    return cluster.env().user().pods().get(1);
  }

  private static void loseNode(WhiteBoxCluster cluster, StoredObject pod) {
    cluster.env().aerospike().kill(pod.key());
    cluster.env().kubernetes().failNodeOf(pod.key(), OUTAGE);
  }

  private void requireKeptAndRecovered(StoredObject pod, String cause) {
    cluster.advance(OUTAGE);
    assertThat(cluster.status().phaseReason())
        .contains(cause, "Kubernetes node " + pod.pod().node() + " is unreachable");
    cluster.awaitReady();
    assertThat(cluster.podUids()).contains(pod.uid().text());
    assertThat(cluster.records().written()).isPositive();
  }
}
