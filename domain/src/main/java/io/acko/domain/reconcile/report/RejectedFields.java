package io.acko.domain.reconcile.report;

import io.acko.domain.admission.ImmutableFieldEdits;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.SentField;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.manifest.SuccessorPod;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Traces a field that the API server has rejected back to the spec.
 *
 * <p>The API server names a field of the operator's object, such as {@code
 * spec.template.spec.containers[2].ports[0]}. The operator copies Kubernetes structures from the
 * spec, so the source is the place where the spec has the same value under the same name.
 */
public final class RejectedFields {
  /** The path at the start of an error. Server-side apply writes it with a leading dot. */
  private static final Pattern PATH =
      Pattern.compile("(?:^|\\s)\\.?(spec(?:\\[[^\\]]*+]|[^:\\[])*+): ");

  private static final Pattern SOURCE = Pattern.compile(" \\(from (spec\\.[^()]+)\\)");

  private RejectedFields() {}

  /** Returns the failure of a write with the field of the spec that has caused it, if one has. */
  public static Failure explain(ReconcileDecision decision, ObjectRef target, Failure failure) {
    if (failure.reason() != FailureReason.REJECTED_BY_API_SERVER) {
      return ImmutableFieldEdits.explain(decision, target, failure);
    }
    for (WriteStep step : decision.plan().steps()) {
      if (step instanceof WriteStep.Apply apply && apply.target().equals(target)) {
        return withSource(decision.observed().spec().document(), apply.manifest().body(), failure);
      }
    }
    return failure;
  }

  /** Like {@link #withSource}, for the Job of a backup, a restore or a schedule. */
  public static Failure ofJob(BackupJobSettings settings, JsonObject job, Failure failure) {
    return withSource(JsonObject.of("job", settings.document()), job, failure);
  }

  /** Adds the source of the first rejected field to the message, if the spec has that field. */
  public static Failure withSource(JsonObject spec, JsonObject sent, Failure failure) {
    if (failure.reason() != FailureReason.REJECTED_BY_API_SERVER || source(failure).isPresent()) {
      return failure;
    }
    List<JsonObject> bodies =
        sent.has("kind", ObjectKind.STATEFUL_SET.kind())
            ? List.of(sent, SuccessorPod.first(sent))
            : List.of(sent);
    // The overrides of a template are merged into the other fields.
    List<Place> places =
        new Place("spec", "", spec.without("overrides")).withDescendants().toList();
    return PATH.matcher(failure.message())
        .results()
        .flatMap(path -> bodies.stream().flatMap(body -> candidates(body, path.group(1), failure)))
        .flatMap(field -> sourceOf(field, places).stream())
        .findFirst()
        .or(() -> mentioned(failure.message(), places))
        .<Failure>map(
            path ->
                new Failure.Rejected(failure.reason(), failure.message() + " (from " + path + ")"))
        .orElse(failure);
  }

  /**
   * If a path fits several list items, one whose value is quoted comes first, and one without the
   * field last.
   */
  private static Stream<SentField> candidates(JsonObject body, String path, Failure failure) {
    return SentField.find(body, path).stream()
        .sorted(
            Comparator.comparingInt(
                field ->
                    field
                        .value()
                        .map(value -> failure.message().contains(JsonPrinter.print(value)) ? 0 : 1)
                        .orElse(2)));
  }

  /** Returns the path that {@link #withSource} has added to a message. */
  public static Optional<String> source(Failure failure) {
    return SOURCE.matcher(failure.message()).results().map(match -> match.group(1)).findFirst();
  }

  /**
   * Looks for the largest structure around the field that the spec has too. The operator adds to
   * some structures, such as a security context, so the search may have to go down to one value.
   */
  private static Optional<String> sourceOf(SentField field, List<Place> places) {
    List<FieldPath.Step> steps = field.path().steps();
    List<JsonValue> values =
        Stream.concat(field.ancestors().stream().skip(1), field.value().stream()).toList();
    String name = "";
    for (int i = 0; i < values.size(); i++) {
      name = steps.get(i) instanceof FieldPath.Entry(String entry) ? entry : name;
      for (Place place : places) {
        if (place.name().equals(name) && place.value().equals(values.get(i))) {
          return Optional.of(append(place.path(), steps.subList(i + 1, steps.size())));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * An error about a whole pod or security context names the field only in its last words, as in
   * {@code ... if pod contains any hostProcess containers}. A name without a capital letter could
   * be an ordinary word.
   */
  private static Optional<String> mentioned(String message, List<Place> places) {
    List<String> words = List.of(message.substring(message.lastIndexOf(':') + 1).split("\\W+", -1));
    List<Place> named =
        places.stream()
            .filter(place -> place.value().asText().isPresent() && words.contains(place.name()))
            .filter(place -> place.name().chars().anyMatch(Character::isUpperCase))
            .toList();
    return named.size() == 1 ? Optional.of(named.getFirst().path()) : Optional.empty();
  }

  private static String append(String start, List<FieldPath.Step> steps) {
    String path = start;
    for (FieldPath.Step step : steps) {
      path =
          switch (step) {
            case FieldPath.Entry(String name) -> FieldPath.entry(path, name);
            case FieldPath.Item(int index) -> FieldPath.item(path, index);
          };
    }
    return path;
  }

  /** A value of the spec. An item has the name of its list. */
  private record Place(String path, String name, JsonValue value) {
    Stream<Place> withDescendants() {
      List<Place> children = new ArrayList<>();
      value
          .asMap()
          .entries()
          .forEach((key, entry) -> children.add(new Place(FieldPath.entry(path, key), key, entry)));
      for (JsonValue item : value.asList().items()) {
        children.add(new Place(FieldPath.item(path, children.size()), name, item));
      }
      return Stream.concat(Stream.of(this), children.stream().flatMap(Place::withDescendants));
    }
  }
}
