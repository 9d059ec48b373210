package io.acko.domain.disruption;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.SuccessorStorage;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.Journal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Builds clusters that store their records on PVCs, and takes them through failures. */
final class PersistentClusters {
  static final String MIGRATIONS = "statistics/migrate_partitions_remaining";

  private PersistentClusters() {}

  /** Returns a cluster whose third pod was removed, while the other two copy its records. */
  static TestCluster scalingDown(boolean wasReady) {
    return scalingDown(3, wasReady);
  }

  /** Returns a cluster whose last pod was removed, while the others copy its records. */
  static TestCluster scalingDown(int size, boolean wasReady) {
    String last = "demo-0-" + (size - 1);
    TestCluster cluster = stable(size, 2).withSpec(spec(size - 1, 2));
    Disruption removal =
        new Disruption(
            DisruptionRequest.scaleDown("demo-0", size, last).type(),
            cluster.safety().uids(List.of(last)),
            wasReady,
            TestCluster.KEY,
            cluster.now(),
            Disruption.Stage.STARTED);
    return cluster
        .operatorState(cluster.operatorState().withJournal(_ -> new Journal(List.of(removal))))
        .replicas("demo-0", size - 1)
        .without(last)
        .joined("A1")
        .reporting(MIGRATIONS, "7");
  }

  static ClusterSpec spec(int size, int replicas) {
    return TestCluster.withReplicationFactor(Clusters.persistent(size), replicas);
  }

  static TestCluster stable(int size, int replicas) {
    TestCluster cluster = TestCluster.stable(Clusters.persistent(size), replicas).withPvcs();
    cluster.reconcile();
    return cluster.status(Statuses.applied(cluster.status(), cluster.spec().document()));
  }

  static void join(TestCluster cluster, String... pods) {
    Stream.of(pods).forEach(pod -> cluster.addPod(pod, 0, "A1"));
    cluster.joined("A1").reporting(MIGRATIONS, "7").withPvcs().reconcile();
  }

  static void migrating(TestCluster cluster, String key) {
    cluster.later(Duration.ofSeconds(5)).joined(key).reporting(MIGRATIONS, "7").reconcile();
  }

  static void recovered(TestCluster cluster, String key) {
    cluster.later(Duration.ofSeconds(5)).joined(key).reconcile();
  }

  /** Makes the running servers orphans, as when fewer of them run than their minimum. */
  static TestCluster withoutCluster(TestCluster cluster) {
    return cluster
        .reporting("statistics/cluster_is_member", "false")
        .reporting("statistics/cluster_key", "0")
        .reporting("statistics/cluster_size", "0");
  }

  static ObservedObject pvc(TestCluster cluster, String pod) {
    return cluster.observed().object(ObjectNames.pvc("data", pod)).orElseThrow();
  }

  static void loseVolume(TestCluster cluster, String pod) {
    cluster.withoutObject(pvc(cluster, pod).ref());
  }

  static void replaceWithEmptyPod(TestCluster cluster, String pod) {
    ObservedObject old = pvc(cluster, pod);
    cluster.withObject(
        new ObservedObject(
            old.ref(),
            new Uid("new-" + pod),
            old.version(),
            Optional.empty(),
            /* terminating= */ false,
            old.body()));
    cluster.addPod(pod, 0, "A1");
  }

  static List<String> pods(String ordinals) {
    return Stream.of(ordinals.split(" ")).map(ordinal -> "demo-0-" + ordinal).toList();
  }

  static NamespaceRecords records(TestCluster cluster) {
    return records(cluster, "test");
  }

  static NamespaceRecords records(TestCluster cluster, String namespace) {
    return cluster.safety().records().of(namespace).orElseThrow();
  }

  /** Returns the holders that each may have the only copy of some record. */
  static List<String> withSingleCopies(NamespaceRecords records) {
    return records.holders().stream()
        .filter(pod -> records.couldHoldAllCopies(List.of(pod)))
        .toList();
  }

  static Optional<String> lossOnStop(TestCluster cluster) {
    return SuccessorStorage.lossOnStop(cluster.safety().evicting(pods("0")), "test");
  }

  static ClusterSpec edited(ClusterSpec spec, String patch) {
    return ClusterSpec.read(spec.document().overlaidBy(Doc.of(patch)));
  }
}
