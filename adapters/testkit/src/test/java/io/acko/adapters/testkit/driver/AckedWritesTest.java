package io.acko.adapters.testkit.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.Seed;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that the simulation tracks acknowledged writes and detects their loss. */
class AckedWritesTest {
  private static final List<String> FOUR = List.of("A1", "A2", "A3", "A4");
  private static final int KEYS = 400;

  private final VirtualClusterDriver body = new VirtualClusterDriver(41);
  private final TreeSet<String> up = new TreeSet<>();
  private final SimulatedClient client = new SimulatedClient("test", this::connection);

  private Optional<DataPath> connection() {
    return up.stream().map(body::path).flatMap(Optional::stream).findFirst();
  }

  private void start(String id, boolean onFile) {
    body.start(id, ClusterDriver.conf(id, 2, onFile));
    up.add(id);
  }

  private void stop(String id) {
    up.remove(id);
    body.stop(id);
  }

  private void writeAll(String value) {
    for (int i = 0; i < KEYS; i++) {
      var _ = client.write("key-" + i, value + "-" + i, body.now());
    }
  }

  /** Waits until all nodes report the same stable cluster key. */
  private void untilStable() {
    for (int i = 0; i < 600 && !isStable(); i++) {
      body.advance(200);
    }
    assertThat(isStable()).isTrue();
  }

  private boolean isStable() {
    List<String> keys =
        up.stream().map(id -> body.ask(id, "cluster-stable:size=" + up.size())).distinct().toList();
    return keys.size() == 1 && !keys.getFirst().startsWith("ERROR");
  }

  private void four(boolean onFile) {
    FOUR.forEach(id -> start(id, onFile));
    body.advance(3_000);
    untilStable();
    writeAll("first");
    assertThat(client.acknowledged()).isEqualTo(KEYS);
  }

  @Test
  void restartThatWaitsForMigrationsLosesNothing() {
    four(false);
    for (String id : FOUR) {
      stop(id);
      body.advance(3_500);
      untilStable();
      start(id, false);
      body.advance(3_500);
      untilStable();
    }
    assertThat(client.lost()).isEmpty();
  }

  @Test
  void restartDuringMigrationsLosesRecordsSilently() {
    four(false);
    for (String id : FOUR) {
      stop(id);
      body.advance(500);
      start(id, false);
      body.advance(1_000);
    }
    body.advance(3_000);
    untilStable();

    assertThat(client.lost()).isNotEmpty().hasSizeLessThan(KEYS + 1);
    assertThat(client.audit()).hasSize(KEYS).noneMatch(AuditResult.Unknown.class::isInstance);
    for (String id : FOUR) {
      assertThat(body.ask(id, "namespace/test"))
          .contains("dead_partitions=0;unavailable_partitions=0;");
    }
  }

  @Test
  void fileStorageSurvivesFullShutdown() {
    four(true);
    FOUR.forEach(this::stop);
    assertThat(client.audit()).hasSize(KEYS).allMatch(AuditResult.Unknown.class::isInstance);
    body.advance(5_000);
    FOUR.forEach(id -> start(id, true));
    body.advance(4_000);
    untilStable();
    assertThat(client.lost()).isEmpty();
  }

  @Test
  void writesToUndetectedDeadNodeAreInDoubt() {
    four(false);
    stop("A2");
    body.advance(400);
    long acknowledged = 0;
    for (int i = 0; i < KEYS; i++) {
      acknowledged += client.write("key-" + i, "second", body.now()) instanceof Write.Acked ? 1 : 0;
    }
    assertThat(acknowledged).isBetween(100L, 300L);
    body.advance(3_000);
    untilStable();
    assertThat(client.lost()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6})
  @Tag("full")
  void singleNodeFailuresLoseNoAcknowledgedWrite(long seed) {
    RandomStream random = new Seed(seed).stream("losses");
    four(random.happens(0.5));
    for (int round = 0; round < 6; round++) {
      String id = FOUR.get(random.nextInt(FOUR.size()));
      boolean onFile = random.happens(0.5);
      stop(id);
      body.advance(random.nextInt(4_000));
      writeAll("round-" + round);
      body.advance(3_000);
      untilStable();
      start(id, onFile);
      body.advance(random.nextInt(3_000));
      writeAll("again-" + round);
      body.advance(3_500);
      untilStable();
      assertThat(client.lost()).isEmpty();
    }
  }
}
