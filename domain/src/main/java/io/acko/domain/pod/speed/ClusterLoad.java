package io.acko.domain.pod.speed;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * One reading of all members during a migration.
 *
 * @param time on the agent's clock
 * @param namespaces of all members, in the same order in each reading
 * @param latency the highest {@link ClientLatency} of any member
 */
public record ClusterLoad(Duration time, List<NamespaceLoad> namespaces, Duration latency) {
  public ClusterLoad {
    namespaces = List.copyOf(namespaces);
  }

  public boolean hasQueue() {
    return namespaces.stream().anyMatch(NamespaceLoad::hasQueue);
  }

  /** Returns the harm that needs the default speed at once. */
  Optional<String> harmSince(ClusterLoad earlier) {
    if (hasQueue()) {
      return Optional.of("a write queue has grown");
    }
    if (namespaces.stream().anyMatch(NamespaceLoad::stopsWrites)) {
      return Optional.of("a member has stopped writes");
    }
    return sum(NamespaceLoad::timeouts) > earlier.sum(NamespaceLoad::timeouts)
        ? Optional.of("requests have timed out")
        : Optional.empty();
  }

  /**
   * Returns the highest share of a safe rate at which any member has received records. A namespace
   * that has yet to migrate counts too, because it takes over the speed from one moment to the
   * next.
   */
  double inflowSince(ClusterLoad earlier) {
    double seconds = Math.max(1, time.minus(earlier.time).toMillis()) / 1_000.0;
    double waiting =
        namespaces.stream()
            .filter(one -> one.toSend() > 0)
            .mapToDouble(NamespaceLoad::safeRecordsPerSecond)
            .min()
            .orElse(Double.POSITIVE_INFINITY);
    double highest = 0;
    for (int i = 0; i < Math.min(namespaces.size(), earlier.namespaces.size()); i++) {
      NamespaceLoad now = namespaces.get(i);
      long records = now.received() - earlier.namespaces.get(i).received();
      highest =
          Math.max(highest, records / seconds / Math.min(waiting, now.safeRecordsPerSecond()));
    }
    return highest;
  }

  boolean hasProgressedSince(ClusterLoad earlier) {
    return sum(NamespaceLoad::received) > earlier.sum(NamespaceLoad::received)
        || sum(NamespaceLoad::toSend) < earlier.sum(NamespaceLoad::toSend);
  }

  private long sum(ToLongFunction<NamespaceLoad> counter) {
    return namespaces.stream().mapToLong(counter).sum();
  }
}
