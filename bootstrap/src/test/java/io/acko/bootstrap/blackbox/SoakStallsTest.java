package io.acko.bootstrap.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.bootstrap.blackbox.SoakStalls.Stall;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The numbers are seconds since the start of a soak. */
class SoakStallsTest {
  private final SoakStalls stalls = new SoakStalls();

  @Test
  void shortFailuresOfARollingRestartAreNoStall() {
    failWrites(0, 20);
    failWrites(30, 50);

    assertThat(stalls.takeStalls()).isEmpty();
  }

  @Test
  void killsAloneDoNotExcuseFailingWrites() {
    stalls.serverStopped(at(0));
    failWrites(0, 31);

    assertThat(stalls.isExcused(onlyStall(), List.of(at(1)))).isFalse();
  }

  @Test
  void stopJustAfterAFactorChangeExcusesOneMoreMinute() {
    stalls.factorChanged(at(0));
    stalls.serverStopped(at(10));

    failWrites(10, 100);
    assertThat(stalls.isExcused(onlyStall(), List.of())).isTrue();
    failWrites(10, 130);
    Stall twoMinutes = onlyStall();
    assertThat(stalls.isExcused(twoMinutes, List.of())).isFalse();
    assertThat(stalls.isExcused(twoMinutes, List.of(at(20)))).isTrue();
  }

  @Test
  void stopLongAfterAFactorChangeIsNoExcuse() {
    stalls.factorChanged(at(0));
    stalls.serverStopped(at(91));
    failWrites(91, 130);

    assertThat(stalls.isExcused(onlyStall(), List.of())).isFalse();
  }

  @Test
  void alternatingStatesAreAStallThatOnlyARecentOperatorKillExcuses() {
    IntStream.rangeClosed(100, 220).forEach(second -> stalls.observed("" + second % 2, at(second)));

    Stall stall = onlyStall();
    assertThat(stalls.isExcused(stall, List.of(at(0), at(221)))).isFalse();
    assertThat(stalls.isExcused(stall, List.of(at(90)))).isTrue();
  }

  @Test
  void slowProgressIsNoStall() {
    IntStream.range(0, 600).forEach(second -> stalls.observed("" + second / 80, at(second)));

    assertThat(stalls.takeStalls()).isEmpty();
  }

  @Test
  void timeBetweenTwoWaitsIsNoStall() {
    stalls.observed("stable", at(0));
    stalls.waitBegins();
    stalls.observed("stable", at(300));

    assertThat(stalls.takeStalls()).isEmpty();
  }

  private void failWrites(int from, int to) {
    IntStream.rangeClosed(from, to).forEach(second -> stalls.writeFailed(at(second)));
  }

  private Stall onlyStall() {
    List<Stall> found = stalls.takeStalls();
    assertThat(found).hasSize(1);
    return found.getFirst();
  }

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }
}
