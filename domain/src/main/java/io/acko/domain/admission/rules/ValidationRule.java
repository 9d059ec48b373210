package io.acko.domain.admission.rules;

import io.acko.domain.failure.RuleDescriptor;
import io.acko.domain.failure.Severity;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonNull;
import io.acko.domain.spec.BackupKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A validation rule.
 *
 * @param text the rule's ID, severity and messages
 * @param kinds the kinds of resource that the rule applies to
 * @param check the function that returns the findings. It must not fail on a malformed resource. It
 *     reports nothing about input that another rule rejects as malformed
 */
public record ValidationRule(
    RuleDescriptor text,
    Set<ValidatedResourceKind> kinds,
    Function<ValidationInput, Stream<ValidationFinding>> check) {

  private static final int MAX_FINDINGS = 100;

  public ValidationRule {
    kinds = Set.copyOf(kinds);
  }

  /** Creates a rule for clusters with severity {@link Severity#ERROR}. */
  public static ValidationRule error(
      String id,
      String path,
      String message,
      String fix,
      Function<ValidationInput, Stream<RuleMatch>> check) {
    return ofClusters(RuleDescriptor.error(id, path, message, fix), check);
  }

  /** Creates a rule for clusters with severity {@link Severity#ERROR_UNLESS_RUNNING}. */
  public static ValidationRule errorUnlessRunning(
      String id,
      String path,
      String message,
      String fix,
      Function<ValidationInput, Stream<RuleMatch>> check) {
    return ofClusters(
        new RuleDescriptor(id, Severity.ERROR_UNLESS_RUNNING, path, message, fix), check);
  }

  /** Creates a rule for clusters with severity {@link Severity#WARNING}. */
  public static ValidationRule warning(
      String id,
      String path,
      String message,
      String fix,
      Function<ValidationInput, Stream<RuleMatch>> check) {
    return ofClusters(RuleDescriptor.warning(id, path, message, fix), check);
  }

  /** Creates a rule for clusters that rejects the field at {@code path}. */
  public static ValidationRule error(
      String id, String path, String message, String fix, FieldCheck check) {
    return error(id, path, message, fix, check.at(belowSpec(path)));
  }

  /** Creates a rule for clusters that warns about the field at {@code path}. */
  public static ValidationRule warning(
      String id, String path, String message, String fix, FieldCheck check) {
    return warning(id, path, message, fix, check.at(belowSpec(path)));
  }

  private static String belowSpec(String path) {
    if (!path.startsWith("spec.") || path.replace("[*]", "").contains("*")) {
      throw new IllegalArgumentException("not the path of one field of the spec: " + path);
    }
    return path.substring("spec.".length());
  }

  /**
   * Creates a rule for clusters from another validator. The rule reports the validator's findings
   * that have the rule's ID.
   */
  public static ValidationRule selecting(
      RuleDescriptor text, Function<ValidationInput, List<ValidationFinding>> validator) {
    return new ValidationRule(
        text,
        Set.of(ValidatedResourceKind.CLUSTER),
        input ->
            validator.apply(input).stream()
                .filter(finding -> finding.rule().equals(text.id()))
                .map(finding -> finding.withValue(valueAt(finding.path(), input))));
  }

  private static String valueAt(String path, ValidationInput input) {
    return RuleMatch.of(path, FieldPath.parse(path).in(input.effective()).orElse(JsonNull.NULL))
        .value();
  }

  private static ValidationRule ofClusters(
      RuleDescriptor text, Function<ValidationInput, Stream<RuleMatch>> check) {
    return new ValidationRule(
        text,
        Set.of(ValidatedResourceKind.CLUSTER),
        input ->
            check
                .apply(input)
                .map(
                    match ->
                        text.finding(match.path(), match.arguments().toArray())
                            .withValue(match.value())));
  }

  /** Returns a copy of this rule that applies to both clusters and templates. */
  public ValidationRule forClustersAndTemplates() {
    return forKinds(ValidatedResourceKind.CLUSTER, ValidatedResourceKind.TEMPLATE);
  }

  /** Returns a copy of this rule that applies to exactly these kinds. */
  ValidationRule forKinds(ValidatedResourceKind first, ValidatedResourceKind... others) {
    return new ValidationRule(text, EnumSet.of(first, others), check);
  }

  /** Returns a copy of this rule that also applies to backups, restores and schedules. */
  ValidationRule alsoForBackups() {
    EnumSet<ValidatedResourceKind> all = EnumSet.copyOf(kinds);
    Stream.of(BackupKind.values()).map(ValidatedResourceKind::of).forEach(all::add);
    return new ValidationRule(text, all, check);
  }

  /** Returns a copy of this rule that applies to templates only. */
  public ValidationRule forTemplates() {
    return forKinds(ValidatedResourceKind.TEMPLATE);
  }

  public String id() {
    return text.id();
  }

  public Severity severity() {
    return text.severity();
  }

  public String path() {
    return text.path();
  }

  /** Validates the input and returns the first 100 findings in document order. */
  public List<ValidationFinding> findings(ValidationInput input) {
    return kinds.contains(input.kind())
        ? check.apply(input).limit(MAX_FINDINGS).map(input::withValueSource).toList()
        : List.of();
  }
}
