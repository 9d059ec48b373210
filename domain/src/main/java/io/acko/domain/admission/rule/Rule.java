package io.acko.domain.admission.rule;

import io.acko.domain.document.DocumentPath;
import io.acko.domain.document.NullValue;
import io.acko.domain.failure.Finding;
import io.acko.domain.failure.RuleText;
import io.acko.domain.failure.Severity;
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
public record Rule(
    RuleText text, Set<ResourceKind> kinds, Function<Subject, Stream<Finding>> check) {

  public Rule {
    kinds = Set.copyOf(kinds);
  }

  /** Creates a rule for clusters with severity {@link Severity#REFUSE}. */
  public static Rule refusing(
      String id, String path, String message, String fix, Function<Subject, Stream<Spot>> check) {
    return ofClusters(RuleText.refusing(id, path, message, fix), check);
  }

  /** Creates a rule for clusters with severity {@link Severity#REFUSE_NEW}. */
  public static Rule refusingNew(
      String id, String path, String message, String fix, Function<Subject, Stream<Spot>> check) {
    return ofClusters(new RuleText(id, Severity.REFUSE_NEW, path, message, fix), check);
  }

  /** Creates a rule for clusters with severity {@link Severity#WARN}. */
  public static Rule telling(
      String id, String path, String message, String fix, Function<Subject, Stream<Spot>> check) {
    return ofClusters(RuleText.telling(id, path, message, fix), check);
  }

  /** Creates a rule for clusters that rejects the field at its path. */
  public static Rule refusing(
      String id, String path, String message, String fix, FieldCheck check) {
    return refusing(id, path, message, fix, check.at(belowSpec(path)));
  }

  /** Creates a rule for clusters that warns about the field at its path. */
  public static Rule telling(String id, String path, String message, String fix, FieldCheck check) {
    return telling(id, path, message, fix, check.at(belowSpec(path)));
  }

  private static String belowSpec(String path) {
    if (!path.startsWith("spec.") || path.replace("[*]", "").contains("*")) {
      throw new IllegalArgumentException("not the path of one field of the spec: " + path);
    }
    return path.substring("spec.".length());
  }

  /** Creates a rule for clusters that selects its findings, by id, from another validator's. */
  public static Rule selecting(RuleText text, Function<Subject, List<Finding>> validator) {
    return new Rule(
        text,
        Set.of(ResourceKind.CLUSTER),
        subject ->
            validator.apply(subject).stream()
                .filter(finding -> finding.rule().equals(text.id()))
                .map(finding -> finding.withValue(valueAt(finding.path(), subject))));
  }

  private static String valueAt(String path, Subject subject) {
    return Spot.of(path, DocumentPath.parse(path).in(subject.effective()).orElse(NullValue.NULL))
        .value();
  }

  private static Rule ofClusters(RuleText text, Function<Subject, Stream<Spot>> check) {
    return new Rule(
        text,
        Set.of(ResourceKind.CLUSTER),
        subject ->
            check
                .apply(subject)
                .map(
                    spot ->
                        text.finding(spot.path(), spot.words().toArray()).withValue(spot.value())));
  }

  /** Returns this rule for both clusters and templates. */
  public Rule ofBothKinds() {
    return new Rule(text, EnumSet.allOf(ResourceKind.class), check);
  }

  /** Returns this rule for templates only. */
  public Rule ofTemplates() {
    return new Rule(text, Set.of(ResourceKind.TEMPLATE), check);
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

  /** Validates a subject and returns the findings in document order. */
  public List<Finding> findings(Subject subject) {
    return kinds.contains(subject.kind())
        ? check.apply(subject).map(subject::attributed).toList()
        : List.of();
  }
}
