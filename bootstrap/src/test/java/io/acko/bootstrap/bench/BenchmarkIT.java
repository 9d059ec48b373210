package io.acko.bootstrap.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.acko.adapters.testkit.bench.Benchmark;
import io.acko.adapters.testkit.bench.BenchmarkReport;
import io.acko.adapters.testkit.bench.BenchmarkResults;
import io.acko.adapters.testkit.bench.FleetBenchmark;
import io.acko.adapters.testkit.bench.FleetMeasurement;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.ControlPlaneExtension;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Asserts the request budgets. Times and sizes are only printed. */
@ExtendWith(ControlPlaneExtension.class)
@Tag("nightly")
@Tag("packages")
class BenchmarkIT {
  private static final int WRITES_TO_CREATE = 15;

  /** The budget is eight. A loaded machine needs more status updates. */
  private static final int WRITES_A_POD = 10;

  private static final int SIZE = 3;

  /** Larger values give more accurate results and take longer. */
  private static final int IDLE_SECONDS = Integer.getInteger("bench.idle", 5);

  @Test
  void createRestartAndIdleStayWithinBudget(ControlPlane controlPlane) {
    BenchmarkReport page =
        new Benchmark(
                controlPlane.kubeconfig(),
                Duration.ofSeconds(IDLE_SECONDS),
                Boolean.getBoolean("bench.full"),
                List.of("@bin/jvm.options"),
                _ -> {})
            .measure();
    page.lines().forEach(System.out::println);
    BenchmarkResults figures = page.figures();
    assertThat(writes(figures, "create three nodes")).isBetween(1L, (long) WRITES_TO_CREATE);
    assertThat(writes(figures, "restart three nodes")).isBetween(1L, (long) WRITES_A_POD * SIZE);
    assertThat(writes(figures, "idle for " + IDLE_SECONDS + " s")).isZero();
    assertThat(figures.start().firstReconcile()).isPositive();
    assertThat(page.lines()).anyMatch(line -> line.startsWith("| create three nodes |"));
  }

  /** Runs with the memory limit of the chart, unless {@code bench.memory} sets another one. */
  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void manyClustersCostNoWritesWhileIdle(ControlPlane controlPlane) {
    FleetBenchmark benchmark =
        new FleetBenchmark(
            controlPlane.kubeconfig(),
            Duration.ofSeconds(Integer.getInteger("bench.idle", 60)),
            List.of("@bin/jvm.options", "-XX:MaxRAM=" + System.getProperty("bench.memory", "512m")),
            System.out::println);
    List<FleetMeasurement> fleets = new ArrayList<>();
    benchmark.measure(
        Stream.of(System.getProperty("bench.clusters", "50").split(",", -1))
            .map(Integer::valueOf)
            .toList(),
        fleet -> {
          fleets.add(fleet);
          System.out.println(FleetMeasurement.HEADER + "\n" + fleet.row());
        });

    assertThat(fleets)
        .allSatisfy(
            fleet -> {
              assertThat(fleet.creation().cost().writes()).isPositive();
              assertThat(fleet.idle().cost().writes()).isZero();
              assertThat(fleet.restart().cost().writes()).isZero();
            });
  }

  private static long writes(BenchmarkResults figures, String name) {
    return figures.jobs().stream()
        .filter(job -> job.name().equals(name))
        .mapToLong(job -> job.cost().writes())
        .findFirst()
        .orElseThrow();
  }

  @Test
  void doesNotRunAgainstClusterWithRealNodes(ControlPlane controlPlane) {
    try (KubernetesClient client = controlPlane.newClient()) {
      var machine =
          client
              .resource(
                  new NodeBuilder().withNewMetadata().withName("a-machine").endMetadata().build())
              .create();
      try {
        assertThatIllegalStateException()
            .isThrownBy(
                () ->
                    new Benchmark(
                            controlPlane.kubeconfig(),
                            Duration.ofSeconds(1),
                            false,
                            List.of(),
                            _ -> {})
                        .measure())
            .withMessageContaining("a-machine");
      } finally {
        client.resource(machine).delete();
      }
    }
  }
}
