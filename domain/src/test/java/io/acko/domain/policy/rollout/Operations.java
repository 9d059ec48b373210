package io.acko.domain.policy.rollout;

import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.OperationKind;
import io.acko.domain.status.OperationState;
import java.time.Duration;
import java.util.List;

/** Requests operations on a test cluster and simulates their effect on pods. */
final class Operations {
  static final Duration LONG = Duration.ofMinutes(10);

  private Operations() {}

  static ClusterSpec restart(ClusterSpec spec, String id, String... pods) {
    return asking(spec, OperationKind.POD_RESTART, id, pods);
  }

  static ClusterSpec asking(ClusterSpec spec, OperationKind kind, String id, String... pods) {
    JsonObject operation =
        JsonObject.build()
            .put("kind", kind.text())
            .put("id", id)
            .putUnlessEmpty("podList", JsonArray.ofTexts(List.of(pods)))
            .build();
    return ClusterSpec.read(spec.document().with("operations", JsonArray.of(operation)));
  }

  static ClusterSpec withoutOperation(ClusterSpec spec) {
    return ClusterSpec.read(spec.document().without("operations"));
  }

  /** Returns a stable cluster with a new restart operation. */
  static TestCluster asked(int size, String... pods) {
    TestCluster cluster = TestCluster.stable(size);
    return cluster.withSpec(restart(cluster.spec(), "one", pods));
  }

  static OperationState run(TestCluster cluster) {
    return cluster.operatorState().operation().orElseThrow();
  }

  static List<String> taken(ReconcileDecision decision) {
    return decision.plan().steps().stream()
        .filter(WriteStep::disrupts)
        .map(step -> step.target().name())
        .toList();
  }

  /** Reconciles until pods are disrupted or the time is up. */
  static List<String> takenWithin(TestCluster cluster, Duration longest) {
    Duration step = longest.dividedBy(40).plusSeconds(1);
    for (int i = 0; i < 40; i++) {
      List<String> taken = taken(cluster.reconcile());
      if (!taken.isEmpty()) {
        return taken;
      }
      cluster.later(step);
    }
    return List.of();
  }

  /** Replaces a pod and makes the cluster stable under a new key. */
  static void comesBack(TestCluster cluster, String pod, String key) {
    cluster.addPod(pod, 0, key);
    cluster.joined(key);
  }
}
