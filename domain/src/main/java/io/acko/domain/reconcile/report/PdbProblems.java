package io.acko.domain.reconcile.report;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodSelector;
import io.acko.domain.plan.PdbClosing;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds two things that keep the operator's PDB from working: an admission policy that does not let
 * it block evictions, and a second PDB that selects the same pods.
 */
final class PdbProblems {
  private static final ObjectKind PDB = ObjectKind.POD_DISRUPTION_BUDGET;

  private PdbProblems() {}

  static List<Problem> of(StatusInput input) {
    return Stream.of(denied(input), several(input)).flatMap(Optional::stream).toList();
  }

  /**
   * Reports that admission denied a PDB that blocks evictions. Most reconciles do not try to write
   * such a PDB, so the problem stays until admission accepts the PDB.
   */
  private static Optional<Problem> denied(StatusInput input) {
    if (input.observed().spec().disruptionBudgetDisabled()) {
      return Optional.empty();
    }
    String pdb = input.observed().names().disruptionBudget().name();
    return switch (input.pdbClosing()) {
      case PdbClosing.Admitted _ -> Optional.empty();
      case PdbClosing.Unknown _ -> input.before().problem(Reason.PDB_DENIED);
      case PdbClosing.Denied(String answer) ->
          Optional.of(
              new Problem(
                  Reason.PDB_DENIED,
                  pdb,
                  "A policy did not let PDB %s block evictions. Under that policy, the operator cannot restart or remove a pod, and the PDB cannot make a drain wait for migrations. The API server answered: %s"
                      .formatted(pdb, answer)));
    };
  }

  private static Optional<Problem> several(StatusInput input) {
    ObservedCluster observed = input.observed();
    SortedSet<String> pdbs = new TreeSet<>();
    SortedSet<String> foreign = new TreeSet<>();
    SortedSet<String> pods = new TreeSet<>();
    for (ObservedPod pod : observed.pods()) {
      Optional<List<PodSelector>> listed =
          observed.unwatched().selecting(PDB, pod.labels()).known();
      if (listed.isEmpty()) {
        return input.before().problem(Reason.SEVERAL_PDBS);
      }
      // The operator's own PDBs are taken from the informer cache, because this list can still
      // contain a PDB that the operator has deleted.
      List<String> others =
          names(listed.get().stream().filter(one -> !observed.names().isOperatorPdb(one.ref())));
      List<String> own = names(ownPdbs(observed).filter(one -> one.selects(pod.labels())));
      if (!others.isEmpty() && others.size() + own.size() > 1) {
        foreign.addAll(others);
        pdbs.addAll(others);
        pdbs.addAll(own);
        pods.add(pod.name());
      }
    }
    return pods.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Problem(
                Reason.SEVERAL_PDBS,
                String.join(", ", foreign),
                "More than one PDB (%s) selects %s, so Kubernetes refuses to evict %s"
                    .formatted(
                        String.join(", ", pdbs),
                        String.join(", ", pods),
                        pods.size() == 1 ? "that pod" : "these pods")));
  }

  private static Stream<PodSelector> ownPdbs(ObservedCluster observed) {
    return observed
        .objects(PDB)
        .filter(pdb -> observed.names().isOperatorPdb(pdb.ref()))
        .map(ObservedObject::body)
        .flatMap(pdb -> PodSelector.read(PDB, pdb).stream());
  }

  private static List<String> names(Stream<PodSelector> pdbs) {
    return pdbs.map(pdb -> pdb.ref().name()).toList();
  }
}
