package io.acko.domain.policy.runtime;

import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** What replication factors the running servers have, and those that start would have. */
record NodeReplicationFactors(ReconcileContext situation, ReplicationFactors wanted) {

  private ObservedCluster observed() {
    return situation.observed();
  }

  /** Whether a file would give a server that starts with it another factor than is wanted. */
  boolean wouldStartOtherwise() {
    return observed().objects().values().stream()
        .filter(object -> object.ref().kind() == ObjectKind.CONFIG_MAP)
        .filter(object -> isOfARack(object.ref()))
        .map(object -> ReplicationFactors.inFile(object.body().map("data")))
        .anyMatch(wanted::differFrom);
  }

  private boolean isOfARack(ObjectRef ref) {
    return situation.owned(ref).isPresent() && situation.names().rackOf(ref).isPresent();
  }

  /** Those that are known to have another factor than is wanted. */
  List<AerospikeEndpoint> others() {
    return observed().servers().stream()
        .filter(node -> running(node.pod()).known().filter(wanted::differFrom).isPresent())
        .toList();
  }

  Reading<ReplicationFactors> running(String pod) {
    return observed().node(pod).then(ReplicationFactors::of);
  }

  /** What a server is told to have what is wanted; nothing if nobody knows what it has. */
  List<AdminCommand> orders(String pod) {
    return running(pod).known().map(wanted::orders).orElse(List.of());
  }

  /**
   * Servers of which nobody knows what they have, or will have in a moment. One that is down, or
   * was never started, is not waited for: what it waits for may be the very change.
   */
  List<String> unknown() {
    List<String> unknown = new ArrayList<>();
    for (ObservedPod pod : observed().pods()) {
      switch (pod.server()) {
        case ABSENT, ENDED -> {}
        case RUNNING -> unknown.add(hanging(pod.name()));
        case UNKNOWN ->
            unknown.add("nobody can tell whether the server of " + pod.name() + " runs");
        case READY -> {
          if (pod.terminating()) {
            unknown.add(pod.name() + " is on its way out");
          } else {
            running(pod.name())
                .unknown()
                .ifPresent(why -> unknown.add(pod.name() + " leaves it open: " + why));
          }
        }
      }
    }
    return unknown;
  }

  /** One that is down is not waited for, so deleting the pod of one that hangs is a way out. */
  private static String hanging(String pod) {
    return pod
        + " runs and is not ready; if it hangs, kubectl delete pod "
        + pod
        + " lets the change go on, at the cost of what that server alone holds in memory";
  }

  /** Whether the cluster at rest still goes by other factors than all its servers have. */
  boolean goByOthers() {
    return observed().servers().stream()
            .allMatch(
                node -> observed().node(node.pod()).known().filter(this::isAtRest).isPresent())
        && observed().servers().stream()
            .flatMap(this::namespaces)
            .anyMatch(NodeReplicationFactors::isLate);
  }

  /**
   * One that takes others for members than those that were asked may know of one that has another
   * factor; whoever makes them agree anew then stops all of them (8.1.2).
   */
  private boolean isAtRest(AerospikeNodeInfo node) {
    return node.membership().size().is(observed().servers().size())
        && node.migrations().allowed().is(true)
        && node.migrations().partitionsRemaining().is(0L);
  }

  private Stream<ObservedNamespace> namespaces(AerospikeEndpoint node) {
    return observed().node(node.pod()).known().stream()
        .flatMap(one -> one.namespaces().known().stream())
        .flatMap(all -> all.values().stream());
  }

  private static boolean isLate(ObservedNamespace namespace) {
    return namespace
        .wantedReplicationFactor()
        .then(
            factor ->
                namespace
                    .clusterSize()
                    .then(
                        size ->
                            namespace
                                .replicationFactor()
                                .map(now -> now > 0 && now != Math.min(factor, size))))
        .is(true);
  }
}
