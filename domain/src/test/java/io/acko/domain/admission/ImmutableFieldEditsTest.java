package io.acko.domain.admission;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.StatefulSetManifest;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.PodProfile;
import io.acko.domain.status.ClusterStatus;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The status of these clusters has no earlier spec, unless a test adds one. */
class ImmutableFieldEditsTest {
  private static final Failure REFUSED =
      new Failure.Rejected(
          FailureReason.OBJECT_INVALID,
          "an immutable field cannot be changed: spec.podManagementPolicy");
  private static final ObjectRef SET = new ObjectNames(Clusters.KEY).statefulSet(0);
  private static final ClusterSpec ORIGINAL =
      withVolumes(volume("a", "size: 1Gi"), volume("b", "size: 1Gi"));
  private static final ClusterSpec ORDERED =
      ClusterSpec.read(
          ORIGINAL.document().overlaidBy(Doc.of("{podSpec: {podManagementPolicy: OrderedReady}}")));

  private final TestCluster cluster = TestCluster.stable(ORIGINAL).withPvcs();

  @Test
  void refusedEditOpensTheBreakerAtOnce() {
    ReconcilePlanner planner = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
    ReconcileDecision decision =
        planner.plan(cluster.withUnappliedSpec(ORDERED).observed(), Clusters.NOON);
    List<StepOutcome> outcomes =
        decision.plan().steps().stream()
            .<StepOutcome>map(
                step ->
                    step.target().equals(SET)
                        ? new StepOutcome.Failed(REFUSED)
                        : new StepOutcome.Unchanged())
            .toList();

    ClusterStatus status =
        planner.complete(decision, outcomes, Clusters.NOON).status().orElseThrow();

    assertThat(status.breaker().opening().map(BreakerOpenState::reason))
        .contains(FailureReason.REJECTED_BY_API_SERVER);
    assertThat(status.breaker().message())
        .contains("spec.podSpec.podManagementPolicy", "to 'OrderedReady'", "go back to 'Parallel'");
    assertThat(status.problems().getFirst().advice().action())
        .isEqualTo("set spec.podSpec.podManagementPolicy back to 'Parallel'");
    assertThat(status.acceptedSpec()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          b | storageClass: fast                | volumes[1].source.persistentVolume.storageClass cannot be changed to 'fast'
          b | volumeMode: Block                 | go back to 'Filesystem'
          b | accessModes: [ReadWriteOncePod]   | go back to 'ReadWriteOnce'
          b | selector: {matchLabels: {a: b}}   | remove that value
          c | volumeMode: Filesystem            | go back to 'a, b'
          """)
  void namesTheEditOfAPvcTemplate(String name, String field, String expected) {
    cluster.withUnappliedSpec(
        withVolumes(volume("a", "size: 1Gi"), volume(name, "size: 1Gi, " + field)));

    assertThat(explained().message()).contains(expected);
  }

  @Test
  void answerAloneStaysTransient() {
    cluster.withUnappliedSpec(withVolumes(volume("b", "size: 2Gi"), volume("a", "size: 1Gi")));

    assertThat(explained()).isEqualTo(REFUSED);
  }

  @Test
  void differenceThatAWebhookMadeStaysTransient() {
    mutateStatefulSet();

    assertThat(explained()).isEqualTo(REFUSED);
  }

  @Test
  void differenceThatAWebhookMadeStaysTransientDuringAnotherEdit() {
    mutateStatefulSet();
    cluster.status(cluster.observed().status().withAppliedSpec(ORIGINAL.document()));
    cluster.withUnappliedSpec(TestCluster.changed(ORIGINAL));

    assertThat(explained()).isEqualTo(REFUSED);
  }

  @Test
  void editThatOnlyReachedTheStatusCanBeReverted() {
    cluster.status(cluster.observed().status().withAppliedSpec(ORDERED.document()));
    assertThat(cluster.context().validation().errors(true)).isEmpty();

    cluster.withoutObject(SET);
    assertThat(cluster.context().validation().errors(true)).hasSize(1);
  }

  @Test
  void reorderedVolumesKeepTheOrderOfThePvcTemplates() {
    cluster.withUnappliedSpec(withVolumes(volume("b", "size: 1Gi"), volume("a", "size: 1Gi")));
    ObservedCluster observed = cluster.observed();
    Rack rack = observed.spec().racks().getFirst();

    assertThat(
            StatefulSetManifest.claimTemplates(
                    observed.resource(), rack, observed.object(SET), PodProfile.of(observed, rack))
                .maps())
        .map(template -> template.text("metadata", "name").orElseThrow())
        .containsExactly("a", "b");
  }

  private void mutateStatefulSet() {
    ObservedObject set = cluster.observed().object(SET).orElseThrow();
    JsonObject spec =
        set.body().map("spec").overlaidBy(Doc.of("{podManagementPolicy: OrderedReady}"));
    cluster.withObject(
        new ObservedObject(
            SET, set.uid(), set.version(), set.owner(), false, set.body().with("spec", spec)));
  }

  private Failure explained() {
    return ImmutableFieldEdits.explain(cluster.reconcile(), SET, REFUSED);
  }

  private static String volume(String name, String fields) {
    return "{name: %s, source: {persistentVolume: {%s}}, aerospike: {path: /mnt/%s}}"
        .formatted(name, fields, name);
  }

  private static ClusterSpec withVolumes(String... volumes) {
    JsonObject storage = Doc.of("{volumes: [" + String.join(", ", volumes) + "]}");
    return ClusterSpec.read(Clusters.spec(2).document().with("storage", storage));
  }
}
