package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.adapters.simulation.operator.CrashPlan.CrashPoint;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.adapters.simulation.scenario.driver.InitialSpec;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.storage.VolumeInitState;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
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
    private final SimulationEnvironment env = new SimulationEnvironment(new Seed(3), 200);
    private final OracleSet oracles = new OracleSet(env);
    private final ResourceFixtures fixtures = new ResourceFixtures(env);
    private final ClientLoad load = new ClientLoad(env);
    private final DurabilityOracle acknowledged = oracles.checkDurability(env, load.client());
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

    Run lived() {
      env.kubernetes().store().listen(this);
      fixtures.begin(INITIAL_SPEC);
      env.operator().start();
      completes("made");
      load.fill();
      load.begin();
      ObjectKey pod = ObjectKey.of(SimulationEnvironment.CLUSTER).sibling(Kinds.POD, "demo-0-1");
      env.kubernetes().store().delete(StoreWriter.USER, pod, WriteCondition.ANY);
      env.engine().run(Duration.ofMinutes(2));
      completes("recovered");
      acknowledged.requireAll();
      oracles.ended();
      oracles.violations().all().stream().map(Object::toString).forEach(faults::add);
      claims()
          .filter(state -> !(state instanceof VolumeInitState.InUse))
          .map(Object::toString)
          .forEach(faults::add);
      return this;
    }

    private void completes(String what) {
      if (!env.engine().runUntil(this::isComplete, WHILE)) {
        faults.add("not " + what);
      }
    }

    private boolean isComplete() {
      return env.user()
          .cluster()
          .map(
              cluster ->
                  cluster.clusterStatus().phase().equals(Optional.of(ClusterPhase.COMPLETED))
                      && cluster.clusterStatus().observedGeneration() == cluster.generation())
          .orElse(false);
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
  @Tag("full")
  void survivesCrashAtEveryWrite() {
    Run undisturbed = new Run().crashingAt(0, CrashPoint.NOT_NOW).lived();
    assertThat(undisturbed.faults).isEmpty();
    assertThat(undisturbed.writes).isGreaterThan(20);

    List<String> faults =
        IntStream.rangeClosed(1, (int) undisturbed.writes)
            .parallel()
            .boxed()
            .flatMap(
                write ->
                    Stream.of(CrashPoint.BEFORE, CrashPoint.AFTER).map(at -> crashPlan(write, at)))
            .flatMap(List::stream)
            .toList();

    assertThat(faults).isEmpty();
  }

  private static List<String> crashPlan(int write, CrashPoint moment) {
    return new Run()
        .crashingAt(write, moment).lived().faults.stream()
            .map(fault -> moment + " " + write + ": " + fault)
            .toList();
  }

  @Test
  void survivesPodDeletionAtEveryInitStep() {
    for (int which = 1; which <= 12; which++) {
      assertThat(new Run().losingTheWaiting(which).lived().faults).as("step %d", which).isEmpty();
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
