package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks that a run without faults has no Warning event, no problem that needs a person, and no
 * {@code DataAtRisk}. Alerts need no check of their own, because they are derived from the
 * problems.
 */
public final class NoFalseAlarmOracle implements Oracle, MeshListener {
  private final OracleViolations violations;
  private final Set<String> justified = new TreeSet<>(Set.of("DeletedRecordsMayReturn"));

  public NoFalseAlarmOracle(OracleViolations violations) {
    this.violations = violations;
  }

  /** Accepts the problems and events with this reason, because the run has given cause for them. */
  public void expect(String reason) {
    justified.add(reason);
  }

  /** The clients delete records, so a start with old records justifies a report. */
  @Override
  public void started(Server server) {
    if (server.namespaces().stream().anyMatch(data -> data.objects().all() > 0)) {
      expect(Reason.DELETED_RECORDS_MAY_HAVE_RETURNED.text());
    }
  }

  @Override
  public void changed(StoreChange change) {
    if (change.isOf(Kinds.EVENT) && change.kind() == StoreChange.Kind.ADDED) {
      checkEvent(change.after().written());
    } else if (change.isOf(Kinds.CLUSTER) && !change.isRemoved()) {
      checkStatus(change.after().clusterStatus());
    }
  }

  private void checkEvent(JsonObject event) {
    if (event.text("type").equals(Optional.of("Warning"))) {
      report("Warning", event.text("reason").orElse(""), event.text("message").orElse(""));
    }
  }

  private void checkStatus(ClusterStatus status) {
    status.problems().stream()
        .filter(Problem::needsPerson)
        .forEach(problem -> report("problem", problem.reason().text(), problem.message()));
    status
        .trueCondition(ConditionType.DATA_AT_RISK)
        .ifPresent(risk -> report("DataAtRisk", risk.reason(), risk.message()));
  }

  private void report(String kind, String reason, String message) {
    // The event of a deferred restart has one reason for all waits.
    boolean defersForChoice =
        reason.equals("RollingRestartDeferred")
            && message.contains("cannot start empty")
            && justified.contains(Reason.DELETED_RECORDS_WOULD_RETURN.text());
    if (!justified.contains(reason) && !defersForChoice) {
      violations.reportNonBlocking(
          this, "%s %s without a fault: %s".formatted(kind, reason, message));
    }
  }
}
