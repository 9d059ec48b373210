package io.acko.domain.disruption.tracking;

import io.acko.domain.aerospike.config.ConflictResolution;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.disruption.records.ClusterTruncations;
import io.acko.domain.disruption.records.NamespaceReports;
import io.acko.domain.status.Truncation;
import io.acko.domain.status.TruncationReplay;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the truncations that must be applied again after a server has started from old files. */
final class TruncationTracker {
  private TruncationTracker() {}

  /**
   * Updates the replay of one Aerospike namespace.
   *
   * @param started the pods that this observation has first shown to have started from old files
   */
  static TruncationReplay track(
      TruncationReplay before, NamespaceReports reports, List<String> started) {
    Optional<Long> oldest =
        Stream.concat(before.oldest().stream(), timesInEffect(reports)).min(Long::compare);
    if (oldest.isEmpty() || resolvesByGeneration(reports)) {
      return TruncationReplay.NONE;
    }
    List<String> pods =
        Stream.concat(before.pods().stream(), started.stream()).distinct().sorted().toList();
    TruncationReplay waiting = new TruncationReplay(oldest, pods, before.pending());
    return pods.isEmpty() && before.pending().isEmpty()
        ? waiting
        : ClusterTruncations.of(reports.observed(), reports.name())
            .map(cluster -> inCluster(waiting, cluster))
            .orElse(waiting);
  }

  /**
   * With this policy, a truncated copy can win over a newer record of the same key. A repeated
   * truncation would then remove that key (measured on 8.1.2).
   */
  private static boolean resolvesByGeneration(NamespaceReports reports) {
    String section = RunningConfig.namespace(reports.name());
    return reports.observed().pods().stream()
        .flatMap(pod -> reports.observed().node(pod.name()).known().stream())
        .anyMatch(
            node ->
                node.service()
                    .config()
                    .has(section, ConflictResolution.SETTING, ConflictResolution.BY_GENERATION));
  }

  private static Stream<Long> timesInEffect(NamespaceReports reports) {
    return reports.observed().pods().stream()
        .flatMap(pod -> reports.of(pod.name()).stream())
        .flatMap(one -> one.storage().contents().truncations().known().stream())
        .flatMap(all -> all.inEffect().stream())
        .map(Truncation::time);
  }

  private static TruncationReplay inCluster(TruncationReplay replay, ClusterTruncations cluster) {
    List<String> absent =
        replay.pods().stream().filter(pod -> !cluster.members().containsKey(pod)).toList();
    boolean hasJoined = absent.size() < replay.pods().size();
    // The cluster has the latest time of a set, which a client may have truncated again.
    Stream<Truncation> stored =
        cluster.stored().stream()
            .filter(
                one ->
                    (hasJoined && one.time() >= replay.oldest().orElseThrow())
                        || replay.pending().stream().anyMatch(one::hasSameTargetAs));
    Stream<Truncation> interrupted =
        replay.pending().stream()
            .filter(one -> cluster.stored().stream().noneMatch(one::hasSameTargetAs));
    List<Truncation> pending =
        Stream.concat(stored, interrupted)
            .filter(one -> !cluster.isInEffect(one))
            .sorted(Comparator.comparing(Truncation::set))
            .toList();
    return new TruncationReplay(replay.oldest(), absent, pending);
  }
}
