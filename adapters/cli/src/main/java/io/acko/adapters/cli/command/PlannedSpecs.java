package io.acko.adapters.cli.command;

import io.acko.adapters.ui.file.InputCluster;
import io.acko.adapters.ui.file.UsageException;
import io.acko.domain.spec.ClusterKey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The spec changes to preview. */
record PlannedSpecs(List<Change> all) {

  /** One spec change. {@code before} is empty for a new cluster. */
  record Change(Optional<InputCluster> before, InputCluster after) {}

  /** Pairs old and new clusters by namespace and name. */
  static PlannedSpecs from(List<InputCluster> olds, List<InputCluster> news) {
    List<ClusterKey> known = olds.stream().map(InputCluster::key).toList();
    if (news.stream().noneMatch(after -> known.contains(after.key()))) {
      throw new UsageException(
          "--from contains none of the clusters in -f, only "
              + known
              + "; use the same name and namespace in both, or omit --from to plan a new cluster");
    }
    return new PlannedSpecs(
        news.stream()
            .map(
                after ->
                    new Change(
                        olds.stream().filter(old -> old.key().equals(after.key())).findFirst(),
                        after))
            .toList());
  }

  /** Pairs consecutive occurrences of the same cluster. */
  static PlannedSpecs consecutive(List<InputCluster> given) {
    Map<Object, List<InputCluster>> byKey = new LinkedHashMap<>();
    given.forEach(one -> byKey.computeIfAbsent(one.key(), _ -> new ArrayList<>()).add(one));
    List<Change> versions = new ArrayList<>();
    for (List<InputCluster> same : byKey.values()) {
      if (same.size() == 1) {
        versions.add(new Change(Optional.empty(), same.getFirst()));
      }
      for (int i = 1; i < same.size(); i++) {
        versions.add(new Change(Optional.of(same.get(i - 1)), same.get(i)));
      }
    }
    return new PlannedSpecs(versions);
  }
}
