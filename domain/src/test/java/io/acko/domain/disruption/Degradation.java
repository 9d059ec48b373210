package io.acko.domain.disruption;

import io.acko.domain.BackupFixtures;
import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.KubernetesNodeHealth.State;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.LostNode;
import io.acko.domain.status.RestartReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** A change that makes one value of a test cluster bad or unknown. */
record Degradation(String name, Consumer<TestCluster> change) {

  /** Info values that must block a disruption. */
  private static final Map<String, String> NEGATIVE = new LinkedHashMap<>();

  /** Info values that must block only a scale-down. */
  private static final Map<String, String> NEGATIVE_FOR_REMOVAL = new LinkedHashMap<>();

  static {
    NEGATIVE.put("statistics/cluster_size", "7");
    NEGATIVE.put("statistics/cluster_key", "BAD");
    NEGATIVE.put("statistics/cluster_integrity", "false");
    NEGATIVE.put("statistics/cluster_is_member", "false");
    NEGATIVE.put("statistics/cluster_duplicate_nodes", "A1");
    NEGATIVE.put("statistics/migrate_allowed", "false");
    NEGATIVE.put("statistics/migrate_partitions_remaining", "1");
    NEGATIVE.put("partition-generation", "-1");
    NEGATIVE.put("cluster-stable", "ERROR:7:unstable cluster");
    NEGATIVE.put("namespaces", "test;other");
    NEGATIVE.put("namespace/test/ns_cluster_size", "7");
    NEGATIVE.put("namespace/test/effective_replication_factor", "0");
    NEGATIVE.put("namespace/test/replication-factor", "0");
    NEGATIVE.put("namespace/test/dead_partitions", "1");
    NEGATIVE.put("namespace/test/unavailable_partitions", "1");
  }

  private static final Map<String, String> NEGATIVE_BUT_FOR_REPAIR =
      Map.of(
          "namespace/test/clock_skew_stop_writes", "true",
          "namespace/test/stop_writes", "true");

  static {
    NEGATIVE_FOR_REMOVAL.put("namespace/test/data_total_bytes", "1000");
    NEGATIVE_FOR_REMOVAL.put("namespace/test/data_used_bytes", "99999999999");
    NEGATIVE_FOR_REMOVAL.put("namespace/test/data_avail_pct", "5");
    NEGATIVE_FOR_REMOVAL.put("namespace/test/storage-engine.stop-writes-avail-pct", "99");
    NEGATIVE_FOR_REMOVAL.put("namespace/test/storage-engine.stop-writes-used-pct", "1");
  }

  /** Returns the changes that must block a restart. */
  static List<Degradation> ofRestart(TestCluster cluster) {
    List<Degradation> all = new ArrayList<>();
    for (String pod : cluster.podNames()) {
      all.addAll(ofServer(pod, NEGATIVE));
      NEGATIVE_BUT_FOR_REPAIR.forEach(
          (fact, value) -> {
            all.add(negative(pod, fact, value));
            all.add(unknown(pod, fact));
          });
      all.addAll(ofPod(pod));
      // The last pod is the target. Its server is judged by its answers, even if it is not ready.
      if (!pod.equals(cluster.podNames().getLast())) {
        all.add(
            new Degradation(pod + " is joining", at -> ifThere(at, pod, TestCluster.Pod::joining)));
      }
    }
    all.addAll(ofTime());
    all.add(runningBackup());
    return all;
  }

  /** Returns the changes that must block hibernation. */
  static List<Degradation> ofHibernation(TestCluster cluster) {
    List<Degradation> all = new ArrayList<>(ofTime());
    all.add(runningBackup());
    for (String pod : cluster.podNames()) {
      all.addAll(ofServer(pod, NEGATIVE));
      all.addAll(ofPod(pod));
    }
    return all;
  }

  /** Returns the changes that must block a scale-down. */
  static List<Degradation> ofRemoval(TestCluster cluster, String subject) {
    List<Degradation> all = new ArrayList<>(ofRestart(cluster));
    for (String pod : cluster.podNames()) {
      if (!pod.equals(subject)) {
        all.addAll(ofServer(pod, NEGATIVE_FOR_REMOVAL));
        all.add(
            new Degradation(
                pod + " still has a high min-cluster-size",
                changed ->
                    answer(changed, pod, facts -> facts.set("service/min-cluster-size", "3"))));
      }
      all.add(unknown(pod, "namespace/test/data_used_bytes"));
      all.add(unknown(pod, "namespace/test/master_objects"));
    }
    return all;
  }

  /** Returns the changes that must block the repair of a pod whose server may be running. */
  static List<Degradation> ofRepair(TestCluster cluster, String subject) {
    List<Degradation> all = ofOtherPods(cluster, subject);
    all.add(
        new Degradation(
            subject + " may run", at -> at.pod(subject).server(ServerContainerState.UNKNOWN)));
    all.add(new Degradation(subject + " goes", at -> at.pod(subject).terminating()));
    return all;
  }

