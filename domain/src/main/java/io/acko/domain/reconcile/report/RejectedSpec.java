package io.acko.domain.reconcile.report;

import io.acko.domain.aerospike.config.ConfigValidator;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.TemplateResolver;
import io.acko.domain.reconcile.report.ErrorWords.Mention;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which field has caused a permanent failure, and how the user can correct it.
 *
 * <p>The message begins with the field, its value and the fix, because some fields of the status
 * keep only the beginning of a message. The original error follows. The first of these rules that
 * finds a field decides:
 *
 * <ol>
 *   <li>{@link RejectedFields} has traced the API server's error to a field.
 *   <li>The error clearly refers to a field that differs from the applied spec. In a new cluster,
 *       every field differs. Only these two results are stated as a fact, and only for one field.
 *   <li>The error names a field that has not changed, or fields have changed.
 *   <li>Validation has warned about a field.
 * </ol>
 */
public final class RejectedSpec {
  private static final int MAX_LISTED = 3;
  private static final String APPLIED = "status.appliedSpec";

  private final ClusterResource resource;
  private final Optional<ClusterSpec> applied;
  private final List<ValidationFinding> warnings;
  private final Failure failure;
  private final ErrorWords error;

  private RejectedSpec(
      ClusterResource resource, List<ValidationFinding> warnings, Failure failure) {
    this.resource = resource;
    this.applied = resource.appliedSpec();
    this.warnings = warnings;
    this.failure = failure;
    this.error = new ErrorWords(failure.message());
  }

  /**
   * Returns a permanent failure with a message that includes the fix, and with that fix as its
   * advice. Returns a transient failure unchanged.
   *
   * @param warnings the validation warnings for the resource's spec
   */
  public static Failure explain(
      ClusterResource resource, List<ValidationFinding> warnings, Failure failure) {
    if (failure.kind() != FailureKind.PERMANENT || failure instanceof Failure.Explained) {
      return failure;
    }
    return failure instanceof Failure.InvalidSpec(List<ValidationFinding> errors)
        ? invalid(resource, failure, errors)
        : new RejectedSpec(resource, warnings, failure).explain();
  }

  /** The message of a validation error already begins with the field, its value and the fix. */
  private static Failure invalid(
      ClusterResource resource, Failure failure, List<ValidationFinding> errors) {
    if (errors.isEmpty()) {
      return failure;
    }
    String first = correct(errors.getFirst().path(), errors.getFirst());
    String others = errors.size() > 1 ? "; also correct the other errors in the message" : "";
    return new Failure.Explained(
        failure, failure.message(), advice(resource, first + others, /* mayBeInherited= */ true));
  }

  /**
   * A cluster that has run keeps its snapshot of a template, so a correction of the template takes
   * effect only with a resync.
   */
  private static Advice advice(ClusterResource resource, String action, boolean mayBeInherited) {
    if (!mayBeInherited || resource.spec().templateName().isEmpty() || !resource.hasEverFormed()) {
      return Advice.of(action);
    }
    return Advice.of(
        action + "; if you make that edit in the template, apply it to this cluster afterwards",
        TemplateResolver.resyncCommand(resource.key()));
  }

  private static String correct(String field, ValidationFinding finding) {
    return "correct " + field + ": " + finding.fix();
  }

  private Failure explain() {
    List<SpecField> fields = isOfServer() ? serverSettings() : specFields();
    List<SpecField> named =
        RejectedFields.source(failure)
            .map(path -> traced(path, fields))
            .orElseGet(() -> clearlyMentioned(fields));
    List<SpecField> suspects = named.isEmpty() ? guesses(fields) : named;
    String rejecter = isOfServer() ? "the server" : "the API server";
    if (suspects.isEmpty()) {
      String action = failure.advice().action();
      return explained(
          "The operator cannot tell which field %s rejects; %s".formatted(rejecter, action),
          action,
          fields);
    }
    if (suspects.size() > 1) {
      return several(suspects);
    }

    SpecField field = suspects.getFirst();
    String verdict =
        named.isEmpty() ? ", which is probably what %s rejects; " : ", which %s rejects; ";
    return explained(
        state(field) + verdict.formatted(rejecter) + fix(field), action(field), suspects);
  }

