package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import io.acko.adapters.simulation.aerospike.server.ClusteringTimings;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.domain.status.ChangeProgress;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares {@code status.progress} with what happens afterwards. */
@SimulationTest
class ProgressTest {

  private static final String IMAGE = "aerospike:ce-8.1.2.0";

  /** Migrations take about a minute for each pod. */
  private static final MeshSettings SERVERS =
      new MeshSettings(128, new ClusteringTimings(true), new MigrationRate(1_000_000, 0));

  /** The limit of the median error, as a share of the change, if each pod takes about as long. */
  private static final double SIMILAR_PODS = 0.15;

  /** The same without a comparable pod. Each removal moves more data than the one before. */
  private static final double DIFFERENT_PODS = 0.35;

  private record Written(Instant time, ChangeProgress progress) {}

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(1, SERVERS);
  private final List<Written> written = new ArrayList<>();

  private static Stream<Arguments> changes() {
    return Stream.of(
        change(
            "rolling restart", spec -> spec.image(IMAGE), SIMILAR_PODS, "1/4", "2/4", "3/4", "4/4"),
        change(
            "refill", spec -> spec.refillOperation("a"), SIMILAR_PODS, "1/4", "2/4", "3/4", "4/4"),
        change(
            "one pod",
            spec -> spec.operation("PodRestart", "a", "demo-0-1"),
            DIFFERENT_PODS,
            "1/1"),
        change("scale-down", spec -> spec.size(2), DIFFERENT_PODS, "1/2", "2/2"),
        change("scale-up", spec -> spec.size(6), DIFFERENT_PODS, "2/2"),
        change(
            "new rack", spec -> spec.racks(2), DIFFERENT_PODS, "4/8", "5/8", "6/8", "7/8", "8/8"));
  }

