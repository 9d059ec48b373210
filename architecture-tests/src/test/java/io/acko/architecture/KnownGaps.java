package io.acko.architecture;

import java.util.Set;

/**
 * Known exceptions to the rules. Tests compare them for equality, so a fixed gap must be removed
 * here.
 */
final class KnownGaps {
  static final String TAKE_OFF = "known gaps; remove an entry once it is fixed";

  /** Ports whose contract does not run on both a real and a simulated adapter. */
  static final Set<String> PORTS_WITHOUT_A_CONTRACT =
      Set.of(
          "CertificateMetrics",
          "CronCalendar",
          "ReconcileExecutor",
          "LeaderStatus",
          "ReconcileListener",
          "TemplateRepository",
          "TimeSource");

  private KnownGaps() {}
}
