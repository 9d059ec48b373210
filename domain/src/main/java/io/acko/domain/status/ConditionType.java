package io.acko.domain.status;

import java.util.Optional;
import java.util.stream.Stream;

/** The condition types of a cluster, in the order in which they are written. */
public enum ConditionType {
  DATA_AT_RISK("DataAtRisk"),
  STOP_WRITES("StopWrites"),
  DEGRADED("Degraded"),
  AVAILABLE("Available"),
  READY("Ready"),
  RECONCILING("Reconciling"),
  STALLED("Stalled"),
  BOOTSTRAPPED("Bootstrapped"),
  SPEC_WARNINGS("SpecWarnings"),
  CONFIG_APPLIED("ConfigApplied"),
  DYNAMIC_CONFIG_DEGRADED("DynamicConfigDegraded"),
  MIGRATION_COMPLETE("MigrationComplete"),
  REVISION_PENDING("RevisionPending"),
  DISRUPTION_BLOCKED("DisruptionBlocked"),
  ACL_SYNCED("ACLSynced"),
  RECONCILIATION_PAUSED("ReconciliationPaused"),
  RECONCILE_HEALTHY("ReconcileHealthy"),
  CIRCUIT_BREAKER_OPEN("CircuitBreakerOpen");

  private final String text;

  ConditionType(String text) {
    this.text = text;
  }

  /** Returns the name used in the Kubernetes API. */
  public String text() {
    return text;
  }

  public static Optional<ConditionType> of(String text) {
    return Stream.of(values()).filter(type -> type.text.equals(text)).findFirst();
  }
}
