package io.acko.domain.policy.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.Reason;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The nodes use 10% of their storage. */
class CapacityGuardPolicyTest {
  private static final String SPEC =
      "{aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, nsup-period: 5, storage-engine: {type: memory, data-size: 1G, %s}}]}}";

  @ParameterizedTest
  @CsvSource({
    "evict-used-pct: 6, SPEC_WOULD_LOSE_DATA",
    "stop-writes-used-pct: 6, INSUFFICIENT_CAPACITY"
  })
  void limitBelowTheUsageWaitsUntilTheUserConsents(String limit, Reason reason) {
    TestCluster cluster = edited(limit);

    assertThat(waitOf(cluster)).contains(reason);
    assertThat(waitOf(cluster.allowDataLoss("test"))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"evict-used-pct: 6, true", "stop-writes-used-pct: 6, false"})
  void onlyAnEvictionIsCalledDataLoss(String limit, boolean losesData) {
    PolicyResult.Wait wait =
        (PolicyResult.Wait) new CapacityGuardPolicy().evaluate(edited(limit).context());

    assertThat(wait.reason().message().contains("data loss")).isEqualTo(losesData);
  }

  @Test
  void limitAboveTheUsageIsApplied() {
    assertThat(waitOf(edited("evict-used-pct: 12"))).isEmpty();
  }

  @Test
  void newThresholdWaitsWhileTheUsageIsUnknown() {
    TestCluster cluster = edited("evict-used-pct: 60");
    cluster.podNames().forEach(pod -> cluster.pod(pod).unreachable());

    assertThat(waitOf(cluster)).contains(Reason.SPEC_WOULD_LOSE_DATA);
  }

  private static TestCluster edited(String limit) {
    TestCluster cluster = TestCluster.stable(3);
    cluster.reconcile();
    return cluster.withSpec(
        ClusterSpec.read(cluster.spec().document().overlaidBy(Doc.of(SPEC.formatted(limit)))));
  }

  private static Optional<Reason> waitOf(TestCluster cluster) {
    return new CapacityGuardPolicy().evaluate(cluster.context()) instanceof PolicyResult.Wait wait
        ? Optional.of(wait.reason().reason())
        : Optional.empty();
  }
}
