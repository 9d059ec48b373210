package io.acko.domain.disruption.facts;

import io.acko.domain.disruption.facts.PodFacts.Data;
import io.acko.domain.disruption.facts.PodFacts.Membership;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Determines for each pod whether its server is a member of the cluster, and whether it may hold
 * records. It derives these {@link PodFacts} from one observation and the history in the status.
 */
record PodClassifier(ObservedCluster observed, DisruptionState history, RackTopology topology) {
  /**
   * If a pod was created less than this time after its PVC, the PVC has no records from an earlier
   * pod. The time is too short for an earlier pod to start, receive a partition and be replaced.
   */
  private static final Duration CREATED_TOGETHER = Duration.ofSeconds(3);

  PodFacts classify(String pod) {
    ServerContainerState server =
        observed.pod(pod).map(ObservedPod::server).orElse(ServerContainerState.ABSENT);
    Membership membership = membership(pod, server);
    return new PodFacts(membership, data(pod, server, membership), !topology.isSurplus(pod));
  }

  private Membership membership(String pod, ServerContainerState server) {
    if (server.isKnownToBeDown()) {
      boolean isNew =
          history.lastStable().filter(stable -> !stable.pods().containsKey(pod)).isPresent();
      return isNew && server == ServerContainerState.ABSENT
          ? Membership.NEVER_JOINED
          : Membership.STOPPED;
    }
    if (server == ServerContainerState.RUNNING && OrphanNodes.isExcessNode(observed, pod)) {
      return Membership.REFUSED;
    }
    if (OrphanNodes.isOrphan(observed, pod)) {
      return Membership.ORPHAN;
    }
    if (SplitBrainNodes.isIsolated(observed, pod)) {
      return Membership.ISOLATED;
    }
    return server.isServing() ? Membership.MEMBER : Membership.UNREADY;
  }

  private Data data(String pod, ServerContainerState server, Membership membership) {
    if ((membership == Membership.REFUSED && reportsNoRecords(pod))
        || (server == ServerContainerState.ABSENT && hasEmptyVolumes(pod, membership))) {
      return Data.NONE;
    }
    // Clients can reach a server whose probe fails, even before the other nodes have started.
    return server.isKnownToBeDown() || observed.node(pod).known().isPresent()
        ? Data.STORED
        : Data.UNKNOWN;
  }

  private boolean reportsNoRecords(String pod) {
    return observed
        .node(pod)
        .flatMap(AerospikeNodeInfo::namespaces)
        .map(all -> !all.isEmpty() && all.values().stream().allMatch(one -> one.objects().is(0L)))
        .is(true);
  }

  private boolean hasEmptyVolumes(String pod, Membership membership) {
    // A cluster that was created with more pods than can run has never been stable.
    if (membership == Membership.NEVER_JOINED || history.lastStable().isEmpty()) {
      return !mayHaveHadPredecessor(pod);
    }
    // The pod was a member. It counts as empty only after the status lists it as a lost node,
    // because that entry makes the checks wait until the other nodes have noticed that it left.
    return history.lostNodes().containsKey(pod) && hasNoPersistentData(pod);
  }

  /**
   * Returns whether an earlier pod of this name may have left records on the volumes. A node that
   * joins and leaves during migrations is never recorded as a stable member, but may have received
   * the only replica of a partition.
   */
  private boolean mayHaveHadPredecessor(String pod) {
    Optional<Instant> created = observed.pod(pod).flatMap(ObservedPod::creationTime);
    return history
            .lastStable()
            .filter(stable -> hasSameKey(stable) || isBefore(created, stable.since()))
            .isEmpty()
        && !hasOnlyPvcs(
            pod, ref -> observed.object(ref).map(pvc -> isUnused(pvc, created)).orElse(true));
  }

  /**
   * Returns whether the cluster key is unchanged, which proves that no node has joined since the
   * snapshot.
   */
  private boolean hasSameKey(StableClusterSnapshot stable) {
    return stable.pods().keySet().stream()
        .anyMatch(pod -> observed.clusterKey(pod).is(stable.clusterKey()));
  }

  /**
   * Returns whether the pod cannot have any data on persistent storage: it has no hostPath volume,
   * and all its PVCs are known to be unbound.
   */
  private boolean hasNoPersistentData(String pod) {
    return hasOnlyPvcs(pod, pvc -> observed.object(pvc).filter(Pvc::isUnbound).isPresent());
  }

  /** Returns whether a pod has no hostPath volume, and each of its PVCs passes the test. */
  private boolean hasOnlyPvcs(String pod, Predicate<ObjectRef> test) {
    return topology
        .forPod(pod)
        .map(set -> set.object().body().map("spec"))
        .filter(
            spec ->
                spec.map("template").map("spec").list("volumes").maps().stream()
                    .noneMatch(volume -> volume.get("hostPath").isPresent()))
        .filter(
            spec ->
                spec.list("volumeClaimTemplates").maps().stream()
                    .map(one -> ObjectNames.pvc(one.text("metadata", "name").orElse(""), pod))
                    .allMatch(test))
        .isPresent();
  }

  private static boolean isUnused(ObservedObject pvc, Optional<Instant> podCreated) {
    return Pvc.isUnbound(pvc)
        || pvc.creationTime()
            .filter(time -> isBefore(podCreated, time.plus(CREATED_TOGETHER)))
            .isPresent();
  }

  private static boolean isBefore(Optional<Instant> time, Instant limit) {
    return time.filter(limit::isAfter).isPresent();
  }
}
