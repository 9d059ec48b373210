package io.acko.domain.policy.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.resources.ConfigMapPolicy;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class CopiedPodPolicyTest {
  private static final String POD = "demo-0-1";

  private final TestCluster cluster = TestCluster.stable(3);

  @Test
  void clearsTheAddressesOfAPodThatWaitsInACopiedRack() {
    copyConfigMapFrom("original");
    cluster.pod(POD).server(ServerContainerState.ABSENT).withAddresses("MY_ACCESS_PORT=30000");

    ObservedPod pod = cluster.observed().pod(POD).orElseThrow();
    assertThat(new CopiedPodPolicy().evaluate(cluster.context()))
        .isEqualTo(
            PolicyResult.of(
                List.of(WriteStep.Annotate.of(pod, ObjectNames.ADVERTISED_ADDRESSES, ""))));
  }

  @Test
  void leavesARunningServerAlone() {
    copyConfigMapFrom("original");
    cluster.pod(POD).withAddresses("MY_ACCESS_PORT=30000");

    assertThat(new CopiedPodPolicy().evaluate(cluster.context()))
        .isInstanceOf(PolicyResult.InSync.class);
  }

  @Test
  void keepsTheInstructionsOfARackThatWasNotCopied() {
    copyConfigMapFrom(cluster.observed().resource().key().namespace());
    cluster.pod(POD).server(ServerContainerState.ABSENT).withAddresses("MY_ACCESS_PORT=30000");

    assertThat(new CopiedPodPolicy().evaluate(cluster.context()))
        .isInstanceOf(PolicyResult.InSync.class);
  }

  /** Velero restores the pods before their StatefulSet, and without an owner. */
  @Test
  void keepsTheConfigMapWhileACopiedPodMayNotBeAdoptedYet() {
    copyConfigMapFrom("original");
    cluster.without(POD);
    ObjectRef pod = new ObjectRef(ObjectKind.POD, POD);
    assertThat(UnwatchedResourceQuery.of(cluster.observed()).objects()).contains(pod);

    assertThat(rewritesConfigMap(pod, new ObjectLookup.Failed("timeout"))).isFalse();
    assertThat(rewritesConfigMap(pod, new ObjectLookup.Absent())).isTrue();
  }

  private boolean rewritesConfigMap(ObjectRef pod, ObjectLookup lookup) {
    UnwatchedResources none = UnwatchedResources.NOT_QUERIED;
    cluster.withUnwatched(
        new UnwatchedResources(
            new TreeMap<>(Map.of(pod, lookup)),
            none.schedulableNodes(),
            none.volumeNodes(),
            none.events(),
            none.nodeAddresses(),
            none.nodeHealth(),
            none.volumeHosts()));
    return new ConfigMapPolicy().evaluate(cluster.context()) instanceof PolicyResult.Apply;
  }

  private void copyConfigMapFrom(String namespace) {
    ObservedCluster observed = cluster.observed();
    ObservedObject own = observed.object(observed.names().configMap(0)).orElseThrow();
    JsonObject origin =
        JsonObject.of("data", JsonObject.of(StartupFiles.KUBERNETES_NAMESPACE, namespace));
    cluster.withObject(
        new ObservedObject(
            own.ref(),
            own.uid(),
            own.version(),
            own.owner(),
            false,
            own.body().overlaidBy(origin)));
  }
}
