package io.acko.domain.capacity;

/**
 * Two estimates of the removed records that a cold start brings back. The server does not report
 * them, so neither figure is a bound.
 *
 * @param likelyBytes the amount that was seen to go. It is compared with the limits that stop
 *     writes, because more room cures an underestimate
 * @param cautiousBytes at least as much, and after a truncation all the room that could hold such
 *     records. It is compared with the eviction thresholds, because an eviction cannot be undone
 */
public record DeadRecords(double likelyBytes, double cautiousBytes) {
  static final DeadRecords NONE = new DeadRecords(0, 0);
}
