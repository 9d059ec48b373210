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

/** Runs the JMH benchmarks and prints their times. */
@Tag("nightly")
@Tag("packages")
class CoreBenchmarkIT {
  private static final int EACH_WITH_TWO_SIZES = 8;

  @Test
  void everyBenchmarkRuns() throws RunnerException {
    ChainedOptionsBuilder options =
        new OptionsBuilder()
            .include(CoreBenchmark.class.getName())
            .shouldFailOnError(true)
            .jvmArgs("-XX:+UseSerialGC", "-XX:+UseCompactObjectHeaders");
    options
        .forks(1)
        .warmupIterations(10)
        .warmupTime(TimeValue.seconds(1))
        .measurementIterations(5)
        .measurementTime(TimeValue.seconds(1));

    Collection<RunResult> results = new Runner(options.build()).run();

    assertThat(results).hasSize(EACH_WITH_TWO_SIZES);
  }
}