  private static Arguments change(
      String name, Consumer<SpecBuilder> edit, double medianError, String... pods) {
    return arguments(name, edit, medianError, List.of(pods));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("changes")
  @Tag("full")
  void countsThePodsAndEstimatesTheEnd(
      String name, Consumer<SpecBuilder> edit, double medianError, List<String> pods) {
    beginChange(edit);
    Instant begin = cluster.env().engine().now();
    cluster.awaitPhase(ClusterPhase.COMPLETED);
    Duration total = Duration.between(begin, cluster.env().engine().now());
    List<Double> errors = errors(total);

    System.out.println(
        name
            + ": "
            + total
            + ", "
            + written.size()
            + " writes, median error "
            + errors.get(errors.size() / 2)
            + ", largest "
            + errors.getLast());
    assertThat(counts()).endsWith(pods.toArray(String[]::new));
    assertThat(errors).hasSizeGreaterThan(2);
    assertThat(errors.get(errors.size() / 2)).as("median error").isLessThan(medianError);
    assertThat(errors.getLast()).as("largest error").isLessThan(0.5);
    // The copy of a pod's records and its fill each get four early writes with an estimate.
    assertThat(written).hasSizeLessThan((int) total.toSeconds() / 15 + 19 * pods.size());
    assertThat(cluster.status().progress()).isEmpty();
    assertNoWrites();
  }

  @Test
  @Tag("full")
  void newOperatorProcessContinuesTheCountAndTheEstimate() {
    beginChange(spec -> spec.image(IMAGE));
    cluster.await(() -> progress().filter(one -> one.currentPod() == 3).isPresent());
    cluster.stopOperator();
    written.clear();
    cluster.startOperator();
    cluster.awaitPhase(ClusterPhase.COMPLETED);

    assertThat(counts()).containsExactly("3/4", "4/4");
    assertThat(written.getFirst().progress().timeLeft()).isPresent();
  }

  @ParameterizedTest
  @CsvSource({"5, adding|waiting to add", "3, removing|waiting to remove"})
  @Tag("full")
  void saysWhatHappensToThePod(int size, String verb) {
    beginChange(spec -> spec.size(size));
    cluster.awaitPhase(ClusterPhase.COMPLETED);

    assertThat(written)
        .extracting(one -> one.progress().summary())
        .isNotEmpty()
        .allMatch(summary -> summary.matches("(" + verb + ") pod 1 of 1.*"));
  }

  @Test
  void firstPodHasNoEstimateBeforeItsMigration() {
    beginChange(spec -> spec.image(IMAGE));
    cluster.await(() -> progress().flatMap(ChangeProgress::migrationStart).isPresent());

    assertThat(written).isNotEmpty().allMatch(one -> one.progress().timeLeft().isEmpty());
  }

  @Test
  @Tag("full")
  void pausedChangeHasNoEstimateAndItsPauseIsNotMeasured() {
    beginChange(spec -> spec.image(IMAGE));
    cluster.await(() -> progress().filter(one -> one.currentPod() == 2).isPresent());
    Duration perPod = progress().flatMap(ChangeProgress::podDuration).orElseThrow();
    cluster.edit(spec -> spec.paused(true));
    assertNoWrites();
    assertThat(progress().orElseThrow().timeLeft()).isEmpty();
    assertThat(progress().orElseThrow().summary()).startsWith("waiting to restart pod");

    cluster.edit(spec -> spec.paused(false));
    cluster.awaitPhase(ClusterPhase.COMPLETED);

    assertThat(counts()).containsExactly("1/4", "2/4", "3/4", "4/4");
    assertThat(written.stream().flatMap(one -> one.progress().podDuration().stream()))
        .allMatch(one -> one.compareTo(perPod.multipliedBy(2)) < 0);
  }

  @Test
  @Tag("full")
  void stalledMigrationLosesItsEstimateAndCostsNoWrites() {
    // The test changes a setting by hand, and this oracle takes any reported drift for a false
    // alarm.
    cluster.expectViolations("StatusAccuracyOracle");
    beginChange(spec -> spec.image(IMAGE));
    cluster.await(
        () ->
            progress()
                .filter(one -> one.currentPod() == 2 && one.migrationStart().isPresent())
                .isPresent());
    cluster
        .env()
        .user()
        .pods()
        .forEach(
            pod ->
                cluster
                    .env()
                    .aerospike()
                    .info(pod.key(), "set-config:context=service;migrate-threads=0"));

    assertNoWrites();
    assertThat(progress().orElseThrow().summary())
        .matches("restarting pod 2 of 4, migrating \\d+ partitions, [34]\\d% done");
  }

  /** Returns the errors of all estimates as shares of the whole change, in ascending order. */
  private List<Double> errors(Duration total) {
    Instant end = cluster.env().engine().now();
    return written.stream()
        .flatMap(one -> one.progress().timeLeft().map(one.time()::plus).stream())
        .map(expected -> Duration.between(expected, end).abs())
        .map(error -> Math.round(100.0 * error.toMillis() / total.toMillis()) / 100.0)
        .sorted()
        .toList();
  }

  /** Returns "k/n" for each write that changed it. */
  private List<String> counts() {
    List<String> counts = new ArrayList<>();
    for (Written one : written) {
      String count = one.progress().currentPod() + "/" + one.progress().totalPods();
      if (counts.isEmpty() || !counts.getLast().equals(count)) {
        counts.add(count);
      }
    }
    return counts;
  }

  private void beginChange(Consumer<SpecBuilder> edit) {
    // By default a simulated pod terminates in a random time of up to 60 s, which is unpredictable.
    cluster.spec().size(4).pvcs(true).gracePeriodSeconds(2);
    cluster.create();
    cluster.awaitPhase(ClusterPhase.COMPLETED);
    cluster
        .env()
        .kubernetes()
        .store()
        .listen(
            change -> {
              if (change.isOf(Kinds.CLUSTER)) {
                progress()
                    .ifPresent(one -> written.add(new Written(cluster.env().engine().now(), one)));
              }
            });
    cluster.edit(edit);
  }

  private void assertNoWrites() {
    cluster.advance(Duration.ofMinutes(5));
    long writes = cluster.apiWrites();
    cluster.advance(Duration.ofMinutes(5));
    assertThat(cluster.apiWrites()).isEqualTo(writes);
  }

  private Optional<ChangeProgress> progress() {
    return cluster.status().progress();
  }
}
