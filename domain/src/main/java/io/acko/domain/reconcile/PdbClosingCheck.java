package io.acko.domain.reconcile;

import io.acko.domain.json.JsonObject;
import io.acko.domain.manifest.PdbManifest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.PdbClosing;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;

/**
 * Finds out early whether an admission policy denies the closed PDB, which is a PDB that allows no
 * evictions. The operator needs to close the PDB for every restart and during migrations. In a new
 * cluster that may not happen for weeks, so the operator tests it with a dry run.
 */
final class PdbClosingCheck {
  private PdbClosingCheck() {}

  /**
   * Returns the closed PDB if it needs a dry run. An idle cluster needs none. A dry run is made
   * when:
   *
   * <ul>
   *   <li>the spec has changed;
   *   <li>the PDB switches to {@code minAvailable}, because the closed PDB then has different
   *       content; or
   *   <li>the user forces a retry after a denial.
   * </ul>
   */
  static Optional<WriteStep.Apply> dryRun(ReconcileDecision decision) {
    ClusterResource resource = decision.observed().resource();
    if (!(decision.mode() instanceof ReconcileMode.Active)
        || resource.spec().disruptionBudgetDisabled()) {
      return Optional.empty();
    }
    Optional<ObservedObject> stored =
        decision.observed().object(resource.names().disruptionBudget()).filter(resource::manages);
    Optional<JsonObject> before = stored.map(ObservedObject::body);
    Optional<JsonObject> after =
        decision.plan().steps().stream()
            .flatMap(step -> writtenPdb(step, decision).stream())
            .findFirst()
            .or(() -> before);
    // If the PDB is closed or is about to be closed, no dry run is needed. The real write shows
    // whether admission allows it, and must not be delayed.
    if (after.isEmpty() || PdbManifest.blocksEvictions(after.get())) {
      return Optional.empty();
    }
    boolean getsMinAvailable =
        PdbManifest.hasMinAvailable(after.get())
            && before.filter(PdbManifest::hasMinAvailable).isEmpty();
    boolean isForced =
        resource.retryToken().isPresent()
            && resource.status().problem(Reason.PDB_DENIED).isPresent();
    boolean isNewSpec = resource.generation() != resource.status().observedGeneration();
    return isNewSpec || getsMinAvailable || isForced
        ? Optional.of(
            new WriteStep.Apply(
                PdbManifest.blocking(resource, after),
                stored.map(ObservedObject::uid),
                Optional.empty()))
        : Optional.empty();
  }

  /**
   * Returns whether admission allows the closed PDB. If this reconcile tried to write a closed PDB,
   * the outcome of that write decides. Otherwise the dry run decides.
   */
  static PdbClosing result(ReconcileDecision decision, List<StepOutcome> outcomes) {
    return decision.plan().attempts(outcomes).stream()
        .filter(
            one ->
                writtenPdb(one.planned().step(), decision)
                    .filter(PdbManifest::blocksEvictions)
                    .isPresent())
        .map(one -> PdbClosing.ofWrite(one.outcome()))
        .findFirst()
        .orElse(decision.pdbClosing());
  }

  private static Optional<JsonObject> writtenPdb(WriteStep step, ReconcileDecision decision) {
    return step instanceof WriteStep.Apply apply
            && apply.target().equals(decision.observed().names().disruptionBudget())
        ? Optional.of(apply.manifest().body())
        : Optional.empty();
  }
}
