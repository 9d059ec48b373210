package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.crd.yaml.InvalidYamlException;
import io.acko.adapters.crd.yaml.YamlCodec;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Deletes pods that have an external address, an init method and the readiness gate. */
@SimulationTest
class RestartWithoutOperatorTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final String POD = "demo-0-1";
  private static final ObjectKey CONFIG_MAP =
      ObjectKey.of(SimulationEnvironment.CLUSTER)
          .sibling(ObjectKind.CONFIG_MAP.kind(), "demo-0-config");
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
        networkPolicyConfig: {allowedClients: [{ipBlock: {cidr: 0.0.0.0/0}}]}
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

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(3);
  private final ClientLoad records = cluster.client();

  RestartWithoutOperatorTest() throws InvalidYamlException {
    new ResourceFixtures(cluster.env()).put(YamlCodec.read("demo", CLUSTER).getFirst().object());
    cluster.withTimeout(TIMEOUT).startOperator();
    cluster.await(this::isReady);
    cluster.advance(Duration.ofMinutes(2));
    cluster.writeRecords(40);
    cluster.advance(Duration.ofMinutes(1));
    cluster.stopOperator();
  }

  @Test
  void allPodsReturnWithTheirRecords() {
    List<String> old = cluster.podUids();
    cluster.pods().forEach(pod -> cluster.deletePod(pod.name()));

    cluster.await(this::isReady);

    assertThat(cluster.podUids()).doesNotContainAnyElementsOf(old);
    assertThat(records.lost()).isEmpty();
    cluster.startOperator();
    cluster.advance(Duration.ofMinutes(5));
    assertThat(isReady()).isTrue();
    assertThat(records.lost()).isEmpty();
  }

  @Test
  void movedPodAdvertisesItsNewKubernetesNode() {
    String before = pod().pod().node();
    cluster.env().kubernetes().cordon(before, true);
    cluster.deletePod(POD);

    cluster.await(this::isReady);

    assertThat(pod().pod().node()).isNotEqualTo(before);
    assertThat(cluster.env().aerospike().info(pod().key(), "service-clear-alt").orElseThrow())
        .startsWith(pod().pod().node() + ".example:3");
  }

  @Test
  void podOnUnknownKubernetesNodeWaitsForTheOperator() {
    cluster.env().kubernetes().setNodes(List.of("added"));
    cluster.deletePod(POD);

    assertWaitsForOperator();
  }

  @Test
  void podWithReplacedPvcWaitsForTheOperator() {
    cluster.env().user().delete(Kinds.PVC, "data-" + POD);
    cluster.deletePod(POD);

    assertWaitsForOperator();
  }

  @Test
  void runningOperatorMakesIsolatedPodUnreadyUntilItRejoins() {
    cluster.startOperator();
    cluster.isolatePod(POD, Duration.ofMinutes(5));

    cluster.await(() -> !pod().pod().ready());

    assertThat(cluster.env().user().pods()).filteredOn(pod -> pod.pod().ready()).hasSize(2);
    cluster.await(this::isReady);
  }

  @Test
  void copiedPodsStartWithNothingThatWasMeantForTheOriginal() {
    replaceWithCopies();

    assertWaitsForOperator();

    assertThat(cluster.env().aerospike().info(pod().key(), "service-clear-alt").orElseThrow())
        .startsWith(pod().pod().node() + ".example:3");
    assertThat(store().get(CONFIG_MAP).orElseThrow().body().map("data").entries())
        .doesNotContainKey(StartupFiles.REFILL_DUE);
    assertThat(
            store()
                .get(CONFIG_MAP)
                .orElseThrow()
                .body()
                .text("data", StartupFiles.MEMBERS)
                .orElseThrow())
        .doesNotContain("original");
  }

  @Test
  void pausedCopyNamesTheKubernetesNamespaceOfItsConfiguration() {
    replaceWithCopies();
    setPaused(true);
    cluster.startOperator();

    cluster.advance(Duration.ofMinutes(3));

    assertThat(pod().pod().running()).isFalse();
    assertThat(cluster.status().toString())
        .contains("ConfigMap demo-0-config was written for the Kubernetes namespace original");
    setPaused(false);
    cluster.await(this::isReady);
    assertThat(records.lost()).isEmpty();
  }

  /** Leaves the objects as a restore from the Kubernetes namespace "original" would. */
  private void replaceWithCopies() {
    overlay(
        CONFIG_MAP,
        JsonObject.of(
            "data",
            JsonObject.ofTexts(
                Map.of(
                    StartupFiles.KUBERNETES_NAMESPACE, "original",
                    StartupFiles.MEMBERS, "demo-0-1.demo.original.svc/3002\n",
                    StartupFiles.REFILL_DUE, "true"))));
    cluster.env().user().wipeStatus();
    cluster.pods().forEach(pod -> cluster.deletePod(pod.name()));
    cluster.advance(Duration.ofMinutes(2));
    JsonObject instructions =
        JsonObject.ofTexts(
            Map.of(
                ObjectNames.ADVERTISED_ADDRESSES,
                "MY_ALTERNATE_ACCESS_ADDRESS=original.example MY_ALTERNATE_ACCESS_PORT=30001",
                ObjectNames.VOLUME_INIT_COMMAND,
                "prepare 1 data=deleteFiles"));
    overlay(pod().key(), JsonObject.of("metadata", JsonObject.of("annotations", instructions)));
  }

  private void setPaused(boolean paused) {
    overlay(
        ObjectKey.of(SimulationEnvironment.CLUSTER),
        JsonObject.of("spec", JsonObject.build().put("paused", paused).build()));
  }

  private void overlay(ObjectKey key, JsonObject fields) {
    store().edit(StoreWriter.USER, key, WriteCondition.ANY, stored -> stored.overlaidBy(fields));
  }

  private ObjectStore store() {
    return cluster.env().kubernetes().store();
  }

  private void assertWaitsForOperator() {
    assertThat(cluster.env().engine().runUntil(this::isReady, TIMEOUT)).isFalse();
    assertThat(pod().pod().running()).isFalse();

    cluster.startOperator();

    cluster.await(this::isReady);
    assertThat(records.lost()).isEmpty();
  }

  private StoredObject pod() {
    ObjectKey key = ObjectKey.of(SimulationEnvironment.CLUSTER).sibling(Kinds.POD, POD);
    return cluster.env().kubernetes().store().get(key).orElseThrow();
  }

  private boolean isReady() {
    return cluster.pods().stream().filter(pod -> pod.ready()).count() == 3;
  }
}
