package io.acko.domain.concern.deletion;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.breaker.BreakerPolicy;
import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.decision.Amendment;
import io.acko.domain.decision.Step;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.reconciliation.Reconciliation;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeletionProtectionPolicyTest {

  @ParameterizedTest
  @Tag("B150")
  @ValueSource(
      strings = {
        "{}",
        "{paused: true}",
        "{storage: {volumes: [{name: d, cascadeDelete: true, source: {persistentVolume: {size: 1Gi}}, aerospike: {path: /opt/aerospike/data}}]}}"
      })
  void addsTheFinalizerOnceToAProtectedCluster(String fields) {
    ClusterResource resource =
        Clusters.resource(
            ClusterSpec.read(
                Clusters.specDocument(3)
                    .overlaidBy(Doc.of(fields))
                    .with("lifecycle", Doc.of("{deletionProtection: true}"))));
    ObservedCluster cluster =
        Clusters.bare(resource.bearing(new TreeSet<>(), resource.annotations()));

    List<Step> steps =
        new Reconciliation("test", BreakerPolicy.DEFAULT)
            .decide(cluster, Clusters.NOON)
            .plan()
            .steps();

    assertThat(steps)
        .filteredOn(Step.Amend.class::isInstance)
        .extracting(step -> ((Step.Amend) step).amendment())
        .containsExactly(new Amendment.AddFinalizer(ObjectNames.FINALIZER));
  }
}
