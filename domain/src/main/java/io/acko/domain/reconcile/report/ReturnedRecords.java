package io.acko.domain.reconcile.report;

import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.Layout;
import io.acko.domain.capacity.Load;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterStableResponse;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServiceFault;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Recognizes a pod that is full because deleted records have returned. A starting server rebuilds
 * its index from storage, and can load deleted records that were not overwritten yet.
 *
 * <p>No statistic counts those records, so the class compares the nodes. Clients fill all
 * partitions evenly, but returned records fill only those of the restarted node. The restarted node
 * then has clearly more data per partition than another node. This counts as evidence if the other
 * node has run longer and reports that records were removed.
 */
final class ReturnedRecords {
  private static final Set<Reason> LACK_OF_ROOM =
      Set.of(
          Reason.DATA_USED_PCT,
          Reason.DATA_AVAIL_PCT,
          Reason.OUT_OF_FREE_BLOCKS,
          Reason.INDEXES_MEMORY_BUDGET,
          Reason.SYSTEM_MEMORY);

  /** A smaller difference between two nodes can come from the sizes of their records. */
  private static final double MIN_SURPLUS = 0.05;

  private static final int STANDARD_DEVIATIONS = 3;

  /** What one node holds of a namespace after its migrations. */
  private record Share(
      ObservedPod pod,
      Duration uptime,
      ObservedNamespace namespace,
      long usedBytes,
      int partitions) {
    double bytesPerPartition() {
      return (double) usedBytes / partitions;
    }

    boolean hasLoadedWhatWasRemovedFrom(Share other) {
      long records = Math.max(1, namespace.objects().known().orElse(0L));
      // The relative difference that two nodes can have by chance. It is larger with few records.
      double byChance = Math.max(MIN_SURPLUS, STANDARD_DEVIATIONS * Math.sqrt(2.0 / records));
      return namespace.storage().files() + namespace.storage().devices() > 0
          && uptime.compareTo(other.uptime) < 0
          && other.namespace.hasDeletes()
          && bytesPerPartition() > other.bytesPerPartition() * (1 + byChance);
    }
  }

  private ReturnedRecords() {}

  /** If returned records explain why a pod is full, adds that cause and its fix to the problem. */
  static Problem explain(Problem problem, List<ServiceFault> faults, ObservedCluster observed) {
    if (!LACK_OF_ROOM.contains(problem.reason())) {
      return problem;
    }
    String name = problem.subject();
    List<Share> shares =
        observed.pods().stream().flatMap(pod -> share(observed, pod, name).stream()).toList();
    // A node that ran out of free storage blocks has missed writes and holds less data, so the full
    // pod is not compared with it.
    List<Uid> incomplete =
        observed.status().operatorState().disruption().outOfBlocks().getOrDefault(name, List.of());
    List<Share> complete =
        shares.stream().filter(one -> !incomplete.contains(one.pod().uid())).toList();
    Optional<Share> returned =
        shares.stream()
            .filter(one -> faults.stream().anyMatch(fault -> fault.pod().equals(one.pod().name())))
            .filter(one -> complete.stream().anyMatch(one::hasLoadedWhatWasRemovedFrom))
            .findFirst();
    if (returned.isEmpty()) {
      return problem;
    }

    String cause =
        ". The start of %s has brought deleted records back from its storage"
            .formatted(returned.get().pod().name());
    return new Problem(problem.reason(), name, problem.message() + cause)
        .withAction(
            sizeWithRoom(observed, name, returned.get())
                .map(size -> cure(observed, size))
                .orElse(problem.action()));
  }

  private static Optional<Share> share(ObservedCluster observed, ObservedPod pod, String name) {
    if (observed.node(pod.name()) instanceof Reading.Known(AerospikeNodeInfo node)
        && node.membership()
            .stability()
            .map(ClusterStableResponse.Stable.class::isInstance)
            .is(true)
        && node.host().uptime() instanceof Reading.Known(Duration uptime)
        && node.namespaces() instanceof Reading.Known(var all)
        && all.containsKey(name)
        && all.get(name).storage().usedBytes() instanceof Reading.Known(Long used)
        && all.get(name).partitions().held() instanceof Reading.Known(BigInteger held)
        && held.bitCount() > 0) {
      return Optional.of(new Share(pod, uptime, all.get(name), used, held.bitCount()));
    }
    return Optional.empty();
  }

  /**
   * Returns the smallest cluster size at which the rollout can finish; empty if even the maximum
   * size is too small. The forecast assumes that every pod will be as full after its restart as the
   * pod in {@code full}.
   */
  private static Optional<Integer> sizeWithRoom(ObservedCluster observed, String name, Share full) {
    List<String> pods = observed.servers().stream().map(AerospikeEndpoint::pod).toList();
    // Instant.MAX is a placeholder. The time affects only the forecast of record evictions, which
    // is ignored here.
    if (!(ClusterCapacity.of(observed, pods, Instant.MAX)
        instanceof Reading.Known(ClusterCapacity measured))) {
      return Optional.empty();
    }
    Load load = measured.loads().get(name);
    if (load == null) {
      return Optional.empty();
    }
    double growth = full.usedBytes() / (load.dataBytes() * full.namespace().share());
    ClusterCapacity grown = measured.grownBy(Math.max(1, growth));
    Layout layout = grown.layout().with(pods, node -> node.restarted(List.of()));
    for (int size = pods.size() + 1; size <= ClusterSpec.MAX_SIZE; size++) {
      layout = layout.withMore(List.of("pod " + size));
      if (grown.with(layout).forecast().reached().stream()
          .noneMatch(usage -> !usage.evicts() && usage.namespace().equals(name))) {
        return Optional.of(size);
      }
    }
    return Optional.empty();
  }

  /**
   * Advises adding pods, which needs no restart. Restarting for larger storage would bring back
   * more deleted records. Restarting the pod empty would not help either, because the records have
   * already migrated to the other replicas.
   */
  private static String cure(ObservedCluster observed, int size) {
    if (size <= observed.spec().size()) {
      return "wait for the added pods, which make room; if they stay Pending, provide machines for them";
    }
    ClusterKey key = observed.resource().key();
    return "the records stay until your application deletes them again. More pods make room for them, and Kubernetes must be able to schedule the new pods. To add the pods, "
        + "run: kubectl patch asc %s -n %s --type=merge -p '{\"spec\":{\"size\":%d}}'"
            .formatted(key.name(), key.namespace(), size);
  }
}
