package io.acko.adapters.observability.metrics;

import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The scrapes of an upgrade of a half-full cluster, as the real planner performs it. The other
 * nodes copy the share of each absent pod, and migrations are as slow as under load.
 */
final class RoutineUpgrade {
  static final int SIZE = 6;
  private static final int USED_PERCENT = 50;
  private static final Duration START = Duration.ofMinutes(5);

  /** Longer than every alert waits. The other pods are faster, to keep the recording short. */
  private static final Duration FIRST_COLD_START = Duration.ofMinutes(45);

  private static final Duration COLD_START = Duration.ofMinutes(7);
  private static final Duration MIGRATIONS = Duration.ofMinutes(4);

  private final TestCluster cluster = TestCluster.stable(SIZE);
  private final List<Restart> restarts = new ArrayList<>();
  private final Map<Duration, String> absentPods = new HashMap<>();
  private final ScrapeRecording operator;

  private record Restart(String pod, Duration left, Duration returned) {}

  RoutineUpgrade() {
    operator = ScrapeRecording.ofOperator(cluster, this::advance);
  }

  ScrapeRecording operator() {
    return operator;
  }

  List<ScrapeRecording> exporters() {
    return IntStream.range(0, SIZE).mapToObj(this::exporter).toList();
  }

  private ScrapeRecording exporter(int ordinal) {
    String pod = "demo-0-" + ordinal;
    return ScrapeRecording.ofExporter(ordinal, SIZE)
        .with("aerospike_node_up", at -> isAbsent(pod, at) ? 0 : 1)
        .with("aerospike_node_stats_cluster_size", at -> isAbsent(pod, at) ? Double.NaN : size(at))
        .with("aerospike_namespace_data_used_pct", at -> isAbsent(pod, at) ? Double.NaN : used(at));
  }

  private void advance(Duration at) {
    if (at.equals(START)) {
      JsonValue image = JsonValue.of("aerospike:ce-8.1.2.9");
      cluster.withSpec(ClusterSpec.read(cluster.spec().document().with("image", image)));
    }
    deletedPod().ifPresent(pod -> recreate(pod, at));
    long partitionsLeft = restarts.isEmpty() ? 0 : continueRestart(restarts.getLast(), at);
    cluster
        .reporting("namespace/test/data_used_pct", String.valueOf(used(at)))
        .reporting("namespace/test/data_avail_pct", String.valueOf(95 - used(at)))
        .reporting("statistics/migrate_partitions_remaining", String.valueOf(partitionsLeft));
    if (partitionsLeft > 0) {
      cluster.reporting("cluster-stable", "ERROR::unstable-cluster");
    }
  }

  private Optional<String> deletedPod() {
    return cluster.operatorState().journal().current().stream()
        .flatMap(entry -> entry.pods().keySet().stream())
        .filter(pod -> restarts.stream().noneMatch(restart -> restart.pod().equals(pod)))
        .findFirst();
  }

  private void recreate(String pod, Duration at) {
    restarts.add(new Restart(pod, at, at.plus(restarts.isEmpty() ? FIRST_COLD_START : COLD_START)));
    // With the container ID of its predecessor, the starting server would count as hung.
    cluster.addPod(pod, 0, TestCluster.KEY).restartContainer().createdAt(cluster.now());
  }

  /** Returns the partitions that each node has left to migrate. */
  private long continueRestart(Restart restart, Duration at) {
    boolean absent = at.compareTo(restart.returned()) < 0;
    if (absent) {
      absentPods.put(at, restart.pod());
    }
    cluster
        .pod(restart.pod())
        .server(absent ? ServerContainerState.RUNNING : ServerContainerState.READY);
    Duration lastChange = absent ? restart.left() : restart.returned();
    cluster.joined("A" + lastChange.toMinutes());
    return Math.max(0, lastChange.plus(MIGRATIONS).minus(at).toSeconds());
  }

  private boolean isAbsent(String pod, Duration at) {
    return pod.equals(absentPods.get(at));
  }

  private int size(Duration at) {
    return absentPods.containsKey(at) ? SIZE - 1 : SIZE;
  }

  private int used(Duration at) {
    return USED_PERCENT * SIZE / size(at);
  }
}
