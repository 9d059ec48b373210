package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.PdbClosing;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Problem.Severity;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks that the status leads with an outage, and advises no wait that cannot end by itself. */
class EndlessWaitTest {
  private static final String SET = "demo-0";
  private static final String POD = "demo-0-2";

  private final TestCluster cluster = TestCluster.stable(Clusters.persistent(3)).withPvcs();

  @ParameterizedTest
  @CsvSource({
    "CLUSTER_INCOMPLETE, CRITICAL",
    "RECORDS_UNAVAILABLE, CRITICAL",
    "DATA_USED_PCT, CRITICAL",
    "CONNECTIONS_REFUSED, CRITICAL",
    "CLUSTER_NOT_FORMING, WARNING",
    "SERVER_CLOSES_CONNECTIONS, WARNING"
  })
  void problemThatStopsTheServiceComesFirst(Reason reason, Severity severity) {
    Problem outage = new Problem(reason, "");
    Stream<Problem> others =
        Stream.of(
                Reason.RECORDS_MAY_BE_LOST,
                Reason.FOREIGN_NODE,
                Reason.PVC_DELETED,
                Reason.PERMANENT_ERROR)
            .map(other -> new Problem(other, "").withSeverity(severity));

    assertThat(Stream.concat(others, Stream.of(outage)).min(Problem.BY_URGENCY)).contains(outage);
  }

  @Test
  void scaleDownFromOutsideIsNamedUntilThePodsAreBack() {
    cluster.reconcile();
    List<TestCluster.Pod> pods = cluster.podNames().stream().map(cluster::pod).toList();
    pods.forEach(pod -> pod.server(ServerContainerState.ABSENT).unreachable());
    cluster.replicas(SET, 0).reconcile();

    assertThat(cluster.lastResult().events())
        .filteredOn(
            event -> List.of("RackScaled", "StatefulSetScaledDown").contains(event.reason()))
        .hasSize(2)
        .allSatisfy(event -> assertThat(event.message()).contains("other than the operator"));

    cluster.later(Duration.ofSeconds(20)).reconcile();

    assertThat(cluster.replicasOf(SET)).isEqualTo(3);
    assertThat(Headline.of(cluster.status()).text())
        .contains("has scaled StatefulSet demo-0 down", "spec.lifecycle.hibernated");
    assertNoWait();

    pods.forEach(pod -> pod.server(ServerContainerState.READY));
    cluster.joined("A1").reconcile();

    assertThat(cluster.status().problem(Reason.STATEFUL_SET_SCALED_DOWN)).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(
      names = {
        "RECORDS_UNAVAILABLE",
        "MIGRATIONS_HELD",
        "DISRUPTION_IN_PROGRESS",
        "CLUSTER_INTEGRITY",
        "RESUMING"
      })
  void waitForAnAbsentPodGetsTheActionThatBringsItBack(Reason reason) {
    Problem wait = new Problem(reason, "").withSeverity(Severity.INFO);
    cluster.reconcile();
    cluster.pod(POD).server(ServerContainerState.ABSENT).unreachable();
    cluster.reconcile();
    Problem left = new Problem(Reason.MEMBER_LEFT, POD, "");
    Problem pending = new Problem(Reason.POD_PENDING, POD, "");

    assertThat(advice(wait, List.of(left))).isEqualTo(wait.advice());
    assertThat(advice(wait, List.of(pending.withSeverity(Severity.INFO)))).isEqualTo(wait.advice());
    assertThat(advice(wait, List.of(pending, left)).text()).isEqualTo(pending.advice().text());
  }

  @Test
  void failedPodDoesNotWaitForAnEditThatTheBreakerHasStopped() {
    cluster.reconcile();
    cluster
        .pod(POD)
        .down("")
        .failing(
            new PodProblem(
                FailureReason.IMAGE_PULL_FAILED, ObjectNames.SERVER_CONTAINER, "failed"));
    JsonObject edit = Doc.of("{size: 9, image: \"aerospike:ce-8.1.2.9\"}");
    cluster
        .withUnappliedSpec(ClusterSpec.read(cluster.spec().document().overlaidBy(edit)))
        .reconcile();

    assertThat(cluster.status().problem(Reason.IMAGE_PULL_FAILED).orElseThrow().advice().text())
        .contains("PermanentError holds it up");
    assertNoWait();
  }

  private void assertNoWait() {
    assertThat(cluster.status().problems())
        .isNotEmpty()
        .allSatisfy(problem -> assertThat(problem.advice().action()).doesNotContain("wait"));
  }

  private Advice advice(Problem problem, List<Problem> pods) {
    StatusInput input =
        new StatusInput(
            StatusFacts.of(
                cluster.observed(),
                /* specAccepted= */ true,
                cluster.operatorState(),
                cluster.now()),
            new ReconcileMode.Active(List.of()),
            /* changedObjects= */ false,
            /* removedPod= */ false,
            Optional.empty(),
            Optional.empty(),
            cluster.status().breaker(),
            List.of(),
            WriteRetries.NONE,
            cluster.cache(),
            new PdbClosing.Unknown());
    ClusterHealth health =
        ClusterHealth.of(input.facts().inEffect(), cluster.spec(), input.cache());
    return new Advisor(input, health, pods).advise(List.of(problem)).getFirst().advice();
  }
}
