package io.acko.domain.reconcile.report;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServiceFault;
import io.acko.domain.observation.ServiceState;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.Problem;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes a pod that is full because deleted records have returned. A starting server rebuilds
 * its index from storage, and can load deleted records that were not overwritten yet.
 *
 * <p>No statistic counts those records, so the class compares the nodes. Clients fill all
 * partitions evenly, but returned records fill only those of the restarted node. The restarted node
 * then has clearly more data per partition than another node. This counts as evidence if the other
 * node has run longer and reports that records were removed.
 *
 * @param copyBytes the size of one copy of the namespace if all pods were as full as this pod
 */
record ReturnedRecords(String pod, double copyBytes) {

  /** A smaller difference between two nodes can come from the sizes of their records. */
  private static final double MIN_SURPLUS = 0.05;

  private static final int STANDARD_DEVIATIONS = 3;

  private static final int PARTITIONS = 4096;

  /**
   * What one node holds of a namespace.
   *
   * @param partitions empty during migrations, when a node stores other partitions than it reports
   */
  private record Share(
      ObservedPod pod,
      Duration uptime,
      ObservedNamespace namespace,
      long usedBytes,
      Optional<Integer> partitions) {
    double bytesPerPartition() {
      return usedBytes
          / partitions.map(Integer::doubleValue).orElse(PARTITIONS * namespace.share());
    }

    boolean hasLoadedWhatWasRemovedFrom(Share other) {
      long records = Math.max(1, namespace.objects().known().orElse(0L));
      // The relative difference that two nodes can have by chance. It is larger with few records.
      double ofPartitions =
          partitions.isPresent() && other.partitions.isPresent()
              ? 0
              : (1 / namespace.share() - 1) / PARTITIONS;
      double byChance =
          Math.max(
              MIN_SURPLUS, STANDARD_DEVIATIONS * Math.sqrt(2 * (1.0 / records + ofPartitions)));
      return namespace.storage().files() + namespace.storage().devices() > 0
          && uptime.compareTo(other.uptime) < 0
          && other.namespace.hasDeletes()
          && namespace.clusterSize().equals(other.namespace.clusterSize())
          && bytesPerPartition() > other.bytesPerPartition() * (1 + byChance);
    }
  }

  /** If returned records explain why a pod is full, adds that cause to the problem. */
  static Problem explain(Problem problem, List<ServiceFault> faults, ObservedCluster observed) {
    if (!problem.lacksRoom()) {
      return problem;
    }
    return in(observed, problem.subject())
        .filter(returned -> faults.stream().anyMatch(fault -> fault.pod().equals(returned.pod())))
        .map(
            returned ->
                "%s. The start of %s has brought deleted records back from its storage, and they stay until your application deletes them again"
                    .formatted(problem.message(), returned.pod()))
        .map(problem::withMessage)
        .orElse(problem);
  }

  /** Returns the fullest pod that has loaded deleted records of the namespace. */
  static Optional<ReturnedRecords> in(ObservedCluster observed, String name) {
    List<Share> shares =
        observed.pods().stream().flatMap(pod -> share(observed, pod, name).stream()).toList();
    // A node that ran out of free storage blocks has missed writes and holds less data, so the full
    // pod is not compared with it.
    List<Uid> incomplete =
        observed.status().operatorState().disruption().outOfBlocks().getOrDefault(name, List.of());
    List<Share> complete =
        shares.stream().filter(one -> !incomplete.contains(one.pod().uid())).toList();
    return shares.stream()
        .filter(one -> one.partitions().isPresent() || isRejoining(observed, one))
        .filter(one -> complete.stream().anyMatch(one::hasLoadedWhatWasRemovedFrom))
        .max(Comparator.comparingLong(Share::usedBytes))
        .map(
            one ->
                new ReturnedRecords(one.pod().name(), one.usedBytes() / one.namespace().share()));
  }

  /**
   * Returns whether the migrations follow a restart of this pod. They then give the pod no more
   * than its share. In other migrations, such as those of a scale-up, the nodes differ anyway.
   */
  private static boolean isRejoining(ObservedCluster observed, Share share) {
    DisruptionState state = observed.storedState().disruption();
    return state.lostNodes().containsKey(share.pod().name())
        && state
            .lastStable()
            .filter(stable -> share.namespace().clusterSize().is(stable.pods().size()))
            .isPresent();
  }

  private static Optional<Share> share(ObservedCluster observed, ObservedPod pod, String name) {
    if (observed.node(pod.name()) instanceof Reading.Known(AerospikeNodeInfo node)
        && node.host().uptime() instanceof Reading.Known(Duration uptime)
        && node.namespaces() instanceof Reading.Known(var all)
        && all.containsKey(name)
        && all.get(name).storage().usedBytes() instanceof Reading.Known(Long used)) {
      Optional<Integer> partitions =
          all.get(name)
              .partitions()
              .held()
              .known()
              .map(BigInteger::bitCount)
              .filter(count -> count > 0 && ServiceState.isStable(observed, pod));
      return Optional.of(new Share(pod, uptime, all.get(name), used, partitions));
    }
    return Optional.empty();
  }
}
