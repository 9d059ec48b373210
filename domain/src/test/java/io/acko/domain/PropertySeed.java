package io.acko.domain;

/**
 * The seed of the property tests. It is fixed, so that a commit always gets the same result, unless
 * {@code -Dproperty.seed} gives another number or {@code random}, as one nightly job does.
 */
public final class PropertySeed {
  public static final long VALUE = choose(System.getProperty("property.seed", "1"));

  private PropertySeed() {}

  private static long choose(String setting) {
    if (!setting.equals("random")) {
      return Long.parseLong(setting);
    }
    long seed = System.nanoTime();
    System.out.println("To repeat the property tests, use -Dproperty.seed=" + seed);
    return seed;
  }
}
