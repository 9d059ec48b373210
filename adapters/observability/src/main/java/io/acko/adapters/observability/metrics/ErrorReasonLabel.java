package io.acko.adapters.observability.metrics;

import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport.StepRun;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ObjectKind;

/** The Go operator's values of the {@code reason} label: the part of the reconcile that failed. */
enum ErrorReasonLabel {
  SERVICE("Service"),
  CONFIG_MAP("ConfigMap"),
  STATEFUL_SET("StatefulSet"),
  PDB("PDB"),
  RESTART("Restart"),
  MONITORING("Monitoring"),
  NETWORK_POLICY("NetworkPolicy"),
  STATUS("Status"),
  OPERATIONS("Operations"),
  OTHER("Other");

  private final String text;

  ErrorReasonLabel(String text) {
    this.text = text;
  }

  String text() {
    return text;
  }

  /** Returns the label of the first failed step, else of a failed status write, else OTHER. */
  static ErrorReasonLabel of(ReconcileReport report) {
    return report.steps().stream()
        .filter(run -> run.outcome() instanceof StepOutcome.Failed)
        .map(StepRun::step)
        .map(ErrorReasonLabel::of)
        .findFirst()
        .orElseGet(
            () ->
                report.statusOutcome().filter(StepOutcome.Failed.class::isInstance).isPresent()
                    ? STATUS
                    : OTHER);
  }

  private static ErrorReasonLabel of(WriteStep step) {
    return switch (step) {
      case WriteStep.RestartPod _, WriteStep.ResizePod _, WriteStep.RecordSettings _ -> RESTART;
      case WriteStep.SendInfoCommands _ -> OPERATIONS;
      case WriteStep.Apply _,
          WriteStep.PatchMetadata _,
          WriteStep.Delete _,
          WriteStep.Scale _,
          WriteStep.Annotate _,
          WriteStep.MergeMetadata _,
          WriteStep.SetReadinessGate _ ->
          of(step.target().kind());
    };
  }

  private static ErrorReasonLabel of(ObjectKind kind) {
    return switch (kind) {
      case SERVICE -> SERVICE;
      case CONFIG_MAP -> CONFIG_MAP;
      case STATEFUL_SET -> STATEFUL_SET;
      case POD_DISRUPTION_BUDGET -> PDB;
      case NETWORK_POLICY, CILIUM_NETWORK_POLICY -> NETWORK_POLICY;
      case SERVICE_MONITOR, PROMETHEUS_RULE -> MONITORING;
      case AEROSPIKE_CLUSTER,
          PERSISTENT_VOLUME_CLAIM,
          POD,
          AEROSPIKE_RESTORE,
          AEROSPIKE_BACKUP,
          AEROSPIKE_BACKUP_SCHEDULE ->
          OTHER;
    };
  }
}
