package io.acko.application.usecase;

import io.acko.domain.failure.LastResort;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.EffectiveSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.OnDemandOperation;
import io.acko.domain.spec.OperationKind;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.storage.DeletedRecords;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.status.Category;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Requests a rolling restart through {@code spec.operations}.
 *
 * @param id the operation ID; must be new, because each ID runs only once
 * @param pods the pods to restart; empty for all
 * @param refill whether the pods return empty and are filled from the other replicas
 */
public record RestartEdit(String id, List<String> pods, boolean refill) implements SpecEdit {
  private static final String OPERATIONS = "operations";
  private static final Set<String> ENDED = Set.of("Completed", "Error");

  public RestartEdit {
    pods = List.copyOf(pods);
  }

  @Override
  public Intent on(JsonObject stored) {
    Optional<OnDemandOperation> last = ClusterSpec.read(stored.map("spec")).operation();
    if (last.filter(operation -> !hasEnded(operation, stored)).isPresent()) {
      return running(last.get(), stored);
    }
    Set<String> unknownPods = new TreeSet<>(pods);
    unknownPods.removeAll(stored.map("status").map("pods").entries().keySet());
    if (!unknownPods.isEmpty()) {
      return new EditResult.Rejected(
          "has no pod " + String.join(", ", unknownPods) + " in its status",
          "specify one of " + names(stored) + ", or omit the names to restart all pods");
    }
    Optional<EditResult.Rejected> refusal = refill ? refusal(stored) : Optional.empty();
    if (refusal.isPresent()) {
      return refusal.get();
    }
    return new Change(
        stored.map("spec").with(OPERATIONS, JsonArray.of(operation())), message(stored));
  }

  /**
   * Returns why the operator would not refill the pods; empty if the stored resource shows no
   * reason. The requirement depends on the pods:
   *
   * <ul>
   *   <li>If the request names only failing pods (see {@link #repairs}), their records must have a
   *       second replica.
   *   <li>Any other refill needs more pods than replicas, except in a namespace that the user has
   *       listed as a cache.
   * </ul>
   */
  private Optional<EditResult.Rejected> refusal(JsonObject stored) {
    JsonObject template = stored.map("status").map("templateSnapshot").map("spec");
    ObjectNames names = new ObjectNames(new ClusterKey("any", "any"));
    ClusterSpec spec =
        ClusterSpec.read(
            EffectiveSpec.of(stored.map("spec"), template, names)
                .with(OPERATIONS, JsonArray.of(operation())));
    if (repairs(stored)) {
      Map<String, Integer> factors = ReplicationFactors.of(spec).byNamespace();
      List<String> single =
          spec.racks().stream()
              .flatMap(rack -> NamespaceStorage.refilled(spec, rack, names).stream())
              .filter(name -> spec.size() < 2 || factors.getOrDefault(name, 2) < 2)
              .distinct()
              .toList();
      return single.isEmpty()
          ? Optional.empty()
          : Optional.of(
              new EditResult.Rejected(
                  "has no other copy of the records of namespace "
                      + String.join(", ", single)
                      + ", so a refill would lose them",
                  "to give them up, delete the pod's PVCs and the pod, and restore a backup"
                      + LastResort.ALTHOUGH_DELETES_RETURN));
    }
    List<String> kept = DeletedRecords.withoutSpareNode(spec, names).toList();
    return kept.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new EditResult.Rejected(
                "has no more pods than namespace "
                    + String.join(", ", kept)
                    + " has replicas, so the pods would keep their storage",
                "add a pod first, or restart without --refill"
                    + LastResort.ALTHOUGH_DELETES_RETURN));
  }

  /**
   * Returns whether the refill is a repair: the request names pods, and each of them has a failure
   * that its stored data could have caused, such as a crash.
   */
  private boolean repairs(JsonObject stored) {
    return !pods.isEmpty() && podsWith(stored, PodProblem::mayDependOnData).containsAll(pods);
  }

  /** Returns the requested pods for which the status lists a problem with a selected reason. */
  private List<String> podsWith(JsonObject stored, Predicate<Reason> selected) {
    return stored.map("status").list("problems").maps().stream()
        .filter(problem -> problem.text("reason").flatMap(Reason::of).filter(selected).isPresent())
        .flatMap(problem -> problem.text("subject").stream())
        .filter(pod -> pods.isEmpty() || pods.contains(pod))
        .distinct()
        .toList();
  }

  /** Returns a note for the user about failing pods, which the operator might not refill. */
  private String reservations(JsonObject stored) {
    List<String> failing = podsWith(stored, PodProblem::mayDependOnData);
    List<String> unready =
        podsWith(
            stored,
            reason -> reason.category() == Category.POD && !PodProblem.mayDependOnData(reason));
    return (failing.isEmpty()
            ? ""
            : "; "
                + String.join(", ", failing)
                + " is emptied only if the other pods hold every record, and otherwise acko status says why not")
        + (unready.isEmpty()
            ? ""
            : "; " + String.join(", ", unready) + " keeps its storage unless it is ready by then");
  }

  private JsonObject operation() {
    return JsonObject.build()
        .put("kind", OperationKind.POD_RESTART.text())
        .put("id", id)
        .putUnlessEmpty("podList", JsonArray.ofTexts(pods))
        .put("refill", refill ? Optional.of(JsonValue.of(true)) : Optional.empty())
        .build();
  }

  private static boolean hasEnded(OnDemandOperation operation, JsonObject stored) {
    JsonObject progress = stored.map("status").map("operationStatus");
    return progress.has("id", operation.id())
        && progress.text("phase").filter(ENDED::contains).isPresent();
  }

  private static Intent running(OnDemandOperation operation, JsonObject stored) {
    JsonObject progress = stored.map("status").map("operationStatus");
    boolean started = progress.has("id", operation.id());
    return new EditResult.Rejected(
        "has an operation in progress: "
            + operation.kind().text()
            + " "
            + operation.id()
            + (started
                ? ", "
                    + progress.list("completedPods").items().size()
                    + " completed, "
                    + progress.map("pods").entries().size()
                    + " pending"
                : ", not started"),
        PauseEdit.isPaused(stored)
            ? "the cluster is paused: resume it and wait for the operation to complete"
            : "wait for it to complete, or cancel it by removing spec.operations");
  }

  private String message(JsonObject stored) {
    String which = pods.isEmpty() ? "all pods" : String.join(", ", pods);
    return "will restart "
        + which
        + (refill ? " with empty storage, to be refilled from the other replicas" : "")
        + ", one at a time, when the safety checks pass (operation "
        + id
        + ")"
        + (refill ? reservations(stored) : "")
        + (PauseEdit.isPaused(stored)
            ? "; the cluster is paused, so nothing happens until it is resumed"
            : "");
  }

  private static String names(JsonObject stored) {
    Set<String> names = stored.map("status").map("pods").entries().keySet();
    return names.isEmpty() ? "the pods in the status (none yet)" : String.join(", ", names);
  }
}
