package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Which labels and annotations the operator removes from a PVC. */
class PvcMetadataTest {
  private static final ObjectRef PVC = ObjectNames.pvc("data", "demo-0-0");
  private static final String BACKUP = "{labels: {backup: daily}, annotations: {iops: high}}";

  @Test
  void removesOnlyTheKeysOfTheTemplateThatTheSpecLacks() {
    TestCluster cluster = created(BACKUP).withUnappliedSpec(spec("{}"));
    annotate(cluster, "foreign", "1");

    assertThat(removed(cluster)).containsExactly("backup", "iops");
  }

  @Test
  void keepsAKeyOfTheTemplateToWhichAnotherToolGaveItsOwnValue() {
    TestCluster cluster = created(BACKUP).withUnappliedSpec(spec("{}"));
    annotate(cluster, "iops", "low");

    assertThat(removed(cluster)).containsExactly("backup");
  }

  @Test
  void recordsTheKeysOnceAndThenIgnoresTheTemplate() {
    TestCluster cluster = created(BACKUP).withUnappliedSpec(spec("{annotations: {team: shop}}"));
    annotate(cluster, "team", "shop");
    record(cluster);
    assertThat(steps(cluster)).isEmpty();

    assertThat(removed(cluster.withUnappliedSpec(spec("{}")))).containsExactly("team");
    record(cluster);
    assertThat(steps(cluster)).isEmpty();
  }

  @Test
  void keepsTheRecordsOfTheOperatorAndOfKubernetesThatTheSpecOnceNamed() {
    TestCluster cluster =
        created(
            """
            {labels: {app.kubernetes.io/instance: x, acko.io/cluster-uid: x, members: x},
             annotations: {acko.io/volume-state: x, acko.io/stale: x, acko.io/defaults-version: x,
               argocd.argoproj.io/sync-options: x, volume.beta.kubernetes.io/storage-class: x}}
            """);
    record(cluster);

    assertThat(removed(cluster.withUnappliedSpec(spec("{}")))).containsExactly("members");
  }

  @Test
  void specCannotOverwriteTheRecordsOfTheOperator() {
    TestCluster cluster = created("{annotations: {acko.io/stale: x, acko.io/custom-metadata: x}}");
    record(cluster);
    annotate(cluster, ObjectNames.STALE, "false");

    assertThat(steps(cluster)).isEmpty();
  }

  @Test
  void pvcOfARemovedRackKeepsItsKeys() {
    JsonObject otherRack = Doc.of("{rackConfig: {racks: [{id: 7}]}}");
    ClusterSpec moved = ClusterSpec.read(spec(BACKUP).document().overlaidBy(otherRack));

    assertThat(patch(created(BACKUP).withUnappliedSpec(moved))).isEmpty();
  }

  private static TestCluster created(String metadata) {
    return TestCluster.stable(spec(metadata)).withPvcs();
  }

  private static ClusterSpec spec(String metadata) {
    String storage =
        """
        {volumes: [{name: data, aerospike: {path: /data},
          source: {persistentVolume: {size: 1Gi, metadata: %s}}}]}
        """;
    return ClusterSpec.read(
        TestCluster.spec(3).document().with("storage", Doc.of(storage.formatted(metadata))));
  }

  /** Writes the index of the planned patch, and leaves the keys that the patch removes. */
  private static void record(TestCluster cluster) {
    JsonObject annotations = patch(cluster).orElseThrow().map("annotations");
    String key = ObjectNames.CUSTOM_METADATA;
    annotate(cluster, key, annotations.text(key).orElseThrow());
  }

  private static void annotate(TestCluster cluster, String name, String value) {
    ObservedObject pvc = cluster.observed().object(PVC).orElseThrow();
    cluster.withObject(PvcFixtures.annotated(pvc, name, value));
  }

  private static List<String> removed(TestCluster cluster) {
    JsonObject patch = patch(cluster).orElseThrow();
    return List.of("labels", "annotations").stream()
        .flatMap(section -> patch.map(section).entries().entrySet().stream())
        .filter(entry -> entry.getValue() instanceof JsonNull)
        .map(entry -> entry.getKey())
        .toList();
  }

  private static Optional<JsonObject> patch(TestCluster cluster) {
    return steps(cluster).stream()
        .filter(WriteStep.MergeMetadata.class::isInstance)
        .map(step -> ((WriteStep.MergeMetadata) step).metadata())
        .findFirst();
  }

  private static List<WriteStep> steps(TestCluster cluster) {
    return new PvcPolicy().evaluate(cluster.context()) instanceof PolicyResult.Apply apply
        ? apply.steps().stream().filter(step -> step.target().equals(PVC)).toList()
        : List.of();
  }
}
