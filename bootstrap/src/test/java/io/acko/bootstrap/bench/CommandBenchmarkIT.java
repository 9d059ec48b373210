package io.acko.bootstrap.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.bench.CommandBenchmark;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.ControlPlaneExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints the CPU time of the commands and of the reconcile, and asserts no time. {@code
 * bench.launchers} lists the builds to compare, separated by commas.
 */
@ExtendWith(ControlPlaneExtension.class)
@Tag("nightly")
@Tag("packages")
class CommandBenchmarkIT {
  @Test
  @Timeout(value = 3, unit = TimeUnit.HOURS)
  void everyCommandRunsOnBothWorkloads(ControlPlane controlPlane, @TempDir Path directory) {
    List<Path> launchers =
        Stream.of(System.getProperty("bench.launchers", "bin/acko").split(",", -1))
            .map(launcher -> Path.of(launcher).toAbsolutePath())
            .toList();
    List<String> rows =
        new CommandBenchmark(
                controlPlane.kubeconfig(),
                directory,
                launchers,
                Integer.getInteger("bench.runs", 1),
                System.out::println)
            .measure();

    System.out.println(
        "CPU seconds of " + launchers + ", then the first one's ratio to the others");
    rows.forEach(System.out::println);
    assertThat(rows)
        .anyMatch(row -> row.startsWith("| `plan --from` | small |"))
        .anyMatch(row -> row.startsWith("| `run: rolling restart` | large |"));
  }
}
