package io.acko.domain.disruption.records;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedContents;
import io.acko.domain.observation.ObservedTruncations;
import io.acko.domain.status.Truncation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The truncations of one Aerospike namespace, in a cluster whose members agree on them.
 *
 * @param members what each member that has the namespace holds, by pod name
 * @param stored the truncations in the system metadata of every member
 */
public record ClusterTruncations(
    SortedMap<String, ObservedContents> members, List<Truncation> stored) {
  public ClusterTruncations {
    members = ImmutableSortedMap.copyOf(members);
    stored = List.copyOf(stored);
  }

  /**
   * Returns the truncations; empty unless there is one cluster, and all its members report the same
   * ones. A server that has just joined can still list a truncation that the user has undone.
   */
  public static Optional<ClusterTruncations> of(ObservedCluster observed, String namespace) {
    List<FormedCluster> clusters = FormedCluster.allOf(observed);
    if (clusters.size() != 1 || !clusters.getFirst().isFullyObserved()) {
      return Optional.empty();
    }
    NamespaceReports reports = new NamespaceReports(observed, namespace);
    SortedMap<String, ObservedContents> members = new TreeMap<>();
    for (String pod : reports.podsThatMayHaveIt(clusters.getFirst().pods())) {
      Optional<ObservedContents> contents = reports.of(pod).map(one -> one.storage().contents());
      if (contents.flatMap(one -> one.truncations().known()).isEmpty()) {
        return Optional.empty();
      }
      members.put(pod, contents.orElseThrow());
    }
    List<List<Truncation>> views =
        members.values().stream().map(ClusterTruncations::storedBySet).distinct().toList();
    return views.size() == 1
        ? Optional.of(new ClusterTruncations(members, views.getFirst()))
        : Optional.empty();
  }

  private static List<Truncation> storedBySet(ObservedContents member) {
    return truncationsOf(member).stored().stream()
        .sorted(Comparator.comparing(Truncation::set))
        .toList();
  }

  /** Returns whether the truncation is stored, and applied by every member that has its set. */
  public boolean isInEffect(Truncation truncation) {
    return stored.contains(truncation)
        && members.values().stream()
            .filter(one -> truncation.set().isEmpty() || one.sets().containsKey(truncation.set()))
            .allMatch(one -> truncationsOf(one).inEffect().contains(truncation));
  }

  private static ObservedTruncations truncationsOf(ObservedContents member) {
    return member.truncations().known().orElseThrow();
  }
}
