package io.acko.bootstrap.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Runs each benchmark once as a smoke test. With {@code -Dbenchmark=true} it runs long enough for
 * reliable timings.
 */
@Tag("slow")
class CoreBenchmarkTest {
  private static final int EACH_WITH_TWO_SIZES = 8;

  @Test
  void everyBenchmarkRuns() throws RunnerException {
    ChainedOptionsBuilder options =
        new OptionsBuilder()
            .include(CoreBenchmark.class.getName())
            .shouldFailOnError(true)
            .jvmArgsAppend("-XX:+UseSerialGC", "-XX:+UseCompactObjectHeaders");
    boolean measured = Boolean.getBoolean("benchmark");

    Collection<RunResult> results =
        new Runner(
                measured
                    ? options
                        .forks(1)
                        .warmupIterations(10)
                        .warmupTime(TimeValue.seconds(1))
                        .measurementIterations(5)
                        .measurementTime(TimeValue.seconds(1))
                        .build()
                    : options
                        .forks(0)
                        .warmupIterations(0)
                        .measurementIterations(1)
                        .measurementTime(TimeValue.milliseconds(1))
                        .verbosity(VerboseMode.SILENT)
                        .build())
            .run();

    assertThat(results).hasSize(EACH_WITH_TWO_SIZES);
  }
}
