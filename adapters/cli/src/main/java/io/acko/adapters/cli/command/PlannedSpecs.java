package io.acko.adapters.cli.command;

import io.acko.adapters.ui.file.InputCluster;
import io.acko.adapters.ui.file.UsageException;
import io.acko.domain.spec.ClusterKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What is planned, cluster by cluster: what it has before, and what it is to have. */
record PlannedSpecs(List<Version> all) {

  /** One change, or the creation of a cluster that has nothing before. */
  record Version(Optional<InputCluster> before, InputCluster after) {}

  /** Clusters of one list before, of the other after. */
  static PlannedSpecs from(List<InputCluster> olds, List<InputCluster> news) {
    List<ClusterKey> known = olds.stream().map(InputCluster::key).toList();
    if (news.stream().noneMatch(after -> known.contains(after.key()))) {
      throw new UsageException(
          "--from has none of the clusters of -f, only "
              + known
              + "; leave it out to plan a creation, or give both the same name and namespace");
    }
    return new PlannedSpecs(
        news.stream()
            .map(
                after ->
                    new Version(
                        olds.stream().filter(old -> old.key().equals(after.key())).findFirst(),
                        after))
            .toList());
  }

  /** A cluster that comes several times goes from each to the next. */
  static PlannedSpecs among(List<InputCluster> given) {
    Map<Object, List<InputCluster>> byKey = new LinkedHashMap<>();
    given.forEach(one -> byKey.computeIfAbsent(one.key(), _ -> new ArrayList<>()).add(one));
    List<Version> versions = new ArrayList<>();
    for (List<InputCluster> same : byKey.values()) {
      if (same.size() == 1) {
        versions.add(new Version(Optional.empty(), same.getFirst()));
      }
      for (int i = 1; i < same.size(); i++) {
        versions.add(new Version(Optional.of(same.get(i - 1)), same.get(i)));
      }
    }
    return new PlannedSpecs(versions);
  }
}
