package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.List;

/** The steps of a cluster with PVCs that hibernates and resumes under client writes. */
final class Hibernations {
  private Hibernations() {}

  /** Its client rewrites keys often, so that an isolated node would create conflicting versions. */
  static WhiteBoxCluster cluster(long seed) {
    return new WhiteBoxCluster(seed, MeshSettings.slow()).withTraffic(400, Duration.ofMillis(100));
  }

  static void start(WhiteBoxCluster cluster) {
    // Only with this policy can a partial cluster lose writes.
    cluster.spec().pvcs(true).conflictsByGeneration();
    cluster.start().startTraffic().advance(Duration.ofMinutes(2));
  }

  static void hibernate(WhiteBoxCluster cluster) {
    cluster.edit(spec -> spec.hibernated(true)).awaitPhase(ClusterPhase.HIBERNATED);
    assertThat(cluster.pods()).isEmpty();
  }

  /**
   * Returns the records that cannot be read right after the first write, before a rewrite hides
   * them.
   */
  static List<AuditResult> resume(WhiteBoxCluster cluster) {
    long before = cluster.client().acknowledged();
    cluster
        .edit(spec -> spec.hibernated(false))
        .await(() -> cluster.client().acknowledged() > before);
    List<AuditResult> missing =
        cluster.client().client().audit().stream()
            .filter(result -> !(result instanceof AuditResult.Kept))
            .toList();
    cluster.awaitReady();
    return missing;
  }
}
