package io.acko.domain.policy.startup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Only a rejection that follows from the spec opens the breaker, and no failure is repeated. */
class ServerRejectionPolicyTest {
  private static final String WARNING =
      "WARNING (config): (cfg.c:1649) line 3 :: 'x' is deprecated";
  private static final String CRITICAL =
      "CRITICAL (config): (cfg.c:1658) line 5 :: unknown config parameter name 'y'";
  private static final PodProblem REJECTED =
      PodProblem.terminated(
          ObjectNames.SERVER_CONTAINER,
          "Error",
          134,
          String.join("\n", PodProblem.NEVER_STARTED, WARNING, CRITICAL));

  private final TestCluster cluster = TestCluster.fresh(TestCluster.spec(3));
  private final String first = cluster.podNames().getFirst();
  private final List<ClusterEvent> warnings = new ArrayList<>();
  private final List<WriteStep> deletions = new ArrayList<>();

  @Test
  void opensAtOnceWithOneEventEvenAfterTrials() {
    rejectAll();
    reconcile(1);

    assertThat(condition(ConditionType.STALLED).orElseThrow().message())
        .contains(first, WARNING, CRITICAL);
    cluster.later(Duration.ofHours(2));
    reconcile(2);
    cluster.annotate(ForceRetryAnnotation.ANNOTATION, "true");
    reconcile(2);

    assertThat(condition(ConditionType.STALLED).map(Condition::reason)).hasValue("PermanentError");
    assertThat(warnings)
        .singleElement()
        .satisfies(
            event -> {
              assertThat(event.reason()).isEqualTo("PermanentError");
              assertThat(event.message()).contains(WARNING, CRITICAL);
            });
  }

  @Test
  void correctionReplacesThePodsThatStillCrash() {
    rejectAll();
    reconcile(1);

    cluster.withSpec(TestCluster.changed(cluster.spec()));
    reconcile(8);

    assertThat(condition(ConditionType.STALLED)).isEmpty();
    assertThat(deletions).isNotEmpty();
    assertThat(warnings).extracting(ClusterEvent::reason).containsExactly("PermanentError");
  }

  @Test
  void editThatDoesNotHelpIsReportedAgain() {
    rejectAll();
    reconcile(1);

    cluster.withSpec(TestCluster.spec(4));
    reconcile(2);

    assertThat(warnings)
        .extracting(ClusterEvent::reason)
        .containsExactly("PermanentError", "PermanentError");
  }

  @Test
  void closesWhenThePodRecovers() {
    rejectAll();
    reconcile(1);

    cluster.podNames().forEach(name -> cluster.addPod(name, 0, TestCluster.KEY));
    reconcile(1);

    assertThat(condition(ConditionType.STALLED)).isEmpty();
  }

  @Test
  void revisionThatOtherPodsRunIsNotPermanent() {
    reject(first);
    reconcile(3);

    assertThat(condition(ConditionType.STALLED)).isEmpty();
    assertThat(condition(ConditionType.DEGRADED).map(Condition::reason))
        .hasValue("ContainerCrashed");
  }

  @Test
  void transientFailureIsNamedOnceAndNotCounted() {
    cluster
        .pod(first)
        .failing(PodProblem.terminated(ObjectNames.SERVER_CONTAINER, "OOMKilled", 137, ""));
    for (int crash = 0; crash < 12; crash++) {
      cluster.pod(first).restartContainer().server(ServerContainerState.ENDED);
      reconcile(1);
      cluster.pod(first).server(ServerContainerState.RUNNING);
      reconcile(1);
    }

    assertThat(cluster.status().breaker().isClean()).isTrue();
    assertThat(warnings)
        .singleElement()
        .satisfies(
            event ->
                assertThat(event.message())
                    .startsWith("OOMKilled")
                    .contains(first, ObjectNames.SERVER_CONTAINER));
  }

  private void rejectAll() {
    cluster.podNames().forEach(this::reject);
  }

  private void reject(String pod) {
    cluster.pod(pod).failing(REJECTED).server(ServerContainerState.ENDED).unreachable();
  }

  private void reconcile(int times) {
    for (int i = 0; i < times; i++) {
      cluster.reconcile().plan().steps().stream()
          .filter(WriteStep.Delete.class::isInstance)
          .forEach(deletions::add);
      cluster.lastResult().events().stream()
          .filter(event -> event.severity() == ClusterEvent.Severity.WARNING)
          .forEach(warnings::add);
      cluster.later(Duration.ofSeconds(5));
    }
  }

  private Optional<Condition> condition(ConditionType type) {
    return cluster.status().trueCondition(type);
  }
}
