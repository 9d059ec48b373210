package io.acko.adapters.simulation.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A user's test fails only for a reason in that test, whatever its manifest and its calls. */
class RandomCallsTest {
  private static final long FROM = Long.getLong("calls.seeds.from", 1);
  private static final long SEEDS = Long.getLong("calls.seeds", 200);

  @Test
  void generatorCallsEveryPublicMethod(@TempDir Path directory) throws IOException {
    List<String> methods =
        Stream.of(SimulatedCluster.class.getDeclaredMethods())
            .filter(
                method ->
                    Modifier.isPublic(method.getModifiers())
                        && !Modifier.isStatic(method.getModifiers()))
            .map(Method::getName)
            .toList();

    assertThat(new RandomCalls(1, directory).methods())
        .as("add each new method of SimulatedCluster to RandomCalls")
        .containsExactlyInAnyOrderElementsOf(methods);
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {84, 88, 94, 124})
  void fewSeedsFailOnlyForTheirOwnCalls(long seed, @TempDir Path directory) throws IOException {
    new RandomCalls(seed, directory).run();
  }

  @Tag("nightly")
  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void manySeedsFailOnlyForTheirOwnCalls(long seed, @TempDir Path directory) throws IOException {
    new RandomCalls(seed, directory).run();
  }

  static LongStream seeds() {
    return LongStream.range(FROM, FROM + SEEDS);
  }
}
