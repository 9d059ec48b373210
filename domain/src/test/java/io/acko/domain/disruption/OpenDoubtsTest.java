package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.LaterDisruption;
import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.EffectClassifier;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.NextStart;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.RestartReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A planned change waits for the doubt of the pod that it stops. */
class OpenDoubtsTest {
  private static final String TARGET = "demo-0-2";
  private static final DisruptionRequest RESTART =
      DisruptionRequest.restart(List.of(TARGET), RestartReason.MANUAL_RESTART);
  private static final DisruptionRequest REMOVAL = DisruptionRequest.scaleDown("demo-0", 3, TARGET);

  private final TestCluster cluster =
      TestCluster.stable(
          ClusterSpec.read(
              Clusters.persistent(3)
                  .document()
                  .overlaidBy(Doc.of("{lifecycle: {onPlannedRestart: Refill}}"))));

  private SafetyContext context(String pod, NextStart next) {
    AgentState agent =
        new AgentState(
            pod,
            AgentState.Server.STARTED,
            Optional.empty(),
            new TreeMap<>(),
            new TreeMap<>(Map.of("test", next)),
            new TreeMap<>());
    return SafetyContext.of(
        cluster.observed().withAgents(Map.of(pod, agent)), cluster.operatorState(), cluster.now());
  }

  private List<SafetyCheck> blockers(DisruptionRequest request, String pod, NextStart next) {
    return DisruptionCheckResult.of(context(pod, next), request, ReconcileDelays.DEFAULT)
            instanceof DisruptionCheckResult.Denied denied
        ? denied.blockers().stream().map(FailedSafetyCheck::check).toList()
        : List.of();
  }

  @Test
  void recentDoubtDelaysOnlyTheStopOfItsOwnPod() {
    assertThat(blockers(RESTART, TARGET, NextStart.IN_DOUBT)).contains(SafetyCheck.NO_RECENT_DOUBT);
    assertThat(blockers(REMOVAL, TARGET, NextStart.IN_DOUBT)).contains(SafetyCheck.NO_RECENT_DOUBT);
    assertThat(blockers(RESTART, "demo-0-1", NextStart.IN_DOUBT))
        .doesNotContain(SafetyCheck.NO_RECENT_DOUBT);
    assertThat(blockers(RESTART, TARGET, NextStart.NO_WITNESS))
        .doesNotContain(SafetyCheck.NO_RECENT_DOUBT);
  }

  @Test
  void planPredictsTheWaitForALastingDoubtOnly() {
    assertThat(predicted(NextStart.IN_LASTING_DOUBT)).contains(SafetyCheck.DOUBTED_STORAGE_KEPT);
    assertThat(predicted(NextStart.IN_DOUBT)).isEmpty();
  }

  private List<SafetyCheck> predicted(NextStart next) {
    SafetyContext context = context(TARGET, next);
    return new LaterDisruption(
            context.with(EffectClassifier.classify(REMOVAL, context)), Optional.empty())
        .blockers().stream().map(FailedSafetyCheck::check).toList();
  }

  @Test
  void storageWithALastingDoubtIsDiscardedOnlyWithTheConsentToLoseWrites() {
    assertThat(blockers(RESTART, TARGET, NextStart.IN_LASTING_DOUBT))
        .doesNotContain(SafetyCheck.DOUBTED_STORAGE_KEPT);

    cluster.accept(Loss.DELETES, "test").reporting("namespace/test/stop_writes", "true");
    assertThat(blockers(REMOVAL, TARGET, NextStart.IN_LASTING_DOUBT))
        .contains(SafetyCheck.DOUBTED_STORAGE_KEPT);

    cluster.accept(Loss.UNREPLICATED_WRITES, "test");
    assertThat(blockers(REMOVAL, TARGET, NextStart.IN_LASTING_DOUBT))
        .doesNotContain(SafetyCheck.DOUBTED_STORAGE_KEPT);
  }
}
