package io.acko.domain.admission.rules;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.CircuitBreakerOverrides;
import io.acko.domain.spec.ClusterSpec;
import java.util.Collection;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides when a rule reports a single field. The field's value is the first message argument.
 *
 * <p>The field itself is read from the JSON, because the typed spec hides malformed values.
 * Conditions on other fields use the typed spec; see {@link #when}. By default a {@link
 * ValidationRule} checks the field at its own path; {@link #at} and {@link #in} select other
 * fields.
 */
public record FieldCheck(
    Function<SpecField, Stream<RuleMatch>> check, Predicate<ClusterSpec> condition) {

  /** Reports the field if the predicate matches. An absent field is tested too. */
  public static FieldCheck ifField(Predicate<SpecField> matches) {
    return of(field -> Stream.of(field).filter(matches).map(SpecField::invalid));
  }

  /** Reports the field if it is set. */
  public static FieldCheck ifSet() {
    return ifField(SpecField::isPresent);
  }

  /** Reports the field if it is set to {@code true}. */
  public static FieldCheck ifTrue() {
    return ifField(SpecField::isTrue);
  }

  /** Reports a non-empty scalar that matches the predicate. */
  public static FieldCheck ifText(Predicate<String> matches) {
    return ifField(field -> field.text().filter(matches).isPresent());
  }

  /** Reports a required scalar that is absent or empty. */
  public static FieldCheck ifMissing() {
    return ifMissingOr(_ -> false);
  }

  /** Reports a required scalar that is absent, is empty or matches the predicate. */
  public static FieldCheck ifMissingOr(Predicate<String> matches) {
    return of(
        field -> {
          if (!field.isPresent()) {
            return Stream.of(field.missing(""));
          }
          boolean isInvalid = field.text().map(matches::test).orElse(true);
          return isInvalid ? Stream.of(field.invalid()) : Stream.empty();
        });
  }

  /** Reports a required list that is absent or empty. */
  public static FieldCheck ifEmptyList() {
    return of(
        field -> field.value().asList().isEmpty() ? Stream.of(field.missing()) : Stream.empty());
  }

  /** Reports a non-empty scalar that is not one of the allowed values. */
  public static FieldCheck ifNotOneOf(Collection<String> allowed) {
    return ifText(text -> !allowed.contains(text));
  }

  /** Reports a non-empty scalar that is not the API value of one of the constants. */
  public static FieldCheck ifNotOneOf(ApiEnum[] constants) {
    return ifText(text -> ApiEnum.parse(constants, text).isEmpty());
  }

  /** Reports a field that is set, but is not an integer of at least {@code min}. */
  public static FieldCheck ifNotAtLeast(int min) {
    return ifField(field -> field.isPresent() && !field.isInRange(min, Integer.MAX_VALUE));
  }

  /** Reports a field that is set, but is not a positive duration. */
  static FieldCheck ifNotDuration() {
    return ifField(
        field ->
            field.isPresent() && field.text().flatMap(CircuitBreakerOverrides::duration).isEmpty());
  }

  /**
   * Reports each entry of a map whose key and value match; the key is the second message argument.
   * A value that is not a scalar is tested as {@code "{}"}.
   */
  public static FieldCheck ifEntry(BiPredicate<String, String> matches) {
    return of(
        map ->
            map.map().entries().keySet().stream()
                .filter(key -> matches.test(key, map.at(key).value().asText().orElse("{}")))
                .map(key -> map.at(key).invalid(key)));
  }

  private static FieldCheck of(Function<SpecField, Stream<RuleMatch>> check) {
    return new FieldCheck(check, _ -> true);
  }

  /** Restricts the check to clusters whose effective spec satisfies the condition. */
  public FieldCheck when(Predicate<ClusterSpec> other) {
    return new FieldCheck(check, condition.and(other));
  }

  /** Checks the fields at these paths below the effective spec; see {@link SpecField#select}. */
  public Function<ValidationInput, Stream<RuleMatch>> at(String... paths) {
    return in(subject -> Stream.of(subject.spec()), paths);
  }

  /** Checks the fields at these paths below each parent; see {@link SpecField#select}. */
  public Function<ValidationInput, Stream<RuleMatch>> in(
      Function<ValidationInput, Stream<SpecField>> parents, String... paths) {
    return subject ->
        condition.test(subject.cluster())
            ? parents.apply(subject).flatMap(parent -> parent.select(paths)).flatMap(check)
            : Stream.empty();
  }
}
