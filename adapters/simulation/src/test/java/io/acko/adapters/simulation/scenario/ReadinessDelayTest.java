package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.DataPath;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the time from a server accepting writes to its pod being ready, using the probe periods
 * of the generated StatefulSet.
 */
class ReadinessDelayTest {
  private static final Duration STEP = Duration.ofMillis(50);
  private static final Duration BOUND = Duration.ofSeconds(2).plus(STEP);

  private static final class ProbedPod {
    private final Instant first;

    private Optional<Instant> usable = Optional.empty();
    private Optional<Instant> ready = Optional.empty();
    private long probes;

    ProbedPod(Instant first) {
      this.first = first;
    }

    boolean isDue(Instant now, Duration period) {
      return !now.isBefore(first.plus(period.multipliedBy(probes)));
    }
  }

  private final TreeMap<String, ProbedPod> pods = new TreeMap<>();

  @ParameterizedTest
  @ValueSource(ints = {0, 300, 600, 900, 1_200, 1_500, 1_800})
  void readyWithinTwoSecondsAfterFirstWrite(int firstProbe) {
    WhiteBoxCluster cluster = new WhiteBoxCluster(firstProbe + 1, MeshSettings.measured());
    cluster.run(_ -> assertReadyInTime(cluster, firstProbe));
  }

  private void assertReadyInTime(WhiteBoxCluster cluster, int firstProbe) {
    SimulationEnvironment env = cluster.env();
    cluster.spec().size(3);
    cluster.create();

    for (int i = 0; i < 12_000 && !isOver(); i++) {
      cluster.advance(STEP);
      env.user().pods().forEach(pod -> look(env, pod, Duration.ofMillis(firstProbe)));
    }

    List<Duration> delays = new ArrayList<>();
    pods.values()
        .forEach(
            seen ->
                delays.add(Duration.between(seen.usable.orElseThrow(), seen.ready.orElseThrow())));
    assertThat(delays)
        .hasSize(3)
        .allSatisfy(delay -> assertThat(delay).isBetween(STEP.negated(), BOUND));
  }

  private boolean isOver() {
    return pods.size() == 3
        && pods.values().stream()
            .allMatch(seen -> seen.ready.isPresent() && seen.usable.isPresent());
  }

  private void look(SimulationEnvironment env, StoredObject pod, Duration firstProbe) {
    Instant now = env.engine().now();
    if (!pod.pod().running()) {
      return;
    }
    ProbedPod seen =
        pods.computeIfAbsent(pod.key().name(), _ -> new ProbedPod(now.plus(firstProbe)));
    if (seen.usable.isEmpty() && takesAWrite(env, pod)) {
      seen.usable = Optional.of(now);
    }
    Duration startup = period(env, "startupProbe");

    if (seen.ready.isEmpty() && seen.isDue(now, startup)) {
      seen.probes++;

      boolean serves =
          answer(env, pod, "partition-generation")
              .filter(reported -> !reported.startsWith("-"))
              .isPresent();
      seen.ready = serves ? Optional.of(now) : Optional.empty();
    }
  }

  private static boolean takesAWrite(SimulationEnvironment env, StoredObject pod) {
    return env.aerospike()
        .through(pod.key(), "test")
        .map(path -> path.write("probe-" + pod.key().name(), "1", 1))
        .filter(DataPath.Write.Acked.class::isInstance)
        .isPresent();
  }

  private static Optional<String> answer(
      SimulationEnvironment env, StoredObject pod, String command) {
    return env.aerospike()
        .info(pod.key(), command)
        .filter(reported -> !reported.startsWith("ERROR"));
  }

  private static Duration period(SimulationEnvironment env, String probe) {
    StoredObject set = env.kubernetes().store().list("StatefulSet").iterator().next();
    JsonObject server = set.spec().map("template").map("spec").list("containers").maps().getFirst();
    return Duration.ofSeconds(
        server.map(probe).get("periodSeconds").flatMap(JsonValue::asInteger).orElseThrow());
  }
}
