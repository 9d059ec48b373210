package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.adapters.simulation.operator.CrashPlan.CrashPoint;
import io.acko.adapters.simulation.scenario.driver.InitialSpec;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.storage.VolumeInitState;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Volumes are initialized exactly once, despite operator crashes and pod deletions. */
class VolumeInitScenarioTest {
  private static final Duration WHILE = Duration.ofMinutes(20);
  private static final String CLUSTER =
      """
      apiVersion: acko.io/v1alpha1
      kind: AerospikeCluster
      metadata: {name: demo, namespace: default}
      spec:
        size: 3
        image: aerospike:ce-8.1.1.1
        storage:
          filesystemVolumePolicy: {initMethod: deleteFiles}
          volumes:
            - name: data
              source: {persistentVolume: {size: 10Gi}}
              aerospike: {path: /opt/aerospike/data}
        aerospikeConfig:
          service: {cluster-name: demo}
          network:
            service: {port: 3000, address: any}
            heartbeat: {mode: mesh, port: 3002}
            fabric: {address: any, port: 3001}
          namespaces:
            - name: test
              replication-factor: 2
              storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 2147483648}
      """;

  private static final InitialSpec INITIAL_SPEC = initialSpec();

  /** Creates a cluster and then deletes one pod. */
  private static final class Run implements StoreChange.Listener {
    private final WhiteBoxCluster cluster = new WhiteBoxCluster(3);
    private final SimulationEnvironment env = cluster.env();
    private final List<String> faults = new ArrayList<>();
    private long writes;
    private Optional<Integer> taken = Optional.empty();
    private int waiting;

    Run crashingAt(long write, CrashPoint moment) {
      env.operator()
          .setCrashPlan(
              now -> {
                writes = now;
                return CrashPlan.once(write, moment).at(now);
              });
      return this;
    }

    /** Deletes the pod the n-th time that one waits for its volumes. */
    Run losingTheWaiting(int which) {
      taken = Optional.of(which);
      return this;
    }

    Run verify(String description) {
      assertThatCode(() -> cluster.run(_ -> createAndDeletePod()))
          .as(description)
          .doesNotThrowAnyException();
      return this;
    }

    private void createAndDeletePod() {
      SimulatedClient client = cluster.client().client();
      env.kubernetes().store().listen(this);
      new ResourceFixtures(env).begin(INITIAL_SPEC);
      cluster.withTimeout(WHILE).startOperator();
      cluster.awaitPhase(ClusterPhase.COMPLETED).startTraffic();
      cluster.deletePod("demo-0-1").advance(Duration.ofMinutes(2));
      cluster.awaitPhase(ClusterPhase.COMPLETED);

      assertThat(client.audit()).isNotEmpty().hasOnlyElementsOfType(AuditResult.Kept.class);
      assertThat(claims()).hasOnlyElementsOfType(VolumeInitState.InUse.class);
      assertThat(faults).isEmpty();
      cluster.oracles().ended();
    }

    private Stream<VolumeInitState> claims() {
      return env.kubernetes().store().list(Kinds.PVC).stream()
          .map(
              claim -> VolumeInitState.read(claim.annotation(ObjectNames.VOLUME_STATE).orElse("")));
    }

    @Override
    public void changed(StoreChange change) {
      if (change.isOf(Kinds.PVC) && change.kind() == StoreChange.Kind.MODIFIED) {
        VolumeInitState before = state(change, true);
        VolumeInitState after = state(change, false);
        if (before instanceof VolumeInitState.InUse && !(after instanceof VolumeInitState.InUse)) {
          faults.add(change.key() + " was " + before.text() + " and is " + after.text());
        }
      }
      if (change.isOf(Kinds.POD)
          && change.by() == StoreWriter.OPERATOR
          && change.after().annotation(ObjectNames.VOLUME_INIT_COMMAND).isPresent()
          && taken.filter(which -> which == ++waiting).isPresent()) {
        ObjectKey pod = change.key();
        env.engine()
            .after(
                Duration.ofMillis(500),
                () -> env.kubernetes().store().delete(StoreWriter.USER, pod, WriteCondition.ANY));
      }
    }

    private static VolumeInitState state(StoreChange change, boolean before) {
      return VolumeInitState.read(
          (before ? change.before() : change.after())
              .annotation(ObjectNames.VOLUME_STATE)
              .orElse(""));
    }
  }

  @Test
  @Tag("nightly")
  @Tag("crashes")
  void survivesCrashAtEveryWrite() {
    long writes = new Run().crashingAt(0, CrashPoint.NOT_NOW).verify("no crash").writes;
    assertThat(writes).isGreaterThan(20);

    LongStream.rangeClosed(1, writes)
        .parallel()
        .forEach(
            write -> {
              for (CrashPoint point : List.of(CrashPoint.BEFORE, CrashPoint.AFTER)) {
                new Run().crashingAt(write, point).verify(point + " " + write);
              }
            });
  }

  @Test
  @Tag("full")
  void survivesPodDeletionAtEveryInitStep() {
    for (int which = 1; which <= 12; which++) {
      new Run().losingTheWaiting(which).verify("step " + which);
    }
  }

  private static InitialSpec initialSpec() {
    try {
      JsonObject cluster = YamlCodec.read("emptied", CLUSTER).getFirst().object();
      return new InitialSpec("emptied", cluster, List.of());
    } catch (InvalidYamlException broken) {
      throw new AssertionError(broken);
    }
  }
}
