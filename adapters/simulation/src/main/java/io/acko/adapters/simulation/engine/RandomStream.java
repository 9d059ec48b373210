package io.acko.adapters.simulation.engine;

import java.time.Duration;

/**
 * A SplitMix64 random number stream. Each actor and fault type has its own stream. When the
 * shrinker removes an actor or a fault type from a failing run, the other streams therefore still
 * draw the same numbers.
 */
public final class RandomStream {
  private static final long GOLDEN = 0x9E3779B97F4A7C15L;
  private static final double UNIT = 0x1.0p-53;

  private long state;

  RandomStream(long start) {
    state = start;
  }

  public long next() {
    state += GOLDEN;
    return mix(state);
  }

  /** Returns a value in [0, 1). */
  public double nextDouble() {
    return (next() >>> 11) * UNIT;
  }

  /** Returns a value in [0, bound). */
  public int nextInt(int bound) {
    return (int) (nextDouble() * bound);
  }

  /** Returns true with the given probability. */
  public boolean happens(double probability) {
    return nextDouble() < probability;
  }

  /** Returns a uniformly distributed duration, with inclusive bounds. */
  public Duration between(Duration shortest, Duration longest) {
    long spread = longest.toMillis() - shortest.toMillis() + 1;
    return Duration.ofMillis(shortest.toMillis() + (long) (nextDouble() * spread));
  }

  /** Returns a log-uniformly distributed value, as used for fault rates. */
  public double logUniform(double least, double most) {
    return least * Math.exp(nextDouble() * Math.log(most / least));
  }

  static long mix(long bits) {
    long mixed = (bits ^ (bits >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }
}
