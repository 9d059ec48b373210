package io.acko.domain.observation;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.OnDemandOperation;
import io.acko.domain.spec.TemplateSnapshot;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps copies of three parts of a cluster's status in annotations of its ConfigMaps, and restores
 * them if the status is lost (ADR 0072).
 *
 * <ul>
 *   <li>The template snapshot. Without it, the operator would apply the current template.
 *   <li>The state of the on-demand operation. Without it, the operation would run again.
 *   <li>The end of the bootstrap. Without it, the initial restore would run again.
 * </ul>
 *
 * <p>The operator writes the ConfigMaps before it restarts any pod, so the copies exist in time.
 */
public final class StatusBackup {
  /** ConfigMap annotation: the template snapshot from which the ConfigMap was built. */
  public static final String TEMPLATE = PersistedKey.TEMPLATE_SNAPSHOT.key();

  /** ConfigMap annotation: the state of the operation at its start or its end. */
  public static final String OPERATION = PersistedKey.OPERATION_STATE.key();

  /** ConfigMap annotation: the UID of the cluster, once its {@code spec.bootstrap} has ended. */
  private static final String BOOTSTRAP_ENDED = PersistedKey.BOOTSTRAP_ENDED.key();

  /** The API server limits the annotations of an object to 256 KiB. */
  private static final int MAX_LENGTH = 200_000;

  private StatusBackup() {}

  /** Returns the annotations for the ConfigMaps. */
  public static JsonObject annotations(ObservedCluster observed, Optional<OperationState> run) {
    return JsonObject.build()
        .putText(
            TEMPLATE,
            observed
                .resource()
                .template()
                .snapshotToStore(Optional.empty())
                .map(StatusBackup::print)
                .filter(text -> text.length() <= MAX_LENGTH))
        .putText(OPERATION, run.map(now -> print(withoutProgress(observed, now))))
        .putText(
            BOOTSTRAP_ENDED,
            BootstrapState.of(observed)
                .filter(BootstrapState::hasEnded)
                .map(_ -> observed.resource().uid().text()))
        .build();
  }

  /**
   * Returns whether a ConfigMap records that the bootstrap of this cluster has ended. The UID must
   * match, because the ConfigMap may come from an earlier cluster whose data is gone.
   */
  static boolean hasBootstrapEnded(ObservedCluster observed) {
    return values(observed, BOOTSTRAP_ENDED).anyMatch(observed.resource().uid().text()::equals);
  }

  /** Returns the status, with its missing parts restored from the copies. */
  public static ClusterStatus restore(ObservedCluster observed) {
    ClusterStatus status = observed.resource().status();
    PersistedOperatorState state = status.operatorState();
    return status.toBuilder()
        .templateSnapshot(status.templateSnapshot().or(() -> template(observed)))
        .operatorState(state.withOperation(state.operation().or(() -> lostOperation(observed))))
        .build();
  }

  /**
   * Returns the copy of an operation that the status has lost. If the status has a last valid spec
   * without this operation, the status has not lost anything, and the copy is ignored. Without this
   * check, every reconcile would restore and cancel the operation again while the circuit breaker
   * is open.
   */
  private static Optional<OperationState> lostOperation(ObservedCluster observed) {
    Optional<JsonObject> lastValid = observed.resource().status().lastValidSpec();
    return operation(observed)
        .filter(
            copy ->
                lastValid.isEmpty()
                    || lastValid.get().list("operations").maps().stream()
                        .anyMatch(one -> one.text("id").equals(Optional.of(copy.id()))));
  }

  /**
   * Keeps the existing copy while the same operation is in progress. The copy needs no update after
   * each pod, because a pod's new UID already shows that the pod has restarted.
   */
  private static OperationState withoutProgress(ObservedCluster observed, OperationState now) {
    return operation(observed)
        .filter(copy -> now.isInProgress() && copy.isInProgress() && pods(copy).equals(pods(now)))
        .orElse(now);
  }

  private static Set<String> pods(OperationState run) {
    Set<String> pods = new TreeSet<>(run.completed());
    pods.addAll(run.pendingPods().keySet());
    return pods;
  }

  private static String print(TemplateSnapshot snapshot) {
    return JsonPrinter.print(
        JsonObject.build()
            .put("name", snapshot.name())
            .put("resourceVersion", snapshot.resourceVersion())
            .put("taken", snapshot.taken().toString())
            .put("spec", snapshot.spec())
            .build());
  }

  private static String print(OperationState run) {
    JsonObjectBuilder pending = JsonObject.build();
    run.pendingPods().forEach((pod, uid) -> pending.put(pod, uid.text()));
    return JsonPrinter.print(
        JsonObject.build()
            .put("id", run.id())
            .put("phase", run.stage().text())
            .put("pendingPods", pending.build())
            .put("completedPods", JsonArray.ofTexts(run.completed()))
            .put("failedPods", JsonArray.ofTexts(run.failed()))
            .put("message", run.message())
            .build());
  }

  /** Returns the newest copy of the referenced template. */
  private static Optional<TemplateSnapshot> template(ObservedCluster observed) {
    return observed.resource().spec().templateName().stream()
        .flatMap(name -> copies(observed, TEMPLATE, "name", name))
        .flatMap(copy -> template(copy).stream())
        .max(Comparator.comparing(TemplateSnapshot::taken));
  }

  private static Optional<TemplateSnapshot> template(JsonObject copy) {
    try {
      return Optional.of(
          new TemplateSnapshot(
              copy.text("name").orElse(""),
              copy.text("resourceVersion").orElse(""),
              Instant.parse(copy.text("taken").orElse("")),
              /* synced= */ true,
              copy.map("spec")));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns the state that the ConfigMaps record for the operation that the spec requests. If their
   * copies differ, a copy in which the operation has finished is preferred.
   */
  private static Optional<OperationState> operation(ObservedCluster observed) {
    return observed.resource().spec().operation().stream()
        .flatMap(
            request ->
                copies(observed, OPERATION, "id", request.id())
                    .map(copy -> operation(request, copy)))
        .min(Comparator.comparing(OperationState::isInProgress));
  }

  private static OperationState operation(OnDemandOperation request, JsonObject copy) {
    TreeMap<String, Uid> pending = new TreeMap<>();
    copy.map("pendingPods").texts().forEach((pod, uid) -> pending.put(pod, new Uid(uid)));
    return new OperationState(
        request.id(),
        request.kind(),
        copy.choice("phase", OperationState.Stage.values()).orElse(OperationState.Stage.ERROR),
        pending,
        new TreeSet<>(copy.list("completedPods").texts()),
        new TreeSet<>(copy.list("failedPods").texts()),
        copy.text("message").orElse(""));
  }

  /**
   * Reads the JSON document in this annotation of each ConfigMap. Returns the documents in which
   * {@code field} has the given value.
   */
  private static Stream<JsonObject> copies(
      ObservedCluster observed, String annotation, String field, String value) {
    return values(observed, annotation)
        .flatMap(text -> JsonParser.parse(text).stream())
        .map(JsonValue::asMap)
        .filter(copy -> copy.text(field).equals(Optional.of(value)));
  }

  private static Stream<String> values(ObservedCluster observed, String annotation) {
    return observed
        .objects(ObjectKind.CONFIG_MAP)
        .flatMap(object -> object.body().text("metadata", "annotations", annotation).stream());
  }
}
