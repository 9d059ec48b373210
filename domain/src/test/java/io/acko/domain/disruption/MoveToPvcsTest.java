package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.edited;
import static io.acko.domain.disruption.PersistentClusters.holders;
import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.StorageSnapshot;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests which records are protected while a rolling restart moves a namespace to PVCs. */
class MoveToPvcsTest {
  private static final String IN_MEMORY =
      "{name: test, storage-engine: {type: memory, data-size: 1G}}";
  private static final String ON_PVC =
      "{name: test, storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 1G}}";
  private static final String OTHER =
      "{name: other, storage-engine: {type: device, file: /opt/aerospike/data/other.dat, filesize: 1G}}";

  @Test
  void minimumBeginsWithTheFirstPodThatHasMoved() {
    assertThat(minimum(moving(with(IN_MEMORY), with(ON_PVC), List.of()))).isEqualTo(1);
    assertThat(minimum(moving(with(IN_MEMORY), with(ON_PVC), pods("2")))).isEqualTo(2);
  }

  @Test
  void onlyAPodThatHasMovedKeepsItsRecordsWhenItStops() {
    TestCluster cluster = moving(with(IN_MEMORY), with(ON_PVC), pods("2"));

    cluster.without("demo-0-1").without("demo-0-2");

    assertThat(holders(cluster).intact()).isEqualTo(pods("0 2"));
  }

  @Test
  void revertEndsTheMinimum() {
    assertThat(minimum(moving(with(IN_MEMORY), with(IN_MEMORY), pods("2")))).isEqualTo(1);
  }

  @Test
  void fileThatTheAppliedSpecIgnoresAtStartIsNoSignOfAMove() {
    ClusterSpec ignoring = with(ON_PVC.replace("filesize", "cold-start-empty: true, filesize"));

    assertThat(minimum(moving(ignoring, with(ON_PVC), pods("0 1 2")))).isEqualTo(1);
  }

  @Test
  void clusterWaitsForAPodThatHasNotMovedIfItStoresAnotherNamespace() {
    TestCluster cluster = moving(with(IN_MEMORY, OTHER), with(ON_PVC, OTHER), pods("2"));

    cluster.without("demo-0-0").without("demo-0-1");

    assertThat(holders(cluster).intact()).isEqualTo(pods("0 1 2"));
  }

  /** Returns three pods that were last stable when these pods had their file on a PVC. */
  private static TestCluster moving(ClusterSpec applied, ClusterSpec desired, List<String> moved) {
    TestCluster cluster = TestCluster.stable(desired).withPvcs();
    cluster.status(Statuses.applied(cluster.status(), applied.document()));
    StableClusterSnapshot stable = cluster.operatorState().disruption().lastStable().orElseThrow();
    TreeMap<String, String> files = new TreeMap<>(stable.storage().dataFiles());
    cluster.podNames().stream()
        .filter(pod -> !moved.contains(pod))
        .forEach(pod -> files.put(StorageSnapshot.fileKey(pod, "test"), ""));
    TreeMap<String, Integer> replicas = new TreeMap<>();
    ServerConfig.namespaceNames(desired).forEach(name -> replicas.put(name, 2));
    StorageSnapshot storage =
        new StorageSnapshot(
            replicas, stable.storage().containers(), stable.storage().pvcs(), files);
    return cluster.operatorState(
        cluster
            .operatorState()
            .withDisruption(state -> state.withStable(stable.withStorage(storage))));
  }

  private static ClusterSpec with(String... namespaces) {
    return edited(
        spec(3, 2),
        "{aerospikeConfig: {namespaces: [%s]}}".formatted(String.join(",", namespaces)));
  }

  private static int minimum(TestCluster cluster) {
    return MinClusterSize.of(cluster.safety()).size();
  }
}
