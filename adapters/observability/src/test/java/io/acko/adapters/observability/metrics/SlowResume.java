package io.acko.adapters.observability.metrics;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The scrapes of a hibernation and a resume, as the real planner performs them. One server loads
 * its records for much longer than the others, which wait for it outside any cluster.
 */
final class SlowResume {
  private static final List<String> PODS = List.of("demo-0-0", "demo-0-1", "demo-0-2");
  private static final ClusterSpec SPEC = Clusters.persistent(PODS.size());
  private static final Duration HIBERNATE = Duration.ofMinutes(2);
  private static final Duration STOPPED = Duration.ofMinutes(6);
  private static final Duration RESUME = Duration.ofMinutes(30);
  private static final Duration PODS_CREATED = RESUME.plusMinutes(1);
  private static final Duration OTHERS_LOADED = RESUME.plusMinutes(5);
  private static final Duration FIRST_LOADED = RESUME.plusMinutes(55);

  private final TestCluster cluster = TestCluster.stable(SPEC).withPvcs();
  private final ScrapeRecording operator;

  SlowResume() {
    operator = ScrapeRecording.ofOperator(cluster, this::advance);
  }

  ScrapeRecording operator() {
    return operator;
  }

  List<ScrapeRecording> exporters() {
    return IntStream.range(0, PODS.size()).mapToObj(SlowResume::exporter).toList();
  }

  /** A pod that does not exist is no target. */
  private static ScrapeRecording exporter(int ordinal) {
    Duration loaded = ordinal == 0 ? FIRST_LOADED : OTHERS_LOADED;
    return ScrapeRecording.ofExporter(ordinal, PODS.size())
        .up(at -> isBetween(at, STOPPED, PODS_CREATED) ? Double.NaN : 1)
        .with("aerospike_node_up", at -> isBetween(at, STOPPED, loaded) ? 0 : 1)
        .with(
            "aerospike_node_stats_cluster_size",
            at -> {
              if (isBetween(at, STOPPED, loaded)) {
                return Double.NaN;
              }
              return isBetween(at, loaded, FIRST_LOADED) ? 0 : PODS.size();
            });
  }

  private void advance(Duration at) {
    if (at.equals(HIBERNATE)) {
      JsonObject lifecycle = JsonObject.build().put("hibernated", true).build();
      cluster.withSpec(ClusterSpec.read(SPEC.document().with("lifecycle", lifecycle)));
    } else if (at.equals(STOPPED)) {
      PODS.forEach(cluster.replicas("demo-0", 0)::without);
    } else if (at.equals(RESUME)) {
      cluster.withUnappliedSpec(SPEC);
    } else if (at.equals(PODS_CREATED)) {
      for (String pod : PODS) {
        cluster
            .addPod(pod, 0, "0")
            .restartContainer()
            .createdAt(cluster.now())
            .server(ServerContainerState.RUNNING);
      }
    } else if (at.equals(OTHERS_LOADED)) {
      PODS.stream().skip(1).forEach(pod -> cluster.pod(pod).joining());
      cluster.reporting("statistics/cluster_size", "0");
    } else if (at.equals(FIRST_LOADED)) {
      PODS.forEach(pod -> cluster.pod(pod).server(ServerContainerState.READY));
      cluster.joined("ABA");
    }
  }

  private static boolean isBetween(Duration at, Duration begin, Duration end) {
    return at.compareTo(begin) >= 0 && at.compareTo(end) < 0;
  }
}
