package io.acko.bootstrap.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.bootstrap.blackbox.SoakSpec.Storage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Changes and disrupts clusters at random, and compares their records with a client's history. */
@EndToEnd
@Tag("nightly")
@EnabledIfSystemProperty(named = "e2e.soak", matches = ".+")
class SoakE2E {
  @Test
  void keepsEveryAcknowledgedWrite(Installation installation)
      throws InterruptedException, ExecutionException {
    Duration duration = Duration.parse(System.getProperty("e2e.soak"));
    long firstSeed = Long.getLong("e2e.soak-seed", Instant.now().getEpochSecond());
    int clusters = Integer.getInteger("e2e.soak-clusters", Storage.values().length);
    System.out.printf(
        "Soak: -De2e.soak=%s -De2e.soak-seed=%d -De2e.soak-clusters=%d%n",
        duration, firstSeed, clusters);

    SoakTotals totals = new SoakTotals();
    try (ExecutorService threads = Executors.newFixedThreadPool(clusters)) {
      List<Future<?>> runs = new ArrayList<>();
      for (int i = 0; i < clusters; i++) {
        long seed = firstSeed + i;
        runs.add(threads.submit(() -> SoakRun.play(installation, seed, duration, totals)));
      }
      for (Future<?> run : runs) {
        run.get();
      }
    } finally {
      System.out.print(totals.summary());
    }

    assertThat(totals.violations()).isEmpty();
  }
}
