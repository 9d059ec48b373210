package io.acko.domain.failure;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.Quantity;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether a validation error of the API server was caused by the fields that the operator
 * sent. Only then is the failure permanent.
 *
 * <p>The API server validates an object after LimitRanges, webhooks and admission policies have
 * changed it, and its answer does not say who set a field. If the answer names a field or a value
 * that the operator did not send, something other than the spec may be the cause. {@link
 * FieldDependencies} has the errors that involve a second field.
 */
record SentFields(JsonObject body) {
  private static final String STRING = "\"((?:[^\"\\\\]|\\\\.)*+)\"";

  /** The value in a message such as {@code Invalid value: 70000: must be between 1 and 65535}. */
  private static final Pattern QUOTED_VALUE =
      Pattern.compile(
          "(?:Invalid value|Unsupported value|Duplicate value|Not found): ((?:"
              + STRING
              + "|[^\":]|:(?! ))*+)");

  /**
   * Matches a string, number or boolean in a quoted value. Group 1 is the content of a string.
   * Group 2 is a colon after that string, which shows that the string is a field name and not a
   * value.
   */
  private static final Pattern SCALAR =
      Pattern.compile(STRING + "(:)?|-?\\b\\d+\\b|\\btrue\\b|\\bfalse\\b");

  /**
   * Matches the end of a message such as {@code ... cpu limit of 500m}. Group 1 is the resource,
   * and group 2 is its limit.
   */
  private static final Pattern COMPARED_LIMIT = Pattern.compile(" (\\S+) limit of (\\S+)$");

  /**
   * The API server allocates these fields of a Service, or checks them against its own settings.
   */
  private static final Pattern ALLOCATED =
      Pattern.compile("spec\\.(clusterIP|ipFamil|healthCheckNodePort|ports\\[\\d+\\]\\.nodePort)");

  /**
   * Matches the errors about a disabled feature, which the administrator can enable with an option
   * of the API server.
   */
  private static final Pattern DISABLED =
      Pattern.compile("(?i)disallowed by cluster policy|feature[- ]?gate");

  /**
   * The required fields for which the API server reports an invalid zero value, not a missing one.
   * Any other field may be left out, so its zero value may come from a webhook.
   */
  private static final Set<String> REQUIRED =
      Set.of(
          "key",
          "maxSkew",
          "name",
          "operator",
          "port",
          "topologyKey",
          "weight",
          "whenUnsatisfiable");

  /** Returns whether the fields that were sent are enough to cause this error. */
  boolean explain(ApiAnswer.Cause cause) {
    // Whether a field may change depends on the existing object, see ImmutableFieldEdits.
    if (ALLOCATED.matcher(cause.field()).lookingAt()
        || DISABLED.matcher(cause.message()).find()
        || cause.isAboutImmutableField()) {
      return false;
    }
    return SentField.find(body, cause.field()).stream()
        .anyMatch(
            field ->
                FieldDependencies.holds(cause, field).orElseGet(() -> isInvalid(field, cause)));
  }

  private static boolean isInvalid(SentField field, ApiAnswer.Cause cause) {
    if (cause.type().equals("FieldValueRequired")) {
      return field.isEmpty() || field.text().equals("0");
    }
    Matcher quoted = QUOTED_VALUE.matcher(cause.message());
    if (!quoted.lookingAt()
        || (!field.name().isEmpty() && quoted.group(1).equals('"' + field.name() + '"'))) {
      // The error is about the field as a whole, or about its name.
      return field.value().isPresent();
    }
    if (Set.of("\"\"", "0").contains(quoted.group(1)) && field.value().isEmpty()) {
      return REQUIRED.contains(field.name());
    }
    return hasValue(field, quoted.group(1)) && hasLimit(field.owner(), cause);
  }

  /**
   * Returns whether the operator sent the value that an error quotes. Sibling fields are searched
   * too, because some errors name one field but quote the value of a sibling.
   */
  private static boolean hasValue(SentField field, String value) {
    List<String> own = field.value().stream().flatMap(SentFields::texts).toList();
    List<String> quoted =
        SCALAR
            .matcher(value)
            .results()
            .filter(scalar -> scalar.group(2) == null)
            .map(scalar -> scalar.group(1) == null ? scalar.group() : unescaped(scalar.group(1)))
            .filter(text -> !text.isEmpty())
            .toList();
    if (quoted.isEmpty()) {
      return field.value().isPresent() && (field.isEmpty() || own.contains(""));
    }
    List<String> sent =
        Stream.concat(own.stream(), field.owner().texts().values().stream()).toList();
    return quoted.stream().allMatch(text -> sent.stream().anyMatch(one -> same(one, text)));
  }

  /**
   * If the error compares a resource request with a limit, returns whether the operator sent that
   * limit. The limit may instead be the default of a LimitRange.
   */
  private static boolean hasLimit(JsonObject resources, ApiAnswer.Cause cause) {
    Matcher limit = COMPARED_LIMIT.matcher(cause.message());
    return !limit.find()
        || resources
            .text("limits", limit.group(1))
            .filter(sent -> same(sent, limit.group(2)))
            .isPresent();
  }

  /** Returns all keys and values, because the key of a label can be invalid too. */
  private static Stream<String> texts(JsonValue value) {
    return Stream.of(
            value.asText().stream(),
            value.asMap().entries().keySet().stream(),
            value.asMap().entries().values().stream().flatMap(SentFields::texts),
            value.asList().items().stream().flatMap(SentFields::texts))
        .flatMap(texts -> texts);
  }

  private static String unescaped(String text) {
    return text.replaceAll("\\\\([\"\\\\])", "$1");
  }

  /**
   * Compares a sent value with a quoted value. The API server normalizes quantities: it quotes
   * {@code 1000m} as {@code 1}.
   */
  private static boolean same(String sent, String quoted) {
    return sent.equals(quoted) || Quantity.same(sent, quoted);
  }
}
