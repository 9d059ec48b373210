package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Nodes;
import io.acko.domain.TestCluster;
import io.acko.domain.TestPod;
import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.CircuitBreakerEvent;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.NodeInfoQuery;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.PdbClosing;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.PodStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StatusCalculatorTest {
  private final StatusCalculator calculator = new StatusCalculator("test");

  @ParameterizedTest
  @CsvSource({
    "cluster_size=3, cluster_size=2",
    "cluster_size=3, cluster_size=many",
    "cluster_key=5EED, cluster_key=5EEE",
    "cluster_key=5EED, other=5EED",
    "cluster_integrity=true, cluster_integrity=false",
    "cluster_integrity=true, cluster_integrity=",
    "cluster_is_member=true, cluster_is_member=false",
    "cluster_is_member=true, other=true",
    "migrate_allowed=true, migrate_allowed=false",
    "migrate_allowed=true, other=true",
    "migrate_partitions_remaining=0, other=0"
  })
  void isNotCompletedUnlessEveryNodeReportsAStableCluster(String original, String replacement) {
    assertThat(phase(stable())).isEqualTo(ClusterPhase.COMPLETED);
    assertThat(phase(withStatistics(original, replacement))).isEqualTo(ClusterPhase.IN_PROGRESS);
  }

  @Test
  void namesTheNodeWithAnInvalidResponse() {
    assertThat(compose(withStatistics("cluster_size=3", "cluster_size=many")).conditionList())
        .extracting(Condition::message)
        .anyMatch(
            message -> message.contains("demo-0-1: statistics cluster_size is not a number: many"));
  }

  @Test
  void terminatingPodIsNotCountedAsReady() {
    ObservedCluster stable = stable();
    List<ObservedPod> pods = new ArrayList<>(stable.pods());
    ObservedPod last = pods.removeLast();
    pods.add(TestPod.from(last).terminating(true).build());
    ClusterStatus status =
        compose(
            ObservedCluster.of(
                    stable.resource(), stable.objects(), pods, stable.kubernetes().seenUpTo())
                .withNodes(stable.aerospike().nodes()));
    assertThat(status.size()).isEqualTo(2);
    assertThat(status.phase()).contains(ClusterPhase.IN_PROGRESS);
  }

  @Test
  void debouncesOnlyMinorStatusChanges() {
    ClusterStatus before = compose(stable());
    StatusInput soon = result(stable(), Duration.ofSeconds(2));
    ClusterStatus otherSize = compose(Clusters.withPods(stable(), 3, 3));
    assertThat(StatusCalculator.debounce(before, otherSize, soon)).isEqualTo(remainingDelay(2));
    assertThat(
            StatusCalculator.debounce(before, otherSize, result(stable(), Duration.ofMinutes(2))))
        .isZero();
    assertThat(StatusCalculator.debounce(before, compose(Clusters.withPods(stable(), 3, 2)), soon))
        .isZero();
  }

  @Test
  void delaysTheEndOfAMigrationOnlyUntilTheClusterIsComplete() {
    ObservedCluster forming =
        Clusters.withPods(stable(), 3, 2).withNodes(stable().aerospike().nodes());
    ObservedCluster withMigration =
        forming.withNodes(
            withStatistics("migrate_partitions_remaining=0", "migrate_partitions_remaining=9")
                .aerospike()
                .nodes());
    ClusterStatus migrating = compose(withMigration);
    ClusterStatus migrated = compose(forming);
    StatusInput soon = result(forming, Duration.ofSeconds(2));

    assertThat(migrated.trueCondition(ConditionType.MIGRATION_COMPLETE)).isPresent();
    assertThat(StatusCalculator.debounce(migrating, migrated, soon)).isPositive();
    assertThat(StatusCalculator.debounce(migrated, migrating, soon)).isZero();
    assertThat(StatusCalculator.debounce(applied(migrating), applied(migrated), soon)).isZero();
  }

  private ClusterStatus applied(ClusterStatus status) {
    return status.toBuilder().appliedSpec(compose(stable()).appliedSpec()).build();
  }

  @Test
  void reportsAccessEndpointsOnlyForRespondingNodes() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-1").responses().set("service-clear-std", "10.0.0.7:4000,192.0.2.7:31000");
    cluster.pod("demo-0-2").unreachable();

    Map<String, PodStatus> pods = compose(cluster.observed()).pods();

    assertThat(pods.get("demo-0-0").accessEndpoints()).containsExactly("10.0.0.1:3000");
    assertThat(pods.get("demo-0-1").accessEndpoints())
        .containsExactly("10.0.0.7:4000", "192.0.2.7:31000");
    assertThat(pods.get("demo-0-2").accessEndpoints()).isEmpty();
  }

  @Test
  void eachBreakerOpeningHasItsOwnDedupKey() {
    assertThat(once(1)).isNotEqualTo(once(2)).isEqualTo(once(1));
  }

  private static String once(int openings) {
    CircuitBreakerEvent event =
        new CircuitBreakerEvent.Opened(
            BreakerOpenCause.PERMANENT_ERROR,
            FailureReason.INVALID_SPEC,
            "bad",
            Clusters.NOON,
            openings);
    return EventFactory.of(event, Clusters.resource(Clusters.spec(3)), "input", Optional.empty())
        .dedupKey();
  }

  private static Duration remainingDelay(int seconds) {
    return StatusCalculator.DEBOUNCE_DELAY.minusSeconds(seconds);
  }

  private static ObservedCluster stable() {
    ObservedCluster bare = Clusters.bare(Clusters.resource(Clusters.spec(3)));
    ReconcilePlanner reconciliation = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
    return Clusters.withPods(
        Clusters.after(bare, reconciliation.plan(bare, Clusters.NOON).plan().steps()), 3, 3);
  }

  private static ObservedCluster withStatistics(String original, String replacement) {
    Map<String, String> answers = Nodes.answers("A1", 3, "5EED", 0);
    answers.computeIfPresent("statistics", (_, text) -> text.replace(original, replacement));
    ObservedCluster stable = stable();
    TreeMap<String, Reading<AerospikeNodeInfo>> nodes = new TreeMap<>(stable.aerospike().nodes());
    nodes.put("demo-0-1", new Reading.Known<>(new NodeInfoQuery(3).of(answers::get)));
    return stable.withNodes(nodes);
  }

  private ClusterPhase phase(ObservedCluster view) {
    return compose(view).phase().orElseThrow();
  }

  private ClusterStatus compose(ObservedCluster view) {
    return calculator.calculate(result(view, Duration.ZERO));
  }

  private static StatusInput result(ObservedCluster view, Duration later) {
    return new StatusInput(
        StatusFacts.of(
            view,
            /* specAccepted= */ true,
            PersistedOperatorState.EMPTY,
            Clusters.NOON.plus(later)),
        new ReconcileMode.Active(List.of()),
        false,
        /* removedPod= */ false,
        Optional.empty(),
        Optional.empty(),
        CircuitBreaker.NEW,
        List.of(),
        WriteRetries.NONE,
        new ComputationCache(),
        new PdbClosing.Unknown());
  }
}
