package io.acko.domain.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import java.util.List;

/** Simulates scale-downs of a test cluster. */
public final class ScaleDowns {
  private ScaleDowns() {}

  /** Returns a stable cluster whose desired size was reduced. */
  public static TestCluster scalingDown(int from, int to) {
    return TestCluster.stable(from).withSpec(TestCluster.spec(to));
  }

  /** Returns a stable cluster whose desired size has just been raised. */
  public static TestCluster scaledUp(int from, int to) {
    TestCluster cluster = TestCluster.stable(to);
    cluster.status(cluster.status().withAppliedSpec(TestCluster.spec(from).document()));
    return resize(cluster, to);
  }

  /** Changes the desired size, and runs the reconcile that observes the new generation. */
  public static TestCluster resize(TestCluster cluster, int size) {
    ClusterStatus before = cluster.status();
    cluster.withSpec(TestCluster.spec(size)).status(before).reconcile();
    return cluster;
  }

  /** Reconciles until a plan has steps other than plain applies, or the time is up. */
  public static List<WriteStep> next(TestCluster cluster, Duration within) {
    Duration step = within.dividedBy(40).plusSeconds(1);
    for (int i = 0; i < 40; i++) {
      List<WriteStep> steps =
          cluster.reconcile().plan().steps().stream().filter(one -> !isPlain(one)).toList();
      if (!steps.isEmpty()) {
        return steps;
      }
      cluster.later(step);
    }
    return List.of();
  }

  private static boolean isPlain(WriteStep step) {
    return step instanceof WriteStep.Apply
        || (step instanceof WriteStep.Annotate note && note.isFence());
  }

  public static WriteStep.Scale rescale(TestCluster cluster) {
    List<WriteStep> steps = next(cluster, Duration.ofMinutes(2));
    assertThat(steps).as("%s", cluster.status().phaseReason()).hasSize(1);
    return (WriteStep.Scale) steps.getFirst();
  }

  /** Removes the pod and lets the others form a cluster without it. */
  public static void completeRemoval(TestCluster cluster, WriteStep.Scale step, String key) {
    String set = step.target().name();
    String pod = set + "-" + step.replicas();
    cluster.replicas(set, step.replicas());
    cluster.pod(pod).terminating();
    assertThat(next(cluster, Duration.ofMinutes(1))).as("while terminating").isEmpty();
    cluster.without(pod);
    assertThat(next(cluster, Duration.ofMinutes(1))).as("before others notice").isEmpty();
    cluster.joined(key);
  }
}
