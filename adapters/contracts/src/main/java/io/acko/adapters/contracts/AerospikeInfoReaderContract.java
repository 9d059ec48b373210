package io.acko.adapters.contracts;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterStableResponse;
import io.acko.domain.observation.ObservedNamespace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** The contract of every {@link AerospikeInfoReader} implementation. */
public abstract class AerospikeInfoReaderContract {

  protected abstract AerospikeInfoReader probe();

  /** Returns a stable cluster of three nodes. */
  protected abstract List<AerospikeEndpoint> threeServers();

  /** Makes a node accept connections without responding. */
  protected abstract void mute(AerospikeEndpoint server);

  /** Returns an address without a listener. */
  protected abstract AerospikeEndpoint closedPort();

  /** Returns the request timeout. */
  protected Duration within() {
    return Duration.ofMillis(700);
  }

  @Test
  void nodesAgreeOnClusterSizeAndKey() {
    List<AerospikeNodeInfo> nodes = known(ask(threeServers()));

    assertThat(nodes).hasSize(3).allMatch(node -> node.membership().size().is(3));
    assertThat(nodes.stream().map(node -> node.membership().key().known().orElseThrow()).distinct())
        .hasSize(1);
    assertThat(nodes.stream().map(node -> node.nodeId().known().orElseThrow()).distinct())
        .hasSize(3);
  }

  @Test
  void stableClusterReportsAllSafetyCheckInputs() {
    for (AerospikeNodeInfo node : known(ask(threeServers()))) {
      assertThat(node.membership().unknown()).isEmpty();
      assertThat(node.membership().integrity().is(true)).isTrue();
      assertThat(node.membership().member().is(true)).isTrue();
      assertThat(node.membership().stability())
          .isEqualTo(node.membership().key().map(key -> new ClusterStableResponse.Stable(3, key)));
      assertThat(node.migrations().allowed().is(true)).isTrue();
      assertThat(node.migrations().partitionsRemaining().is(0L)).isTrue();
      assertThat(node.migrations().partitionGeneration().known().orElseThrow())
          .isGreaterThanOrEqualTo(0);
      assertThat(node.build().known().orElseThrow()).startsWith("8.");
      assertThat(node.endpoints().known().orElseThrow()).isNotEmpty();
      assertThat(node.host().clockSkew().known()).isPresent();
      assertThat(node.host().freeMemoryPercent().known()).isPresent();
      assertThat(node.namespaces().known().orElseThrow())
          .isNotEmpty()
          .allSatisfy((_, namespace) -> leavesNothingOpen(namespace));
    }
  }

  /**
   * Asserts that the Aerospike namespace is healthy, and that its statistics and limits are known.
   */
  private static void leavesNothingOpen(ObservedNamespace namespace) {
    assertThat(namespace.clusterSize().is(3)).isTrue();
    assertThat(namespace.replicationFactor().known().orElseThrow()).isPositive();
    assertThat(namespace.configuredReplicationFactor().known()).isPresent();
    assertThat(namespace.objects().known()).isPresent();
    assertThat(namespace.masterObjects().known()).isPresent();
    assertThat(namespace.stopWrites().is(false)).isTrue();
    assertThat(namespace.clockSkewStopWrites().is(false)).isTrue();
    assertThat(namespace.partitions().unavailable().is(0L)).isTrue();
    assertThat(namespace.partitions().dead().is(0L)).isTrue();
    assertThat(namespace.partitions().fresh().known()).isPresent();
    assertThat(namespace.storage().totalBytes().known().orElseThrow()).isPositive();
    assertThat(namespace.storage().usedBytes().known()).isPresent();
    assertThat(namespace.storage().usedPercent().known()).isPresent();
    assertThat(namespace.storage().usedPercentLimit().known()).isPresent();
    assertThat(namespace.storage().availablePercent().known()).isPresent();
    assertThat(namespace.storage().availablePercentLimit().known()).isPresent();
    assertThat(namespace.storage().systemMemoryPercentLimit().known()).isPresent();
  }

  /**
   * The reader takes the number of queried nodes as the expected cluster size. Here it expects two
   * nodes, but the cluster has three.
   */
  @Test
  void unexpectedSizeIsNotStable() {
    for (AerospikeNodeInfo node : known(ask(threeServers().subList(0, 2)))) {
      assertThat(node.membership().size().is(3)).isTrue();
      assertThat(node.membership().stability().known().orElseThrow())
          .isInstanceOf(ClusterStableResponse.Unstable.class);
    }
  }

  @Test
  void unresponsiveNodeDoesNotAffectOthers() {
    List<AerospikeEndpoint> servers = threeServers();
    mute(servers.get(1));

    SortedMap<String, Reading<AerospikeNodeInfo>> readings = ask(servers);

    assertThat(readings.get(servers.get(1).pod())).isInstanceOf(Reading.Unknown.class);
    assertThat(readings.get(servers.get(0).pod())).isInstanceOf(Reading.Known.class);
    assertThat(readings.get(servers.get(2).pod())).isInstanceOf(Reading.Known.class);
  }

  @Test
  void closedPortIsUnknownWithReason() {
    List<AerospikeEndpoint> asked = new ArrayList<>(threeServers());
    asked.add(closedPort());

    SortedMap<String, Reading<AerospikeNodeInfo>> readings = ask(asked);

    assertThat(readings).hasSize(4);
    assertThat(requireNonNull(readings.get(closedPort().pod())).unknownReason().orElseThrow())
        .isNotBlank();
  }

  @Test
  void emptyNodeListReturnsNoReadings() {
    assertThat(ask(List.of())).isEmpty();
  }

  private SortedMap<String, Reading<AerospikeNodeInfo>> ask(List<AerospikeEndpoint> nodes) {
    return probe().read(nodes, within());
  }

  private static List<AerospikeNodeInfo> known(
      SortedMap<String, Reading<AerospikeNodeInfo>> readings) {
    return readings.values().stream().map(reading -> reading.known().orElseThrow()).toList();
  }
}