  /** Returns the changes that must block the replacement of a pod on the lost node {@code c}. */
  static List<Degradation> ofLostPod(TestCluster cluster, String subject) {
    List<Degradation> all = ofOtherPods(cluster, subject);
    all.add(negative("demo-0-0", "statistics/cluster_size", "" + cluster.podNames().size()));
    all.add(new Degradation("the node was just lost", at -> node(at, State.UNREACHABLE, at.now())));
    all.add(new Degradation("the kubelet reports", at -> node(at, State.NOT_READY, Clusters.NOON)));
    return all;
  }

  /** Sets the state of the Kubernetes node {@code c}. */
  static TestCluster node(TestCluster cluster, State state, Instant since) {
    Reading<KubernetesNodeHealth> health =
        new Reading.Known<>(new KubernetesNodeHealth("c", state, Optional.of(since), false));
    return cluster.withUnwatched(
        new UnwatchedResources(
            new TreeMap<>(),
            new Reading.Unknown<>("not queried"),
            new TreeMap<>(),
            Map.of(),
            new Reading.Unknown<>("not queried"),
            new TreeMap<>(Map.of("c", health)),
            new TreeMap<>()));
  }

  private static List<Degradation> ofOtherPods(TestCluster cluster, String subject) {
    List<Degradation> all = new ArrayList<>();
    for (String pod : cluster.podNames()) {
      if (!pod.equals(subject)) {
        all.addAll(ofServer(pod, NEGATIVE));
        all.addAll(ofPod(pod));
        all.add(
            new Degradation(
                pod + " left before",
                at ->
                    at.operatorState(
                        at.operatorState()
                            .withDisruption(
                                state ->
                                    state.withLostNodes(
                                        Map.of(
                                            pod,
                                            new LostNode(
                                                new Uid("old"), "0LD", Clusters.NOON, false)))))));
      }
    }
    return all;
  }

  private static List<Degradation> ofServer(String pod, Map<String, String> negative) {
    List<Degradation> all = new ArrayList<>();
    negative.forEach(
        (fact, value) -> {
          all.add(negative(pod, fact, value));
          all.add(unknown(pod, fact));
        });
    return all;
  }

  private static Degradation negative(String pod, String fact, String value) {
    return new Degradation(
        pod + ": " + fact + " is " + value, at -> answer(at, pod, facts -> facts.set(fact, value)));
  }

  private static Degradation unknown(String pod, String fact) {
    return new Degradation(
        pod + ": " + fact + " is not reported", at -> answer(at, pod, facts -> facts.omit(fact)));
  }

  /** Does nothing if the node is unreachable. */
  private static void answer(
      TestCluster cluster, String pod, Consumer<io.acko.domain.FakeInfoResponses> change) {
    if (cluster.podNames().contains(pod) && cluster.pod(pod).isAnswering()) {
      change.accept(cluster.pod(pod).responses());
    }
  }

  private static List<Degradation> ofPod(String pod) {
    List<Degradation> all = new ArrayList<>();
    for (ServerContainerState state : ServerContainerState.values()) {
      if (state != ServerContainerState.READY && state != ServerContainerState.JOINING) {
        all.add(
            new Degradation(
                pod + " is " + state, at -> ifThere(at, pod, one -> one.server(state))));
      }
    }
    all.add(new Degradation(pod + " goes", at -> ifThere(at, pod, TestCluster.Pod::terminating)));
    all.add(
        new Degradation(pod + " is silent", at -> ifThere(at, pod, TestCluster.Pod::unreachable)));
    all.add(new Degradation(pod + " is missing", at -> at.without(pod)));
    return all;
  }

  private static void ifThere(TestCluster cluster, String pod, Consumer<TestCluster.Pod> change) {
    if (cluster.podNames().contains(pod)) {
      change.accept(cluster.pod(pod));
    }
  }

  private static List<Degradation> ofTime() {
    return List.of(
        new Degradation("the spec is not observed", at -> at.observedGeneration(0)),
        new Degradation("a controller is behind", TestCluster::withUnobservedStatefulSets),
        new Degradation(
            "the cluster is paused", at -> at.withSpec(with(at.spec(), "paused", true))),
        new Degradation("a pod too many is there", at -> at.addPod("demo-0-7", 0, TestCluster.KEY)),
        new Degradation("another pod is under way", Degradation::busy));
  }

  private static Degradation runningBackup() {
    return new Degradation(
        "a backup is running",
        at ->
            at.withBackups(
                BackupFixtures.backup("b", BackupFixtures.status(BackupPhase.RUNNING, ""))));
  }

  private static void busy(TestCluster cluster) {
    Disruption other =
        new Disruption(
            new DisruptionType.Restart(RestartReason.MANUAL_RESTART),
            new TreeMap<>(Map.of("demo-0-9", new Uid("gone"))),
            true,
            "0LD",
            Clusters.NOON,
            Disruption.Stage.STARTED);
    cluster.operatorState(
        cluster.operatorState().withJournal(journal -> journal.withRecorded(other)));
  }

  static ClusterSpec with(ClusterSpec spec, String field, boolean value) {
    return ClusterSpec.read(spec.document().with(field, JsonValue.of(value)));
  }
}
