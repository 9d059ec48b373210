package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectRef;
import org.junit.jupiter.api.Test;

class PodDependenciesPolicyTest {
  private final TestCluster cluster = TestCluster.stable(3);
  private final ObjectRef configMap = cluster.observed().resource().names().configMap(0);

  @Test
  void recreatesOnlyTheMissingObjectOfAStartingPod() {
    cluster.reconcile();
    cluster.withoutObject(configMap).pod("demo-0-1").server(ServerContainerState.ABSENT);

    assertThat(new PodDependenciesPolicy().evaluate(cluster.context()))
        .isInstanceOfSatisfying(
            PolicyResult.Apply.class,
            apply ->
                assertThat(apply.steps()).extracting(WriteStep::target).containsExactly(configMap));
  }

  @Test
  void doesNothingWhileNoPodIsStarting() {
    cluster.reconcile();
    cluster.withoutObject(configMap);

    assertThat(new PodDependenciesPolicy().evaluate(cluster.context()))
        .isInstanceOf(PolicyResult.InSync.class);
  }

  @Test
  void recreatesTheConfigMapOfARemovedRackWithItsOwnSettings() {
    String own = "{id: 2, aerospikeConfig: {service: {migrate-threads: 2}}}";
    ClusterSpec applied = withRacks("{id: 1}, " + own);
    TestCluster racks = TestCluster.stable(TestCluster.changed(applied));
    ObjectRef missing = racks.observed().names().configMap(2);
    racks.status(Statuses.applied(racks.status(), applied.document()));
    racks.withUnappliedSpec(TestCluster.changed(withRacks("{id: 1}")));
    racks.withoutObject(missing).pod("demo-2-0").server(ServerContainerState.ABSENT);

    assertThat(new PodDependenciesPolicy().evaluate(racks.context()))
        .isInstanceOf(PolicyResult.Apply.class);
  }

  private static ClusterSpec withRacks(String racks) {
    return ClusterSpec.read(
        TestCluster.spec(4)
            .document()
            .overlaidBy(Doc.of("{rackConfig: {racks: [" + racks + "]}}")));
  }
}
