package io.acko.domain.policy.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.MetadataPatch;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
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
        Clusters.bare(resource.withMetadata(new TreeSet<>(), resource.annotations()));

    List<WriteStep> steps =
        new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT)
            .plan(cluster, Clusters.NOON)
            .plan()
            .steps();

    assertThat(steps)
        .filteredOn(WriteStep.PatchMetadata.class::isInstance)
        .extracting(step -> ((WriteStep.PatchMetadata) step).patch())
        .containsExactly(new MetadataPatch.AddFinalizer(ObjectNames.FINALIZER));
  }
}
