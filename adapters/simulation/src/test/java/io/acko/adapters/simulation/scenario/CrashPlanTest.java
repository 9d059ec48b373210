package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.adapters.simulation.operator.CrashPlan;
import io.acko.adapters.simulation.operator.CrashPlan.CrashPoint;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Crashes the operator, or drops the response, at every write of the basic workload. */
class CrashPlanTest {

  @Test
  @Tag("full")
  @Tag("B080")
  void survivesCrashOrLostResponseAtSampledWrites() {
    sweep(BaselineRun::sample);
  }

  @Test
  @Tag("nightly")
  @Tag("crashes")
  @Tag("B080")
  void survivesCrashOrLostResponseAtRemainingWrites() {
    sweep(BaselineRun::remainder);
  }

  private static void sweep(UnaryOperator<List<Scenario>> select) {
    long began = System.nanoTime();
    BaselineRun undisturbed = BaselineRun.of(Scenario.basic());
    long writes = undisturbed.outcome().writes();
    List<Scenario> all =
        select.apply(
            LongStream.rangeClosed(1, writes).boxed().flatMap(CrashPlanTest::threeWays).toList());

    undisturbed.requireSameOutcome(all);

    System.out.printf(
        "crash plan basic: %d writes, %d runs in %.1f s%n",
        writes, all.size(), (System.nanoTime() - began) / 1e9);
    assertThat(all).isNotEmpty();
  }

  @Test
  @Tag("full")
  void aFaultThatNeverFiresDoesNotPass() {
    assertThatThrownBy(
            () ->
                BaselineRun.of(Scenario.basic())
                    .requireSameOutcome(threeWays(Long.MAX_VALUE).toList()))
        .hasStackTraceContaining("the fault fired");
  }

  @Test
  @Tag("full")
  void detectsExcessWrites() {
    BaselineRun account = BaselineRun.of(Scenario.basic());

    account.requireWithin(account.outcome().writeCounts(), 0);
    assertThatThrownBy(() -> account.requireWithin(Map.of(), 0)).hasMessageContaining("create ");
  }

  private static Stream<Scenario> threeWays(long write) {
    return Stream.of(
        Scenario.basic().withCrash(CrashPlan.once(write, CrashPoint.BEFORE)),
        Scenario.basic().withCrash(CrashPlan.once(write, CrashPoint.AFTER)),
        Scenario.basic().withLostResponse(write));
  }
}
