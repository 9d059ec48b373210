package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Scenarios with the network policy that a new cluster has by default. */
@SimulationTest
class DefaultNetworkPolicyTest {
  private static final String KIND = ObjectKind.NETWORK_POLICY.kind();
  private static final Duration TWO_POLLS = Duration.ofMinutes(2);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);
  private final ObjectStore store = cluster.env().kubernetes().store();

  @Test
  void admitsTheNamespaceOnlyWhileNoOtherPolicySelectsThePods() {
    JsonObject metadata = JsonObject.of("metadata", JsonObject.of("name", "deny-all"));
    store.create(
        StoreWriter.USER,
        key("deny-all"),
        metadata.with("spec", JsonObject.of("podSelector", JsonObject.EMPTY)));
    cluster.start().advance(TWO_POLLS);

    assertThat(admitsTheNamespace()).isFalse();
    assertThat(admittedClients()).contains("NetworkPolicy deny-all", "allowedClients");

    store.delete(StoreWriter.USER, key("deny-all"), WriteCondition.ANY);
    cluster.advance(TWO_POLLS);

    assertThat(admitsTheNamespace()).isTrue();
    assertThat(admittedClients()).contains("Kubernetes namespace default", "allowedClients");
    long writes = cluster.apiWrites();
    assertThat(cluster.advance(TWO_POLLS).apiWrites()).isEqualTo(writes);
  }

  @Test
  void aRefusedPolicyNamesTheSettingThatTurnsItOff() {
    cluster.failApiWrites(403, KIND).create().advance(Duration.ofMinutes(10));

    assertThat(cluster.pods()).isEmpty();
    assertThat(Problem.describe(cluster.status().problems()))
        .contains("set spec.networkPolicyConfig.enabled to false");

    cluster.set("spec.networkPolicyConfig.enabled", false);
    cluster.await(() -> cluster.isTrue(ConditionType.READY));
    assertThat(admittedClients()).contains("not restricted");
  }

  private String admittedClients() {
    return cluster.status().admittedClients().orElseThrow();
  }

  private boolean admitsTheNamespace() {
    return store
        .get(key("demo-netpol"))
        .orElseThrow()
        .body()
        .objects("spec", "ingress")
        .flatMap(rule -> rule.objects("from"))
        .anyMatch(JsonObject.of("podSelector", JsonObject.EMPTY)::equals);
  }

  private static ObjectKey key(String name) {
    return new ObjectKey(KIND, SimulationEnvironment.CLUSTER.namespace(), name);
  }
}
