package io.acko.domain.admission.rules;

import io.acko.domain.failure.Finding;
import io.acko.domain.failure.RuleMessage;
import io.acko.domain.failure.Severity;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonNull;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A validation rule.
 *
 * @param kinds the kinds of resource that it applies to
 * @param check accepts any document; reports nothing for a malformed one that another rule rejects
 */
public record ValidationRule(
    RuleMessage text, Set<ResourceKind> kinds, Function<ValidationInput, Stream<Finding>> check) {

  public ValidationRule {
    kinds = Set.copyOf(kinds);
  }

  /** Creates a rule for clusters with severity {@link Severity#REFUSE}. */
  public static ValidationRule refusing(
      String id,
      String path,
      String message,
      String fix,
      Function<ValidationInput, Stream<RuleMatch>> check) {
    return ofClusters(RuleMessage.refusing(id, path, message, fix), check);
  }

  /** Creates a rule for clusters with severity {@link Severity#REFUSE_NEW}. */
  public static ValidationRule refusingNew(
      String id,
      String path,
      String message,
      String fix,
      Function<ValidationInput, Stream<RuleMatch>> check) {
    return ofClusters(new RuleMessage(id, Severity.REFUSE_NEW, path, message, fix), check);
  }

  /** Creates a rule for clusters with severity {@link Severity#WARN}. */
  public static ValidationRule telling(
      String id,
      String path,
      String message,
      String fix,
      Function<ValidationInput, Stream<RuleMatch>> check) {
    return ofClusters(RuleMessage.telling(id, path, message, fix), check);
  }

  /** Creates a rule for clusters that rejects the field at its path. */
  public static ValidationRule refusing(
      String id, String path, String message, String fix, FieldCheck check) {
    return refusing(id, path, message, fix, check.at(belowSpec(path)));
  }

  /** Creates a rule for clusters that warns about the field at its path. */
  public static ValidationRule telling(
      String id, String path, String message, String fix, FieldCheck check) {
    return telling(id, path, message, fix, check.at(belowSpec(path)));
  }

  private static String belowSpec(String path) {
    if (!path.startsWith("spec.") || path.replace("[*]", "").contains("*")) {
      throw new IllegalArgumentException("not the path of one field of the spec: " + path);
    }
    return path.substring("spec.".length());
  }

  /** Creates a rule for clusters that selects its findings, by id, from another validator's. */
  public static ValidationRule selecting(
      RuleMessage text, Function<ValidationInput, List<Finding>> validator) {
    return new ValidationRule(
        text,
        Set.of(ResourceKind.CLUSTER),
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
      RuleMessage text, Function<ValidationInput, Stream<RuleMatch>> check) {
    return new ValidationRule(
        text,
        Set.of(ResourceKind.CLUSTER),
        input ->
            check
                .apply(input)
                .map(
                    match ->
                        text.finding(match.path(), match.words().toArray())
                            .withValue(match.value())));
  }

  /** Returns this rule for both clusters and templates. */
  public ValidationRule ofBothKinds() {
    return new ValidationRule(text, EnumSet.allOf(ResourceKind.class), check);
  }

  /** Returns this rule for templates only. */
  public ValidationRule ofTemplates() {
    return new ValidationRule(text, Set.of(ResourceKind.TEMPLATE), check);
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

  /** Validates the input and returns the findings in document order. */
  public List<Finding> findings(ValidationInput input) {
    return kinds.contains(input.kind())
        ? check.apply(input).map(input::attributed).toList()
        : List.of();
  }
}
