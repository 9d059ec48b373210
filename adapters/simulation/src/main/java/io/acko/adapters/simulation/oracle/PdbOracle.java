package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.application.port.kubernetes.LiveVersionReader.Failed;
import io.acko.application.port.runtime.ReconcileListener.ReconcileReport;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.PlannedStep;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;

/**
 * Checks that a reconcile which observes migrations closes the PDB, so that the PDB allows no pod
 * eviction. This applies in every reconcile mode. Unlike {@link EvictionOracle}, this oracle finds
 * the fault even if no eviction happens at that moment.
 */
public final class PdbOracle implements Oracle {
  private final ObjectStore store;
  private final OracleViolations violations;
  private boolean apiFailed;

  public PdbOracle(ObjectStore store, OracleViolations violations) {
    this.store = store;
    this.violations = violations;
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    apiFailed = false;
  }

  @Override
  public void onResponse(ClusterKey key, IoRequest call, IoResponse response) {
    boolean pdbRejected =
        call instanceof IoRequest.Write write
            && write.step().target().kind() == ObjectKind.POD_DISRUPTION_BUDGET
            && !(response instanceof IoResponse.Executed(var outcome)
                && (outcome instanceof StepOutcome.Done
                    || outcome instanceof StepOutcome.Unchanged));
    apiFailed |= pdbRejected || response instanceof IoResponse.VersionsRead(Failed _);
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    ReconcileReport report = end.report();
    if (apiFailed) {
      return;
    }
    report
        .decision()
        .filter(decision -> !isExempt(decision, report.result().isEmpty()))
        .filter(
            decision -> isMigrating(decision.observed()) && isStillOpen(key, decision.observed()))
        .ifPresent(
            decision ->
                violations.reportBlocking(
                    this, "the PDB allows evictions during migrations in mode " + decision.mode()));
  }

  /**
   * Returns whether the reconcile may leave the PDB open. There are two cases:
   *
   * <ul>
   *   <li>An earlier write of the PDB failed, and its backoff has not ended.
   *   <li>The reconcile ended early, and its plan would create, adopt or delete the PDB.
   * </ul>
   */
  private static boolean isExempt(ReconcileDecision decision, boolean endedEarly) {
    ObjectRef pdb = decision.observed().resource().names().disruptionBudget();
    boolean backsOff =
        decision.retries().all().stream()
            .filter(retry -> retry.last().planned().step().target().equals(pdb))
            .filter(retry -> !retry.last().outcome().succeeded())
            .anyMatch(
                retry ->
                    retry.isWaiting(PlannedStep.Role.PROTECTIVE, decision.at())
                        || (endedEarly && decision.at().isBefore(retry.backoff().until())));
    boolean deletesOrAdopts =
        decision.plan().steps().stream()
            .filter(step -> step.target().equals(pdb))
            .anyMatch(
                step -> !(step instanceof WriteStep.Apply apply && apply.expected().isPresent()));
    return backsOff || (endedEarly && deletesOrAdopts);
  }

  private static boolean isMigrating(ObservedCluster view) {
    return view.resource().status().operatorState().disruption().lastStable().isPresent()
        && view.aerospike().nodes().values().stream()
            .flatMap(
                node ->
                    node.flatMap(info -> info.migrations().partitionsRemaining()).known().stream())
            .anyMatch(left -> left > 0);
  }

  /**
   * Returns whether the PDB still allows pod evictions. False if the PDB has changed since this
   * reconcile observed it, because the next reconcile handles that change.
   */
  private boolean isStillOpen(ClusterKey key, ObservedCluster view) {
    ObjectRef ref = view.resource().names().disruptionBudget();
    return store
        .get(ObjectKey.of(key.namespace(), ref))
        .filter(
            pdb ->
                view.object(ref)
                    .filter(seen -> seen.version().text().equals(String.valueOf(pdb.version())))
                    .isPresent())
        .filter(pdb -> !pdb.terminating() && !EvictionApi.blocksAll(pdb))
        .isPresent();
  }
}
