package io.acko.domain.failure;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.Quantity;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether a validation error of the API server was caused by the fields that the operator
 * sent. Only then is the failure permanent.
 *
 * <p>The API server validates an object after LimitRanges, webhooks and admission policies have
 * changed it, and its answer does not say who set a field. If the answer names a field or a value
 * that the operator did not send, something other than the spec may be the cause.
 */
record SentFields(JsonObject body) {
  /** One step of a path: a field name, or a list index or map key in brackets. */
  private static final Pattern STEP = Pattern.compile("\\[([^\\]]*)\\]|([^.\\[]+)");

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
   * The error for a change to an immutable field of a StatefulSet. It does not name the field, and
   * a mutating webhook can be the cause. Only a comparison with the existing StatefulSet can show
   * that the spec is at fault, see {@code ImmutableFieldEdits}.
   */
  static final String STATEFUL_SET_CHANGED = "Forbidden: updates to statefulset spec";

  /** Returns whether the fields that were sent are enough to cause this error. */
  boolean explain(ApiAnswer.Cause cause) {
    if (ALLOCATED.matcher(cause.field()).lookingAt()
        || DISABLED.matcher(cause.message()).find()
        || cause.message().startsWith(STATEFUL_SET_CHANGED)) {
      return false;
    }
    List<String> path = STEP.matcher(cause.field()).results().map(SentFields::step).toList();
    if (path.isEmpty()) {
      return false;
    }
    Optional<JsonValue> parent = at(path.subList(0, path.size() - 1));
    if (parent.isEmpty()) {
      return false;
    }
    Optional<JsonValue> field = child(parent.get(), path.getLast());
    if (cause.message().equals("Required value")) {
      return field.flatMap(JsonValue::asText).orElse("").isEmpty();
    }
    Matcher quoted = QUOTED_VALUE.matcher(cause.message());
    if (!quoted.lookingAt() || quoted.group(1).equals('"' + path.getLast() + '"')) {
      // The error is about the field as a whole, or about its name.
      return field.isPresent();
    }
    return hasValue(parent.get(), field, quoted.group(1)) && hasLimit(parent.get(), cause);
  }

  /**
   * Returns whether the operator sent the value that an error quotes. Sibling fields are searched
   * too, because some errors name one field but quote the value of a sibling.
   */
  private static boolean hasValue(JsonValue parent, Optional<JsonValue> field, String value) {
    List<String> quoted =
        SCALAR
            .matcher(value)
            .results()
            .filter(scalar -> scalar.group(2) == null)
            .map(scalar -> scalar.group(1) == null ? scalar.group() : unescaped(scalar.group(1)))
            .filter(text -> !text.isEmpty())
            .toList();
    if (quoted.isEmpty()) {
      return field.filter(sent -> sent.asText().orElse("").isEmpty()).isPresent();
    }
    List<String> sent =
        Stream.concat(
                field.stream().flatMap(SentFields::texts),
                parent.asMap().entries().values().stream().flatMap(one -> one.asText().stream()))
            .toList();
    return quoted.stream().allMatch(text -> sent.stream().anyMatch(one -> same(one, text)));
  }

  /**
   * If the error compares a resource request with a limit, returns whether the operator sent that
   * limit. The limit may instead be the default of a LimitRange.
   */
  private static boolean hasLimit(JsonValue resources, ApiAnswer.Cause cause) {
    Matcher limit = COMPARED_LIMIT.matcher(cause.message());
    return !limit.find()
        || resources
            .asMap()
            .text("limits", limit.group(1))
            .filter(sent -> same(sent, limit.group(2)))
            .isPresent();
  }

  private Optional<JsonValue> at(List<String> path) {
    Optional<JsonValue> value = Optional.of(body);
    for (String step : path) {
      value = value.flatMap(parent -> child(parent, step));
    }
    return value;
  }

  private static Optional<JsonValue> child(JsonValue parent, String step) {
    if (parent instanceof JsonObject object) {
      // The paths of a pod template's labels and annotations leave out "metadata".
      return object.get(step).or(() -> object.at("metadata", step));
    }
    List<JsonValue> items = parent.asList().items();
    return JsonValue.of(step).asInteger().filter(i -> i >= 0 && i < items.size()).map(items::get);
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

  private static String step(MatchResult step) {
    return step.group(1) == null ? step.group() : step.group(1);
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
