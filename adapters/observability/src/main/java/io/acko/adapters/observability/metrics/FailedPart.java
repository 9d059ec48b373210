package io.acko.adapters.observability.metrics;

import io.acko.application.port.PassJournal.PassReport;
import io.acko.application.port.PassJournal.PassReport.StepRun;
import io.acko.domain.cluster.ObjectKind;
import io.acko.domain.decision.Step;
import io.acko.domain.decision.StepOutcome;

/** What of a cluster a pass failed at, in the peer's words. */
enum FailedPart {
  SERVICE("Service"),
  CONFIG_MAP("ConfigMap"),
  STATEFUL_SET("StatefulSet"),
  BUDGET("PDB"),
  RESTART("Restart"),
  MONITORING("Monitoring"),
  NETWORK_POLICY("NetworkPolicy"),
  STATUS("Status"),
  OPERATIONS("Operations"),
  OTHER("Other");

  private final String text;

  FailedPart(String text) {
    this.text = text;
  }

  String text() {
    return text;
  }

  /** The part of the first step that failed; else the status, else nothing in particular. */
  static FailedPart of(PassReport report) {
    return report.steps().stream()
        .filter(run -> run.outcome() instanceof StepOutcome.Failed)
        .map(StepRun::step)
        .map(FailedPart::of)
        .findFirst()
        .orElseGet(
            () ->
                report.published().filter(StepOutcome.Failed.class::isInstance).isPresent()
                    ? STATUS
                    : OTHER);
  }

  private static FailedPart of(Step step) {
    return switch (step) {
      case Step.Disrupt _, Step.Mark _ -> RESTART;
      case Step.Instruct _ -> OPERATIONS;
      case Step.Apply _,
          Step.Amend _,
          Step.Remove _,
          Step.Rescale _,
          Step.Annotate _,
          Step.Vouch _ ->
          of(step.target().kind());
    };
  }

  private static FailedPart of(ObjectKind kind) {
    return switch (kind) {
      case SERVICE -> SERVICE;
      case CONFIG_MAP -> CONFIG_MAP;
      case STATEFUL_SET -> STATEFUL_SET;
      case POD_DISRUPTION_BUDGET -> BUDGET;
      case NETWORK_POLICY, CILIUM_NETWORK_POLICY -> NETWORK_POLICY;
      case SERVICE_MONITOR, PROMETHEUS_RULE -> MONITORING;
      case AEROSPIKE_CLUSTER, PERSISTENT_VOLUME_CLAIM, POD -> OTHER;
    };
  }
}
