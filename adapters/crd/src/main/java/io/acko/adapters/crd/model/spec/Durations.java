package io.acko.adapters.crd.model.spec;

/** The format of duration fields. */
final class Durations {
  /**
   * Hours, minutes, seconds and milliseconds in this order, such as {@code 1h30m}. The pattern also
   * matches the empty string, so fields add a minimum length of 2.
   */
  static final String PATTERN = "^([0-9]{1,6}h)?([0-9]{1,6}m)?([0-9]{1,6}s)?([0-9]{1,6}ms)?$";

  private Durations() {}
}
