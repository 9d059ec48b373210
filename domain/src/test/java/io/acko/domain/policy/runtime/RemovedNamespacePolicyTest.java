package io.acko.domain.policy.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.failure.Advice;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.Reason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The spec replaces the namespace {@code test}, which the servers still have. */
class RemovedNamespacePolicyTest {
  @ParameterizedTest
  @CsvSource({
    "true, true, 57, true",
    "true, true, 50, false",
    "true, false, 57, false",
    "false, true, 57, false"
  })
  void truncatesOnlyWithConsentOnceTheRolloutLacksRoom(
      boolean consents, boolean hasBegun, int usedPercent, boolean truncates) {
    TestCluster cluster = removing(hasBegun, usedPercent);
    if (consents) {
      cluster.allowDataLoss("test");
    }

    assertThat(commands(cluster))
        .isEqualTo(truncates ? List.of("truncate-namespace:namespace=test") : List.of());
  }

  @Test
  void keepsACacheThatTheSpecHas() {
    TestCluster cluster = removing(/* hasBegun= */ true, 57);
    cluster.withSpec(with("{lifecycle: {cacheNamespaces: [test]}}"));

    assertThat(commands(cluster)).isEmpty();
  }

  @Test
  void fullNamespaceAsksForTheConsentAndNotForRoom() {
    TestCluster cluster = removing(/* hasBegun= */ true, 72);

    cluster.reporting("namespace/test/stop_writes", "true").reconcile();

    Advice advice = cluster.status().problem(Reason.DATA_USED_PCT).orElseThrow().advice();
    assertThat(advice.action()).startsWith("the spec removes this namespace");
    assertThat(advice.lastResorts().getFirst().text()).contains("allow-data-loss=test@");
  }

  private static TestCluster removing(boolean hasBegun, int usedPercent) {
    TestCluster cluster =
        TestCluster.stable(3).reporting("namespace/test/data_used_pct", "" + usedPercent);
    cluster.withSpec(
        with(
            "{aerospikeConfig: {namespaces: [{name: other, storage-engine: {type: memory, data-size: 1G}}]}}"));
    if (hasBegun) {
      cluster.pod("demo-0-2").responses().set("namespaces", "other").namespace("other", 1);
    }
    return cluster;
  }

  private static ClusterSpec with(String fields) {
    return ClusterSpec.read(TestCluster.spec(3).document().overlaidBy(Doc.of(fields)));
  }

  private static List<String> commands(TestCluster cluster) {
    return cluster.reconcile().plan().steps().stream()
        .filter(WriteStep.SendInfoCommands.class::isInstance)
        .flatMap(step -> ((WriteStep.SendInfoCommands) step).commands().stream())
        .map(command -> command.command().text())
        .filter(text -> text.startsWith("truncate"))
        .toList();
  }
}
