package io.acko.adapters.testkit.kubelet;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Formats Kubernetes timestamps: UTC, in whole seconds. */
final class Times {

  private Times() {}

  static String now() {
    return text(Instant.now());
  }

  static Instant parse(String text) {
    return Instant.parse(text);
  }

  static String text(Instant instant) {
    return instant.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
