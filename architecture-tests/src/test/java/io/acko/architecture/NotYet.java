package io.acko.architecture;

import java.util.Set;

/**
 * What is not there yet, so that a rule about it has nothing to judge or cannot hold.
 *
 * <p>Rules compare these sets with what they find and want them equal: an entry that has become
 * false fails the build as surely as a new gap does. An empty set is the aim.
 */
final class NotYet {
  static final String TAKE_OFF =
      "gaps; what is no gap any more is to be taken off the list in NotYet";

  /** Ports whose contract does not run on both a real and a simulated adapter. */
  static final Set<String> PORTS_WITHOUT_A_CONTRACT =
      Set.of(
          "CertificateMetrics",
          "ReconcileExecutor",
          "LeaderStatus",
          "ReconcileListener",
          "TemplateRepository",
          "TimeSource");

  private NotYet() {}
}
