package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.CrashPlan.CrashPoint;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Member;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The loss of a Kubernetes node with {@code replaceLostPodsAfter}, under client writes. */
class LostNodeTest {
  private static final Duration OUTAGE = Duration.ofMinutes(8);

  @Tag("full")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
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
    Run run = new Run(true, false);
    run.loseNode();

    run.requireKeptAndRecovered("may still write to PVC data-vol-demo-0-1");
  }

  @Test
  void keepsThePodWhileOnlyItsKubeletIsCutOff() {
    Run run = new Run(false, false);
    run.env.kubernetes().cutOffKubeletOf(run.pod.key(), OUTAGE);

    run.requireKeptAndRecovered("still responds");
  }

  @Test
  void serverThatCrashesWhileItsKubeletIsCutOffRestartsAfterwards() {
    Run run = new Run(true, false);
    run.env.kubernetes().cutOffKubeletOf(run.pod.key(), OUTAGE);
    run.env.aerospike().kill(run.pod.key());
    run.env.kubernetes().crash(run.pod.key());

    run.requireKeptAndRecovered("may still write");
  }

  @Test
  @Tag("full")
  void nodeThatReturnsBetweenPvcAndPodDeletionLosesNoRecord() {
    Run run = new Run(true, true);
    CallFaults faults = new CallFaults();
    run.env.kubernetes().api().add(faults);
    Runnable allowPodWrites = faults.reject(Kinds.POD, ApiFault.conflict());
    run.loseNode();
    run.env.engine().run(OUTAGE.plusMinutes(1));
    allowPodWrites.run();
    run.awaitCompleted();

    assertThat(run.hasOldPod()).isTrue();
    assertThat(run.env.kubernetes().store().list(Kinds.PVC)).anyMatch(StoredObject::terminating);
    run.requireHealthy();

    run.env.user().spec().pullSecret("b");
    run.env.user().applySpec();
    run.env.engine().run(Duration.ofMinutes(1));
    run.awaitCompleted();

    assertThat(run.env.kubernetes().store().list(Kinds.PVC)).noneMatch(StoredObject::terminating);
    run.requireHealthy();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void serverOnAnUnreachableNodeIsNotReportedAsStopped(boolean responds) {
    Run run = new Run(true, false);
    run.env.kubernetes().cutOffKubeletOf(run.pod.key(), OUTAGE);
    run.env.aerospike().mute(pod -> !responds && pod.uid().equals(run.pod.uid()));
    run.env.engine().run(Duration.ofMinutes(2));

    assertThat(run.status().orElseThrow().members().get(run.pod.key().name()).state())
        .isEqualTo(responds ? Member.State.JOINED : Member.State.UNREACHABLE);
  }

  @Test
  void oracleReportsASecondWriterOnANetworkVolume() {
    Run run = new Run(true, false);
    run.loseNode();
    run.env.engine().run(Duration.ofMinutes(1));

    var _ =
        run.env
            .kubernetes()
            .store()
            .deleteByForce(StoreWriter.OPERATOR, run.pod.key(), WriteCondition.ANY);
    run.env.engine().run(Duration.ofMinutes(1));

    assertThat(run.oracles.violations().all().toString()).contains("and on the unreachable");
  }

  /** Returns the number of writes until the pod was gone. */
  private static int replace(boolean localPvcs, int crashAt, CrashPoint moment) {
    Run run = new Run(localPvcs, localPvcs);
    AtomicInteger writes = new AtomicInteger();
    run.env
        .operator()
        .setCrashPlan(_ -> writes.incrementAndGet() == crashAt ? moment : CrashPoint.NOT_NOW);
    run.loseNode();

    run.env.engine().runUntil(() -> !run.hasOldPod(), OUTAGE);
    int count = writes.get();
    run.awaitCompleted();

    assertThat(run.hasOldPod()).isFalse();
    assertThat(run.env.kubernetes().unreachableSince(run.pod.pod().node())).isPresent();
    run.requireHealthy();
    return count;
  }

  private static final class Run {
    final SimulationEnvironment env =
        new SimulationEnvironment(new Seed(7), 300, MeshSettings.fast());
    final OracleSet oracles = new OracleSet(env);
    final ClientLoad load = new ClientLoad(env);
    final DurabilityOracle acknowledged = oracles.checkDurability(env, load.client());
    final StoredObject pod;

    Run(boolean pvcs, boolean local) {
      env.user().spec().size(3).pvcs(pvcs).replaceLostPods("30s", local);
      env.operator().start();
      env.user().applySpec();
      awaitCompleted();
      load.begin();
      env.engine().run(Duration.ofSeconds(20));
      pod = env.user().pods().get(1);
    }

    void loseNode() {
      env.aerospike().kill(pod.key());
      env.kubernetes().failNodeOf(pod.key(), OUTAGE);
    }

    void requireKeptAndRecovered(String cause) {
      env.engine().run(OUTAGE);
      assertThat(status().orElseThrow().phaseReason().toString())
          .contains(cause, "Kubernetes node " + pod.pod().node() + " is unreachable");
      awaitCompleted();
      assertThat(hasOldPod()).isTrue();
      requireHealthy();
    }

    void requireHealthy() {
      assertThat(status().flatMap(ClusterStatus::phase)).contains(ClusterPhase.COMPLETED);
      assertThat(load.client().acknowledged()).isPositive();
      acknowledged.requireAll();
      assertThat(oracles.violations().all()).isEmpty();
    }

    void awaitCompleted() {
      env.engine()
          .runUntil(
              () ->
                  status()
                      .flatMap(ClusterStatus::phase)
                      .equals(Optional.of(ClusterPhase.COMPLETED)),
              Duration.ofMinutes(10));
    }

    boolean hasOldPod() {
      return env.user().pods().stream().anyMatch(one -> one.uid().equals(pod.uid()));
    }

    private Optional<ClusterStatus> status() {
      return env.user().cluster().map(StoredObject::clusterStatus);
    }
  }
}
