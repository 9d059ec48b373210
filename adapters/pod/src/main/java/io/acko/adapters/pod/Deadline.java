package io.acko.adapters.pod;

import java.net.SocketTimeoutException;
import java.time.Duration;

/** The end of a timeout that several calls on a socket share. */
record Deadline(long nanoTime) {
  static Deadline after(Duration time) {
    return new Deadline(System.nanoTime() + time.toNanos());
  }

  /** Returns the timeout for the next call. It is never 0, which a socket takes for no limit. */
  int millisLeft() throws SocketTimeoutException {
    long left = nanoTime - System.nanoTime();
    if (left <= 0) {
      throw new SocketTimeoutException();
    }
    return Math.clamp(Duration.ofNanos(left).toMillis(), 1, Integer.MAX_VALUE);
  }
}
