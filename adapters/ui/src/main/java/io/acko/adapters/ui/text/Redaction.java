package io.acko.adapters.ui.text;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Redacts possible secrets, detected by field name and by format. The names of Secrets are kept,
 * because they are needed to diagnose a missing one.
 */
public final class Redaction {
  public static final String PLACEHOLDER = "REDACTED";

  /** Fragments of sensitive field and variable names, in lowercase and without separators. */
  private static final List<String> SENSITIVE =
      List.of(
          "password",
          "passwd",
          "pwd",
          "token",
          "secret",
          "credential",
          "privatekey",
          "apikey",
          "accesskey",
          "licensekey");

  /** Fields that are omitted, because they repeat the object's contents. */
  private static final Set<String> OMITTED =
      Set.of("kubectl.kubernetes.io/last-applied-configuration", "managedFields");

  private static final List<Pattern> SECRET_FORMATS =
      List.of(
          Pattern.compile("-----BEGIN [A-Z ]+-----[\\s\\S]*?(?:-----END [A-Z ]+-----|\\z)"),
          Pattern.compile("eyJ[\\w-]{8,}\\.[\\w-]+\\.?[\\w-]*"),
          Pattern.compile("(?i)(?<=\\bbearer )[\\w.~+/=-]+"),
          Pattern.compile("(?i)(?<=\\bbasic )[\\w+/=-]{6,}"),
          // A Slack webhook URL is a credential.
          Pattern.compile("(?<=://hooks\\.slack\\.com/)[\\w/-]+"),
          Pattern.compile("(?<=://)[^/\\s:@\"]*:[^@\\s\"]+(?=@)"));

  /** Matches "pass" only as part of a name, because alone it is an ordinary word. */
  private static final Pattern PASS_IN_NAME =
      Pattern.compile("(?:(?i:[_.-]pass)|(?-i:(?<!BY)PASS))\\b");

  /** The suffix of a secret's name, as in {@code DB_PASSWORD}. */
  private static final String SECRET_SUFFIX =
      "(?:"
          + PASS_IN_NAME.pattern()
          + "|password|passwd|pwd|token|secret|credentials?|(?:api|access|private|secret|license)[-_]?key)";

  /** An option whose value is the next argument. */
  private static final Pattern OPTION =
      Pattern.compile("(?i)(?<![\\w.-])(?:(?-i:-P)|-[\\w.-]*" + SECRET_SUFFIX + ")");

  /** An {@code --option=value} argument. The value extends to the end of the argument. */
  private static final Pattern JOINED = Pattern.compile("(?s)\\A(" + OPTION.pattern() + "=).+");

  /** An option whose value is a secret if it has a colon: {@code curl -u name:password}. */
  private static final Pattern USER = Pattern.compile("(?<![\\w.-])(?:-u|--user)");

  /** Patterns for the text that comes directly before a secret, such as {@code password=}. */
  private static final List<String> SECRET_PREFIXES =
      List.of(
          // A key such as "password:". Its value may be on the next line, unless that line starts
          // with another key.
          SECRET_SUFFIX
              + "[\"']?[ \\t]*[=:]{1,2}+(?:[ \\t]*+|\\n[ \\t]*+(?![\\w.\"'-]++[ \\t]*+[=:]))",
          OPTION.pattern() + "[ \\t]+(?:\\\\\\n[ \\t]*+)?+(?!--)",
          // Some deployment tools keep a JSON copy of the resource in an annotation. This matches
          // the "value" key of an environment variable in that copy.
          "\"value\"[ \\t]*:[ \\t]*+",
          "authorization[\"']?[ \\t]*:[ \\t]*+(?:[a-z]+[ \\t]+)?",
          "(?<![\\w.-])(?!" + OPTION.pattern() + "[=:])(?-i:-P)",
          USER.pattern() + "[ \\t=]++(?=[^\\s:]*:)");

  /** A prefix followed by its secret, which is one word or a quoted string. */
  private static final Pattern PREFIXED_SECRET =
      Pattern.compile(
          "(?i)(%s)".formatted(String.join("|", SECRET_PREFIXES))
              + "(?:\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|\"[^\"\\n]*\"|'[^'\\n]*'|\"?[^\\s\",;}&]+)");

  private Redaction() {}

  /** Returns a redacted copy of a document. */
  public static JsonValue of(JsonValue value) {
    return switch (value) {
      case JsonObject map -> of(map);
      case JsonArray list -> of(list);
      case JsonString(String text) -> JsonValue.of(of(text));
      case JsonNumber _, JsonBoolean _, JsonNull _ -> value;
    };
  }

  private static JsonArray of(JsonArray list) {
    List<JsonValue> kept = new ArrayList<>();
    String before = "";
    for (JsonValue item : list.items()) {
      String word = item instanceof JsonString(String text) ? text : "";
      boolean isSecret =
          OPTION.matcher(before).matches()
              || (USER.matcher(before).matches() && word.contains(":"));
      kept.add(isSecret ? JsonValue.of(PLACEHOLDER) : argument(item));
      before = word;
    }
    return JsonArray.of(kept);
  }

  private static JsonValue argument(JsonValue item) {
    return item instanceof JsonString(String text)
        ? JsonValue.of(of(JOINED.matcher(text).replaceFirst("$1" + PLACEHOLDER)))
        : of(item);
  }

  public static JsonObject of(JsonObject map) {
    // Any environment variable may contain a secret, so all values are redacted.
    boolean variable = map.get("name").isPresent() && map.get("value").isPresent();
    Map<String, JsonValue> kept = new TreeMap<>();
    map.entries()
        .forEach(
            (name, value) -> {
              if (!OMITTED.contains(name)) {
                boolean taken = isSensitive(name) && value instanceof JsonString;
                boolean ofVariable = variable && name.equals("value");
                kept.put(name, taken || ofVariable ? JsonValue.of(PLACEHOLDER) : of(value));
              }
            });
    return JsonObject.of(kept);
  }

  /** Returns a redacted copy of a text. */
  public static String of(String text) {
    String left = text;
    for (Pattern shape : SECRET_FORMATS) {
      left = shape.matcher(left).replaceAll(PLACEHOLDER);
    }
    return PREFIXED_SECRET.matcher(left).replaceAll("$1" + PLACEHOLDER);
  }

  private static boolean isSensitive(String name) {
    String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    return (SENSITIVE.stream().anyMatch(plain::contains) || PASS_IN_NAME.matcher(name).find())
        && !plain.endsWith("name");
  }
}
