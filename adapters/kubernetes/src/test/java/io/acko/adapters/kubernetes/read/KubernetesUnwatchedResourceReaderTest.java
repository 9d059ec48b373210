package io.acko.adapters.kubernetes.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.UnwatchedResourceReaderContract;
import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.SchedulingFacts;
import io.acko.domain.observation.SchedulingQuery;
import io.acko.domain.observation.UnwatchedResourceQuery;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

@WithControlPlane(exclusive = true)
class KubernetesUnwatchedResourceReaderTest extends UnwatchedResourceReaderContract {
  @AutoClose private final ApiContractEnvironment environment;

  KubernetesUnwatchedResourceReaderTest(ControlPlane controlPlane) {
    environment = new ApiContractEnvironment(controlPlane);
  }

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected UnwatchedResourceReader reader() {
    return new KubernetesUnwatchedResourceReader(
        environment.api(), new UncachedReader(environment.api(), new KubernetesFailureMapper()));
  }

  /** A cached outage could permit the replacement of a pod whose node is back. */
  @Test
  void neverCachesAnUnreachableNode() {
    UnwatchedResourceReader reader = reader();
    String node = environment.createReadyNode();
    environment.markUnreachable(node);
    assertThat(health(reader, node).get(node).map(KubernetesNodeHealth::isLost).known())
        .contains(true);

    environment.setReady(node, "True");

    assertThat(health(reader, node).get(node).map(KubernetesNodeHealth::isLost).known())
        .contains(false);
  }

  @Test
  void reportsMissingNodeAsDeleted() {
    assertThat(health(reader(), "missing").get("missing").known())
        .contains(KubernetesNodeHealth.deleted("missing"));
  }

  @Test
  void reportsMissingCrdAsUnknownKind() {
    ClusterResource cluster = environment.createCluster();
    var ref = cluster.names().serviceMonitor();

    assertThat(
            reader()
                .read(
                    cluster.key(),
                    new UnwatchedResourceQuery(
                        new TreeSet<>(List.of(ref)),
                        false,
                        new TreeSet<>(),
                        List.of(),
                        false,
                        new TreeSet<>()))
                .of(ref))
        .isEqualTo(new ObjectLookup.KindUnknown());
  }

  @Test
  void readsPodsOfANodeAndPriorityClassesAndQuotas() {
    String node = environment.createReadyNode();
    String other = environment.createReadyNode();
    for (String host : List.of(other, node)) {
      create(
          "{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {nodeName: %s, containers: [{name: a, image: a}]}}"
              .formatted(host, host));
    }
    create(
        "{apiVersion: v1, kind: ResourceQuota, metadata: {name: team}, spec: {hard: {pods: 9}}}");

    SchedulingQuery query =
        new SchedulingQuery(List.of(), List.of(node), List.of("system-node-critical", "typo"));

    // The pods come from the API server's cache.
    SchedulingFacts facts =
        await()
            .until(
                () -> scheduling(query),
                read -> read.pod(environment.namespace(), node).isPresent());

    assertThat(facts.pods().get(node)).hasSize(1);
    assertThat(facts.missingPriorityClasses()).containsExactly("typo");
    assertThat(facts.quotas())
        .singleElement()
        .matches(one -> one.map("metadata").has("name", "team"));
  }

  private void create(String yaml) {
    environment.client().resource("---\n" + yaml).inNamespace(environment.namespace()).create();
  }
}
