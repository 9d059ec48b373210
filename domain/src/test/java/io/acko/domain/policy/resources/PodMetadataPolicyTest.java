package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import org.junit.jupiter.api.Test;

class PodMetadataPolicyTest {
  @Test
  void writesNothingWithoutCustomMetadata() {
    assertThat(evaluate("{}")).isEqualTo(new PolicyResult.InSync());
  }

  @Test
  void copiesNoKeyThatDescribesThePodItself() {
    PolicyResult result =
        evaluate(
            "{labels: {team: a, controller-revision-hash: x}, annotations: {acko.io/refill: x}}");

    JsonObject patch =
        ((WriteStep.MergeMetadata) ((PolicyResult.Apply) result).steps().getFirst()).metadata();
    assertThat(patch.map("labels")).isEqualTo(JsonObject.of("team", "a"));
    assertThat(patch.map("annotations").entries()).containsOnlyKeys(ObjectNames.CUSTOM_METADATA);
  }

  private static PolicyResult evaluate(String metadata) {
    JsonObject spec =
        TestCluster.spec(1)
            .document()
            .overlaidBy(Doc.of("{podSpec: {metadata: " + metadata + "}}"));
    ObservedCluster observed = TestCluster.stable(1).withSpec(ClusterSpec.read(spec)).observed();
    return new PodMetadataPolicy().evaluate(new ReconcileContext(observed, Clusters.NOON));
  }
}
