package io.acko.domain.status;

import io.acko.domain.api.PublicApi;
import io.acko.domain.json.ApiEnum;
import java.util.Optional;

/** The condition types of a cluster, in the order in which they are written. */
@PublicApi
public enum ConditionType implements ApiEnum {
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
  @Override
  public String text() {
    return text;
  }

  public static Optional<ConditionType> of(String text) {
    return ApiEnum.parse(values(), text);
  }
}