  private Failure several(List<SpecField> suspects) {
    List<SpecField> listed = suspects.stream().limit(MAX_LISTED).toList();
    int more = suspects.size() - listed.size();
    String causes =
        listed.stream()
            .map(field -> state(field) + " (" + fix(field) + ")")
            .collect(
                Collectors.joining(
                    "; ", "Possible causes: ", more > 0 ? "; and " + more + " more" : ""));

    // Only undoing all of the changes is sure to help.
    boolean canUndo = suspects.stream().allMatch(this::canUndo);
    String action =
        canUndo && more > 0
            ? "go back to the spec in " + APPLIED + ", and then repeat your changes one at a time"
            : listed.stream()
                .map(this::action)
                .collect(Collectors.joining(canUndo ? ", and " : ", or "));
    return explained(causes, action, suspects);
  }

  private Failure explained(String lead, String action, List<SpecField> suspects) {
    return new Failure.Explained(
        failure,
        lead + ". " + failure.message(),
        advice(resource, action, !suspects.stream().allMatch(this::isWritten))
            .or(failure.advice().lastResorts()));
  }

  private boolean isOfServer() {
    return failure.reason() == FailureReason.REJECTED_BY_AEROSPIKE;
  }

  /** Returns the image and the settings of each rack, at the paths where the user has set them. */
  private List<SpecField> serverSettings() {
    ClusterSpec spec = resource.spec();
    List<SpecField> fields = new ArrayList<>();
    for (Rack rack : spec.racks()) {
      int index = spec.racks().indexOf(rack);
      fields.addAll(
          SpecField.of(
              ServerConfig.of(spec, rack).document().orElse(JsonObject.EMPTY),
              applied.flatMap(earlier -> configOf(earlier, rack.id())).orElse(JsonObject.EMPTY),
              path -> ConfigValidator.path(spec, index, path)));
    }
    specFields().stream().filter(field -> field.path().equals("spec.image")).forEach(fields::add);
    return fields.stream().distinct().toList();
  }

  private static Optional<JsonObject> configOf(ClusterSpec spec, int rack) {
    return spec.rack(rack)
        .map(one -> ServerConfig.of(spec, one).document())
        .orElse(spec.aerospikeConfig());
  }

  /** The overrides of a template are left out, because they are merged into the other fields. */
  private List<SpecField> specFields() {
    return SpecField.of(
        resource.spec().document().without("overrides"),
        applied.map(ClusterSpec::document).orElse(JsonObject.EMPTY).without("overrides"),
        "spec."::concat);
  }

  /** An error about a map or a structure may quote the entry that is at fault. */
  private List<SpecField> traced(String path, List<SpecField> fields) {
    List<SpecField> inside =
        select(
            fields,
            field ->
                field.path().equals(path)
                    || field.path().startsWith(path + ".")
                    || field.path().startsWith(path + "["));
    List<SpecField> quoted =
        select(
            inside,
            field -> field.path().equals(path) || error.mentionOf(field) == Mention.NAME_AND_VALUE);
    if (quoted.size() == 1) {
      return quoted;
    }
    // The field is missing or is a structure, so there is no value to go back to.
    Optional<JsonValue> value =
        FieldPath.parse(path).in(JsonObject.of("spec", resource.spec().document()));
    return List.of(new SpecField(path, "", "", value, value, Optional.empty()));
  }

  private List<SpecField> clearlyMentioned(List<SpecField> fields) {
    List<SpecField> found =
        select(
            fields,
            field -> field.isChanged() && error.mentionOf(field).compareTo(Mention.CLEAR) >= 0);
    found = prefer(found, field -> error.mentionOf(field) == Mention.NAME_AND_VALUE);
    found = prefer(found, field -> error.hasWord(field.owner()));
    return prefer(found, field -> warning(field).isPresent());
  }

  private List<SpecField> guesses(List<SpecField> fields) {
    List<SpecField> changed =
        select(fields, field -> field.isChanged() && error.mentionOf(field) == Mention.VAGUE);
    if (changed.isEmpty()) {
      // A new list item stands for all fields in it.
      changed = select(fields, field -> canUndo(field) && field.newItem().isEmpty());
    }
    List<SpecField> named = select(fields, field -> !field.isChanged() && error.names(field));
    List<SpecField> warned = select(fields, field -> warning(field).isPresent());
    if (named.isEmpty() && changed.isEmpty()) {
      return warned;
    }
    // Such a warning is a better hint than a number that the error may have by chance.
    List<SpecField> newlyWarned =
        select(warned, field -> field.isChanged() && field.newItem().isEmpty());
    return Stream.of(named, newlyWarned, changed).flatMap(List::stream).distinct().toList();
  }

