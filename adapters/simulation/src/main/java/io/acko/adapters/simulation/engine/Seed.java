package io.acko.adapters.simulation.engine;

/** The random seed that determines a whole run. */
public record Seed(long value) {

  /** Returns the independent stream for a name. Changing a name changes the run of every seed. */
  public RandomStream stream(String name) {
    long bits = RandomStream.mix(value);
    for (int i = 0; i < name.length(); i++) {
      bits = RandomStream.mix(bits ^ name.charAt(i));
    }
    return new RandomStream(bits);
  }
}
