package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A kubelet has refused a new pod, and the StatefulSet controller replaces that pod. */
class RefusedPodStatusTest {
  private static final String POD = "demo-0-1";

  private final TestCluster cluster = TestCluster.fresh(TestCluster.spec(3));

  @BeforeEach
  void refuseTheFirstPod() {
    cluster.reconcile();
    refuseANewPod();
  }

  @Test
  void oneRefusalNeedsNoPersonHoweverOftenItIsObserved() {
    cluster.later(Duration.ofSeconds(20)).reconcile();

    assertThat(refusal()).map(Problem::severity).hasValue(Problem.Severity.INFO);
  }

  @Test
  void secondRefusalIsAWarningThatOutlivesItsPod() {
    cluster.without(POD).reconcile();
    refuseANewPod();
    Problem second = refusal().orElseThrow();
    cluster.without(POD).later(Duration.ofSeconds(20)).reconcile();

    assertThat(second.severity()).isEqualTo(Problem.Severity.WARNING);
    assertThat(second.message()).contains("OutOfmemory");
    assertThat(refusal()).hasValue(second);
  }

  @Test
  void endsWhenAKubeletAcceptsTheNextPod() {
    newPod().server(ServerContainerState.ABSENT);
    cluster.reconcile();

    assertThat(refusal()).isEmpty();
  }

  private void refuseANewPod() {
    newPod()
        .failing(PodProblem.refused("OutOfmemory", "Pod was rejected: no memory"))
        .server(ServerContainerState.ENDED);
    cluster.reconcile();
  }

  private TestCluster.Pod newPod() {
    cluster.without(POD).later(Duration.ofSeconds(2));
    return cluster.addPod(POD, 0, "").createdAt(cluster.now()).unreachable();
  }

  private Optional<Problem> refusal() {
    return cluster.status().problem(Reason.POD_REFUSED);
  }
}
