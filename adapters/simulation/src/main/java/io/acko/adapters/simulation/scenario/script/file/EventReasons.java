package io.acko.adapters.simulation.scenario.script.file;

import io.acko.domain.status.Reason;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The reasons that the events of a cluster can have. A test compares them with the reference. */
final class EventReasons {
  private static final String LISTED =
      """
      ReconcileError ReconcileRecovered PermanentError CircuitBreakerActive
      CircuitBreakerHalfOpen CircuitBreakerReset ReconciliationPaused ReconciliationResumed
      RollingRestartStarted RollingRestartCompleted DeletedRecordsMayReturn PodColdRestarted
      Bootstrapped LostPodReplaced PodFailed ForeignNode MemberUnreachable MemberLeft
      MemberSplit MembershipRestored RecordsMayBeLost StopWrites CapacityLow StopWritesEnded
      CapacityRecovered RestartFailed RollingRestartDeferred ScaleDownDeferred DisruptionOverdue
      RackScaled PreflightSkipped RefillAuthorized RefillCompleted RefillAbandoned
      ScaleDownRolledBack DynamicConfigApplied DynamicConfigRollback DynamicConfigDegraded
      ReadinessGateSatisfied ReadinessGateBlocking ResumedWithMissingPod Operation
      TemplateApplied TemplateDrifted EditionUnsupported StatefulSetModified StatefulSetCreated
      StatefulSetUpdated ConfigMapUpdated ServiceUpdated PDBUpdated
      """;

  /** The event of a problem may have the problem's reason. */
  static final List<String> ALL =
      Stream.concat(
              Pattern.compile("\\s+").splitAsStream(LISTED),
              Stream.of(Reason.values()).map(Reason::text))
          .distinct()
          .toList();

  private EventReasons() {}
}
