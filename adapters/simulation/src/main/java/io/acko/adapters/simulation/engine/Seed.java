package io.acko.adapters.simulation.engine;

/** The random seed that determines a whole run. */
public record Seed(long value) {

  /**
   * Returns an independent stream of random numbers, derived from this seed and the name. If you
   * rename a stream, its numbers change, so existing seeds no longer reproduce their runs.
   */
  public RandomStream stream(String name) {
    long bits = RandomStream.mix(value);
    for (int i = 0; i < name.length(); i++) {
      bits = RandomStream.mix(bits ^ name.charAt(i));
    }
    return new RandomStream(bits);
  }
}
