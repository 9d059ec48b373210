package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Deletes pods that have an external address, an init method and the readiness gate. */
class RestartWithoutOperatorTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final String POD = "demo-0-1";
  private static final String CLUSTER =
      """
      apiVersion: acko.io/v1alpha1
      kind: AerospikeCluster
      metadata: {name: demo, namespace: default}
      spec:
        size: 3
        image: aerospike:ce-8.1.1.1
        podSpec: {readinessGateEnabled: true}
        podService: {serviceType: NodePort}
        aerospikeNetworkPolicy: {alternateAccessType: hostExternal}
        storage:
          filesystemVolumePolicy: {initMethod: deleteFiles}
          volumes:
            - name: data
              source: {persistentVolume: {size: 10Gi}}
              aerospike: {path: /opt/aerospike/data}
        aerospikeConfig:
          namespaces:
            - name: test
              replication-factor: 2
              storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 2147483648}
      """;

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(3), 200);
  private final ClientLoad records = new ClientLoad(env);

  RestartWithoutOperatorTest() throws InvalidYamlException {
    new ResourceFixtures(env).put(YamlCodec.read("demo", CLUSTER).getFirst().object());
    env.operator().start();
    await(this::isReady);
    env.engine().run(Duration.ofMinutes(2));
    records.fill();
    env.engine().run(Duration.ofMinutes(1));
    env.operator().stop();
  }

  @Test
  void allPodsReturnWithTheirRecords() {
    List<StoredObject> old = env.user().pods();
    old.forEach(pod -> env.user().delete(Kinds.POD, pod.key().name()));

    await(this::isReady);

    assertThat(env.user().pods())
        .noneMatch(pod -> old.stream().anyMatch(one -> one.uid().equals(pod.uid())));
    assertThat(records.lost()).isEmpty();
    env.operator().start();
    env.engine().run(Duration.ofMinutes(5));
    assertThat(isReady()).isTrue();
    assertThat(records.lost()).isEmpty();
  }

  @Test
  void movedPodAdvertisesItsNewKubernetesNode() {
    String before = pod().pod().node();
    env.kubernetes().cordon(before, true);
    env.user().delete(Kinds.POD, POD);

    await(this::isReady);

    assertThat(pod().pod().node()).isNotEqualTo(before);
    assertThat(env.aerospike().info(pod().key(), "service-clear-alt").orElseThrow())
        .startsWith(pod().pod().node() + ".example:3");
  }

  @Test
  void podOnUnknownKubernetesNodeWaitsForTheOperator() {
    env.kubernetes().setNodes(List.of("added"));
    env.user().delete(Kinds.POD, POD);

    assertWaitsForOperator();
  }

  @Test
  void podWithReplacedPvcWaitsForTheOperator() {
    env.user().delete(Kinds.PVC, "data-" + POD);
    env.user().delete(Kinds.POD, POD);

    assertWaitsForOperator();
  }

  @Test
  void runningOperatorMakesIsolatedPodUnreadyUntilItRejoins() {
    env.operator().start();
    long until = env.engine().now().plus(Duration.ofMinutes(5)).toEpochMilli();
    env.aerospike().mesh().cutOff(env.aerospike().server(pod().key()).orElseThrow(), until);

    await(() -> !pod().pod().ready());

    assertThat(env.user().pods()).filteredOn(pod -> pod.pod().ready()).hasSize(2);
    await(this::isReady);
  }

  private void assertWaitsForOperator() {
    assertThat(env.engine().runUntil(this::isReady, TIMEOUT)).isFalse();
    assertThat(pod().pod().running()).isFalse();

    env.operator().start();

    await(this::isReady);
    assertThat(records.lost()).isEmpty();
  }

  private StoredObject pod() {
    ObjectKey key = ObjectKey.of(SimulationEnvironment.CLUSTER).sibling(Kinds.POD, POD);
    return env.kubernetes().store().get(key).orElseThrow();
  }

  private boolean isReady() {
    return env.user().pods().stream().filter(pod -> pod.pod().ready() && !pod.terminating()).count()
        == 3;
  }

  private void await(BooleanSupplier done) {
    assertThat(env.engine().runUntil(done::getAsBoolean, TIMEOUT)).isTrue();
  }
}
