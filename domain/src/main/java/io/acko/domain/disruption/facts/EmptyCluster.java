package io.acko.domain.disruption.facts;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.state.topology.RackStatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a cluster has no records that a scale-up could endanger. */
final class EmptyCluster {
  private EmptyCluster() {}

  /** Returns whether these pods are known to have no records. An unknown count is not 0. */
  static boolean isKnown(SafetyContext context, List<String> pods) {
    return Stream.concat(pods.stream(), context.records().holders().stream())
        .allMatch(pod -> hasNoRecords(context, pod));
  }

  private static boolean hasNoRecords(SafetyContext context, String pod) {
    Optional<AerospikeNodeInfo> node = context.node(pod).known();
    if (node.isPresent()) {
      return reportsNoRecords(node.get());
    }
    PodFacts facts = context.facts(pod);
    return context.neverFormed()
        ? isAtFirstStart(context, pod)
        : facts.isNew() && facts.data() == PodFacts.Data.NONE;
  }

  private static boolean reportsNoRecords(AerospikeNodeInfo node) {
    return node.namespaces()
        .map(all -> !all.isEmpty() && all.values().stream().allMatch(one -> one.objects().is(0L)))
        .is(true);
  }

  /**
   * A cluster also looks new if it has lost its status, or was created again on its old PVCs. A
   * server that may be serving, or a PVC that is older than its StatefulSet, shows the difference.
   */
  private static boolean isAtFirstStart(SafetyContext context, String pod) {
    Optional<RackStatefulSet> set = context.topology().forPod(pod);
    return context
            .pod(pod)
            .map(ObservedPod::server)
            .filter(server -> server.isServing() || server == ServerContainerState.UNKNOWN)
            .isEmpty()
        && context
            .observed()
            .objects(ObjectKind.PERSISTENT_VOLUME_CLAIM)
            .filter(pvc -> pvc.ref().name().endsWith("-" + pod))
            .noneMatch(pvc -> set.map(one -> pvc.isOlderThan(one.object())).orElse(true));
  }
}
