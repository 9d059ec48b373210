package io.acko.adapters.pod;

import io.acko.adapters.contracts.PodClockContract;
import io.acko.application.port.pod.PodClock;
import java.time.Duration;
import java.time.Instant;

class SystemClockTest extends PodClockContract {
  @Override
  protected PodClock startClock() {
    return new SystemClock();
  }

  @Override
  protected Instant now() {
    return Instant.now();
  }

  @Override
  protected void pass(Duration time) throws InterruptedException {
    Thread.sleep(time);
  }
}
