package io.acko.adapters.observability.metrics;

import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.MigrationSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The scrapes of an upgrade of a half-full cluster, as the real planner performs it. Migrations are
 * as slow as under load.
 */
final class RoutineUpgrade {
  private static final int USED_PERCENT = 50;
  private static final Duration START = Duration.ofMinutes(5);

  /** Longer than every alert waits. The other pods are faster, to keep the recording short. */
  private static final Duration FIRST_COLD_START = Duration.ofMinutes(45);

  private static final Duration COLD_START = Duration.ofMinutes(7);
  private static final Duration MIGRATIONS = Duration.ofMinutes(4);

  private final int size;
  private final boolean holds;
  private final TestCluster cluster;
  private final List<Restart> restarts = new ArrayList<>();
  private final Map<Duration, String> absentPods = new HashMap<>();
  private final ScrapeRecording operator;

  private record Restart(String pod, Duration left, Duration returned) {}

  private RoutineUpgrade(ClusterSpec spec, boolean holds) {
    this.size = spec.size();
    this.holds = holds;
    cluster = TestCluster.stable(spec);
    operator = ScrapeRecording.ofOperator(cluster, this::advance);
  }

  /** Six nodes, which copy the share of each absent pod. */
  static RoutineUpgrade copying() {
    return new RoutineUpgrade(TestCluster.spec(6), /* holds= */ false);
  }

  /** Three nodes, which have no room for that and hold migrations, while clients add records. */
  static RoutineUpgrade holding() {
    return new RoutineUpgrade(TestCluster.spec(3), /* holds= */ true);
  }

  ScrapeRecording operator() {
    return operator;
  }

  List<ScrapeRecording> exporters() {
    return IntStream.range(0, size).mapToObj(this::exporter).toList();
  }

  private ScrapeRecording exporter(int ordinal) {
    String pod = "demo-0-" + ordinal;
    return ScrapeRecording.ofExporter(ordinal, size)
        .with("aerospike_node_up", at -> isAbsent(pod, at) ? 0 : 1)
        .with(
            "aerospike_node_stats_cluster_size", at -> isAbsent(pod, at) ? Double.NaN : members(at))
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
    if (holds) {
      cluster.withAgents().toldToHold(MigrationSettings.NO_DEADLINE);
    }
    if (holds && absentPods.containsKey(at)) {
      cluster
          .reporting("namespace/test/migrate_tx_partitions_remaining", "1350")
          .reporting("service/migrate-threads", "0")
          .reporting("service/migrate-max-num-incoming", "0");
    }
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
    if (holds && absent) {
      return 1350;
    }
    return Math.max(0, lastChange.plus(MIGRATIONS).minus(at).toSeconds());
  }

  private boolean isAbsent(String pod, Duration at) {
    return pod.equals(absentPods.get(at));
  }

  private int members(Duration at) {
    return absentPods.containsKey(at) ? size - 1 : size;
  }

  private int used(Duration at) {
    return holds ? USED_PERCENT + (int) at.toMinutes() / 30 : USED_PERCENT * size / members(at);
  }
}
