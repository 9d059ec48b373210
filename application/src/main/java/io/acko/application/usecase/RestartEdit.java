package io.acko.application.usecase;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.OnDemandOperation;
import io.acko.domain.spec.OperationKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Pods are made again, one after the other, through {@code spec.operations}.
 *
 * @param id names this run; an operation runs once for each id, so it must be new
 * @param pods whose turn it is; empty for all
 */
public record RestartEdit(String id, List<String> pods) implements SpecEdit {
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
    Set<String> strangers = new TreeSet<>(pods);
    strangers.removeAll(stored.map("status").map("pods").entries().keySet());
    if (!strangers.isEmpty()) {
      return new Refuse(
          "has no pod " + String.join(", ", strangers) + " in its status",
          "name one of " + names(stored) + ", or none for all");
    }
    return new Change(stored.map("spec").with(OPERATIONS, JsonArray.of(operation())), told(stored));
  }

  private JsonObject operation() {
    return JsonObject.build()
        .put("kind", OperationKind.POD_RESTART.text())
        .put("id", id)
        .putUnlessEmpty("podList", JsonArray.ofTexts(pods))
        .build();
  }

  private static boolean hasEnded(OnDemandOperation operation, JsonObject stored) {
    JsonObject progress = stored.map("status").map("operationStatus");
    return progress.text("id").equals(Optional.of(operation.id()))
        && progress.text("phase").filter(ENDED::contains).isPresent();
  }

  private static Intent running(OnDemandOperation operation, JsonObject stored) {
    JsonObject progress = stored.map("status").map("operationStatus");
    boolean begun = progress.text("id").equals(Optional.of(operation.id()));
    return new Refuse(
        "another operation is not done: "
            + operation.kind().text()
            + " "
            + operation.id()
            + (begun
                ? ", done on "
                    + progress.list("completedPods").items().size()
                    + " pods, "
                    + progress.map("pods").entries().size()
                    + " to go"
                : ", not begun"),
        PauseEdit.isPaused(stored)
            ? "the cluster is paused: resume it, and wait until the operation is done"
            : "wait until the status shows it done, or give it up by removing spec.operations");
  }

  private String told(JsonObject stored) {
    String which = pods.isEmpty() ? "all pods" : String.join(", ", pods);
    return "will restart "
        + which
        + ", one at a time, each once it is safe (operation "
        + id
        + "); acko status shows how far it is"
        + (PauseEdit.isPaused(stored)
            ? "; but the cluster is paused: nothing happens until it is resumed"
            : "");
  }

  private static String names(JsonObject stored) {
    Set<String> names = stored.map("status").map("pods").entries().keySet();
    return names.isEmpty() ? "the pods that the status lists (none yet)" : String.join(", ", names);
  }
}