  private static List<SpecField> select(List<SpecField> fields, Predicate<SpecField> test) {
    return fields.stream().filter(test).toList();
  }

  /** Returns the fields that pass the test, or all fields if none does. */
  private static List<SpecField> prefer(List<SpecField> fields, Predicate<SpecField> test) {
    List<SpecField> preferred = select(fields, test);
    return preferred.isEmpty() ? fields : preferred;
  }

  /** Returns a warning about the field, or about an item if the field is a list of values. */
  private Optional<ValidationFinding> warning(SpecField field) {
    return warnings.stream()
        .filter(one -> !field.texts().isEmpty())
        .filter(one -> one.path().replaceFirst("\\[\\d+]$", "").equals(field.path()))
        .findFirst();
  }

  private boolean canUndo(SpecField field) {
    return applied.isPresent() && field.isChanged();
  }

  private String state(SpecField field) {
    String other =
        field.applied().isPresent() && field.isChanged() ? " has a new value" : " is set";
    return label(field)
        + field
            .value()
            .map(
                value ->
                    field.display(value, error.quotes(field)).map(" is "::concat).orElse(other))
            .orElse(" is missing");
  }

  /** Returns the fix for a sentence that has already named the field. */
  private String fix(SpecField field) {
    return undo(field, "it")
        .or(() -> warning(field).map(ValidationFinding::fix))
        .orElse(field.value().isEmpty() ? "set it" : "correct or remove it");
  }

  private String action(SpecField field) {
    String label = label(field);
    return undo(field, label)
        .map(
            edit ->
                isAloneInNewSection(field) ? edit + " and any section that is then empty" : edit)
        .or(() -> warning(field).map(warning -> correct(label, warning)))
        .orElse(field.value().isEmpty() ? complete(label) : "correct or remove " + label);
  }

  /** An empty section of the server's configuration still differs, and would restart the pods. */
  private boolean isAloneInNewSection(SpecField field) {
    List<FieldPath.Step> steps = FieldPath.parse(field.path()).steps();
    FieldPath section = new FieldPath(steps.subList(0, steps.size() - 1));
    JsonObject before = applied.map(ClusterSpec::document).orElse(JsonObject.EMPTY);
    return isOfServer()
        && field.newItem().isEmpty()
        && section.in(JsonObject.of("spec", before)).isEmpty()
        && section
            .in(JsonObject.of("spec", resource.rawSpec()))
            .filter(value -> value.asMap().entries().size() == 1)
            .isPresent();
  }

  /**
   * The API server may blame an absent field for a rule between fields. It blames {@code operator}
   * if a toleration lacks its key.
   */
  private String complete(String label) {
    boolean namesCondition = failure.message().contains(" when ");
    return "set " + label + (namesCondition ? ", or the other field that the error names" : "");
  }

  /** Returns the edit that restores the applied spec, which is known to work. */
  private Optional<String> undo(SpecField field, String label) {
    if (!canUndo(field)) {
      return Optional.empty();
    }
    if (field.newItem().isPresent()) {
      // The item may be invalid without this field.
      return Optional.of("correct " + label + ", or remove " + field.newItem().get());
    }
    return Optional.of(
        field
            .applied()
            .map(
                value ->
                    field.display(value, /* isQuoted= */ false).orElse("its value in " + APPLIED))
            .map(value -> "set " + label + " back to " + value)
            .orElse("remove " + label));
  }

  /** Returns whether the resource itself has the field, and does not inherit it from a template. */
  private boolean isWritten(SpecField field) {
    return field.value().isEmpty()
        || FieldPath.parse(field.path()).in(JsonObject.of("spec", resource.rawSpec())).isPresent();
  }

  /** Returns the path, and says so if the user will not find the field there. */
  private String label(SpecField field) {
    return resource
        .spec()
        .templateName()
        .filter(_ -> !isWritten(field))
        .map(name -> field.path() + " (from the template " + name + " or spec.overrides)")
        .orElse(field.path());
  }
}
