package io.acko.adapters.aerospike.info;

import java.net.SocketTimeoutException;
import java.time.Duration;

/** A deadline on the monotonic clock. */
final class Deadline {

  private final long end;

  private Deadline(Duration timeout) {
    this.end = System.nanoTime() + timeout.toNanos();
  }

  static Deadline in(Duration timeout) {
    return new Deadline(timeout);
  }

  /** Returns the remaining milliseconds, or throws if less than one remains. */
  int millisLeft() throws SocketTimeoutException {
    long millis = nanosLeft() / 1_000_000;
    if (millis <= 0) {
      throw new SocketTimeoutException("deadline");
    }
    return (int) Math.min(millis, Integer.MAX_VALUE);
  }

  long nanosLeft() {
    return Math.max(0, end - System.nanoTime());
  }
}
