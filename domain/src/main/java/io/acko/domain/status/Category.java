package io.acko.domain.status;

import static io.acko.domain.status.Problem.Severity.CRITICAL;
import static io.acko.domain.status.Problem.Severity.INFO;
import static io.acko.domain.status.Problem.Severity.WARNING;

import java.util.Optional;

/** How the problems of each {@link Reason} are reported: severity, condition and events. */
public enum Category {
  DATA_LOSS(WARNING, ConditionType.DATA_AT_RISK),
  DATA_UNAVAILABLE(CRITICAL, ConditionType.DATA_AT_RISK),
  FOREIGN_NODE(CRITICAL, ConditionType.DATA_AT_RISK),
  STOP_WRITES(CRITICAL, ConditionType.STOP_WRITES, "StopWrites", "StopWritesEnded"),
  /**
   * The circuit breaker is open. This is only a warning, because a spec that is not applied harms
   * neither data nor clients.
   */
  BREAKER_OPEN(WARNING, ConditionType.STALLED),
  BOOTSTRAP(CRITICAL, ConditionType.STALLED),
  /** A Kubernetes node is down. */
  NODE(WARNING, ConditionType.DEGRADED),
  /** A change waits for a decision of the user. */
  BLOCKED(WARNING, ConditionType.DISRUPTION_BLOCKED),
  POD(WARNING, ConditionType.DEGRADED, "PodFailed", ""),
  /**
   * An Aerospike node that had joined is unreachable, has stopped or has split from the cluster.
   */
  MEMBER(WARNING, ConditionType.DEGRADED, "", "MembershipRestored"),
  DYNAMIC_CONFIG(WARNING, ConditionType.DYNAMIC_CONFIG_DEGRADED, "DynamicConfigDegraded", ""),
  RETRYING(WARNING, ConditionType.DEGRADED),
  CONNECTIONS(CRITICAL, ConditionType.DEGRADED),
  /** A running server refuses some requests, drops records or differs from the spec. */
  SERVICE(WARNING, ConditionType.DEGRADED),
  /** Requests fail, but the cause may be in the application and not in the server. */
  SERVICE_NOTE(INFO, ConditionType.DEGRADED),
  OTHER(WARNING, ConditionType.DEGRADED),
  CAPACITY(WARNING, ConditionType.DEGRADED, "CapacityLow", "CapacityRecovered"),
  OPTIONAL_OBJECT(WARNING, ConditionType.DEGRADED),
  /** Deleted records may have returned. Only the user's acknowledgement ends the problem. */
  DELETED_RECORDS(WARNING, ConditionType.DEGRADED),
  FEWER_REPLICAS(INFO, ConditionType.DATA_AT_RISK),
  /** A change waits for something that usually ends by itself, and can become overdue. */
  WAITING(INFO, ConditionType.DISRUPTION_BLOCKED),
  /**
   * A wait that is never reported as overdue: the spec asks for it, or it ends by a known time, or
   * it delays no change.
   */
  EXPECTED_WAIT(INFO, ConditionType.DISRUPTION_BLOCKED),
  /** A step of a change. It explains the phase, and is not listed as a problem. */
  PROGRESS(INFO, ConditionType.RECONCILING),
  /**
   * Pods are away or starting, and nothing has failed. Some alerts are suppressed while this
   * category is reported.
   */
  PLANNED(INFO, ConditionType.RECONCILING),
  /** Explains why a change takes a longer way than usual. */
  CHANGE_NOTE(INFO, ConditionType.RECONCILING),
  SPEC_WARNING(INFO, ConditionType.SPEC_WARNINGS),
  ACCESS_CONTROL(INFO, ConditionType.ACL_SYNCED),
  /** Some pods have an older pod template, but need no restart. */
  REVISION(INFO, ConditionType.REVISION_PENDING);

  private final Problem.Severity severity;
  private final ConditionType condition;
  private final String event;
  private final String endEvent;

  Category(Problem.Severity severity, ConditionType condition) {
    this(severity, condition, "", "");
  }

  Category(Problem.Severity severity, ConditionType condition, String event, String endEvent) {
    this.severity = severity;
    this.condition = condition;
    this.event = event;
    this.endEvent = endEvent;
  }

  /** Returns the usual severity. */
  public Problem.Severity severity() {
    return severity;
  }

  public ConditionType condition() {
    return condition;
  }

  /** Returns the reason of the Warning event; empty if the event uses the problem's own reason. */
  public Optional<String> event() {
    return Optional.of(event).filter(name -> !name.isEmpty());
  }

  /**
   * Returns the reason of the Normal event at the end of a problem; empty if the category has no
   * such event.
   */
  public Optional<String> endEvent() {
    return Optional.of(endEvent).filter(name -> !name.isEmpty());
  }
}
