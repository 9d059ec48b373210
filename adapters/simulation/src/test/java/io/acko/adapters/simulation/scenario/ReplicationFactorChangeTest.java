package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of the replication factor has ended when every server uses the new factor. */
@Tag("full")
@SimulationTest
class ReplicationFactorChangeTest {
  private static final List<String> PODS = List.of("demo-0-0", "demo-0-1", "demo-0-2");
  private static final Duration SHORT_STALL = Duration.ofSeconds(45);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(1);

  /** In seed 1457, the restarts that postponed a lower factor had left nothing else to wait for. */
  @ParameterizedTest(name = "from {0} to {1}, with a restart: {2}")
  @CsvSource({"2, 1, true", "3, 2, false", "2, 3, false", "2, 3, true"})
  void phaseIsCompletedOnlyWhenTheFactorIsInEffect(int from, int to, boolean restarts) {
    cluster.spec().dynamicConfig(true).replicationFactor(from);
    cluster.withTimeout(Duration.ofMinutes(15)).start();

    cluster.edit(spec -> (restarts ? spec.pullSecret("other") : spec).replicationFactor(to));
    cluster.await(() -> cluster.phase() != ClusterPhase.COMPLETED);
    cluster.await(() -> cluster.phase() == ClusterPhase.COMPLETED);

    assertThat(PODS)
        .allSatisfy(
            pod ->
                assertThat(info(pod, "namespace/test"))
                    .contains("effective_replication_factor=" + to));
    assertThat(PODS)
        .allSatisfy(
            pod -> assertThat(info(pod, "statistics")).contains("migrate_partitions_remaining=0"));
    int lines = cluster.timeline().size();
    cluster.advance(Duration.ofMinutes(2));
    assertThat(cluster.timeline().stream().skip(lines)).noneMatch(line -> line.contains(" phase "));
  }

  /** The last pod has the highest node ID, and so becomes the principal. */
  @ParameterizedTest
  @ValueSource(strings = {"demo-0-0", "demo-0-2"})
  void serverWithAnOldFactorIsReplacedAtOnce(String pod) {
    lowerFactor();
    List<String> before = cluster.podUids();

    restartWithOldFactor(pod);

    assertStallEndsSoon();
    cluster.awaitReady();
    assertThat(cluster.podUids()).filteredOn(uid -> !before.contains(uid)).hasSize(1);
  }

  @Test
  void twoServersWithAnOldFactorDoNotWaitForEachOther() {
    lowerFactor();

    restartWithOldFactor("demo-0-0", "demo-0-1");

    cluster.advance(SHORT_STALL);
    assertStallEndsSoon();
    cluster.awaitReady();
  }

  private void lowerFactor() {
    cluster.spec().replicationFactor(3).dynamicConfig(true);
    cluster.start();
    cluster.edit(spec -> spec.replicationFactor(2)).awaitReady();
    cluster.advance(Duration.ofMinutes(2));
  }

  /** Gives the servers the old factor before they join, as a late copy of the ConfigMap does. */
  private void restartWithOldFactor(String... pods) {
    List<String> starting = new ArrayList<>(List.of(pods));
    starting.forEach(cluster::crashPod);
    while (!starting.isEmpty()) {
      cluster.advance(Duration.ofMillis(50));
      for (String pod : List.copyOf(starting)) {
        if (server(pod).filter(Server::isOpen).isPresent()) {
          info(pod, "set-config:context=namespace;namespace=test;replication-factor=3");
          starting.remove(pod);
        }
      }
    }
    cluster.advance(Duration.ofSeconds(4));
    assertThat(info(pods[0], "statistics")).contains("cluster_size=0", "migrate_allowed=false");
  }

  private void assertStallEndsSoon() {
    Set<Reason> reported = EnumSet.noneOf(Reason.class);
    Duration limit = cluster.elapsed().plus(SHORT_STALL);
    while (!PODS.stream().allMatch(this::hasJoined)) {
      assertThat(cluster.elapsed())
          .as(() -> String.join("\n", cluster.timeline()))
          .isLessThan(limit);
      cluster.advance(Duration.ofMillis(200));
      cluster.status().problems().stream().map(Problem::reason).forEach(reported::add);
    }
    assertThat(reported).doesNotContain(Reason.CLUSTER_NOT_FORMING, Reason.FOREIGN_NODE);
  }

  private boolean hasJoined(String pod) {
    return server(pod)
        .map(Server::clusterView)
        .filter(view -> view.size() == PODS.size() && view.migrateAllowed())
        .isPresent();
  }

  private Optional<Server> server(String pod) {
    return cluster.env().aerospike().server(key(pod));
  }

  private String info(String pod, String command) {
    return cluster.env().aerospike().info(key(pod), command).orElseThrow();
  }

  private static ObjectKey key(String pod) {
    return new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), pod);
  }
}
