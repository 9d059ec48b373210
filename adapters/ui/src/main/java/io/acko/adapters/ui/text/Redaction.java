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
 * Takes out what may be a secret, by where it stands and by how it looks. The names of Secrets
 * stay: without them nobody could say what is missing.
 */
public final class Redaction {
  public static final String TAKEN = "REDACTED";

  /** Parts of the names of fields and variables, in small letters without separators. */
  private static final List<String> SENSITIVE =
      List.of(
          "password",
          "passwd",
          "token",
          "secret",
          "credential",
          "privatekey",
          "apikey",
          "accesskey",
          "licensekey");

  /** A copy of everything as it was applied, and who wrote what: of no use here. */
  private static final Set<String> LEFT_OUT =
      Set.of("kubectl.kubernetes.io/last-applied-configuration", "managedFields");

  private static final List<Pattern> SHAPES =
      List.of(
          Pattern.compile("-----BEGIN [A-Z ]+-----[\\s\\S]*?(?:-----END [A-Z ]+-----|\\z)"),
          Pattern.compile("eyJ[\\w-]{8,}\\.[\\w-]+\\.?[\\w-]*"),
          Pattern.compile("(?i)(?<=\\bbearer )[\\w.~+/=-]+"),
          Pattern.compile("(?i)(?<=\\bbasic )[\\w+/=-]{6,}"),
          // Whoever has the address of such a hook may post to it.
          Pattern.compile("(?<=://hooks\\.slack\\.com/)[\\w/-]+"),
          Pattern.compile("(?<=://)[^/\\s:@\"]*:[^@\\s\"]+(?=@)"));

  /** Only as a part of a name: by itself the word is the operator's own. */
  private static final Pattern PASS = Pattern.compile("(?:(?i:[_.-]pass)|(?-i:(?<!BY)PASS))\\b");

  /** How the name of a secret ends, whatever it begins with: {@code DB_PASSWORD}. */
  private static final String ENDING =
      "(?:"
          + PASS.pattern()
          + "|password|passwd|pwd|token|secret|credentials?|(?:api|access|private|secret|license)[-_]?key)";

  /** An option whose value is the next word. */
  private static final Pattern OPTION =
      Pattern.compile("(?i)(?<![\\w.-])(?:(?-i:-P)|-[\\w.-]*" + ENDING + ")");

  /** An argument that is such an option and its value, which goes on to the argument's end. */
  private static final Pattern JOINED = Pattern.compile("(?s)\\A(" + OPTION.pattern() + "=).+");

  /** An option whose value is a secret if it has a colon: {@code curl -u name:password}. */
  private static final Pattern USER = Pattern.compile("(?<![\\w.-])(?:-u|--user)");

  private static final List<String> ANNOUNCEMENTS =
      List.of(
          // On the next line it may be a key, which announces a secret of its own.
          ENDING + "[\"']?[ \\t]*[=:]{1,2}+(?:[ \\t]*+|\\n[ \\t]*+(?![\\w.\"'-]++[ \\t]*+[=:]))",
          OPTION.pattern() + "[ \\t]+(?:\\\\\\n[ \\t]*+)?+(?!--)",
          // Of a variable, in the copy of a resource that a deploying tool keeps in an annotation.
          "\"value\"[ \\t]*:[ \\t]*+",
          "authorization[\"']?[ \\t]*:[ \\t]*+(?:[a-z]+[ \\t]+)?",
          "(?<![\\w.-])(?!" + OPTION.pattern() + "[=:])(?-i:-P)",
          USER.pattern() + "[ \\t=]++(?=[^\\s:]*:)");

  /** What announces a secret, and the secret: one word, or all that is in quotes. */
  private static final Pattern ANNOUNCED =
      Pattern.compile(
          "(?i)(%s)".formatted(String.join("|", ANNOUNCEMENTS))
              + "(?:\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|\"[^\"\\n]*\"|'[^'\\n]*'|\"?[^\\s\",;}&]+)");

  private Redaction() {}

  /** A document without what may be a secret. */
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
      boolean announced =
          OPTION.matcher(before).matches()
              || (USER.matcher(before).matches() && word.contains(":"));
      kept.add(announced ? JsonValue.of(TAKEN) : argument(item));
      before = word;
    }
    return JsonArray.of(kept);
  }

  private static JsonValue argument(JsonValue item) {
    return item instanceof JsonString(String text)
        ? JsonValue.of(of(JOINED.matcher(text).replaceFirst("$1" + TAKEN)))
        : of(item);
  }

  public static JsonObject of(JsonObject map) {
    // A variable's value stands beside its name, and nobody knows what a program takes from it.
    boolean variable = map.get("name").isPresent() && map.get("value").isPresent();
    Map<String, JsonValue> kept = new TreeMap<>();
    map.entries()
        .forEach(
            (name, value) -> {
              if (!LEFT_OUT.contains(name)) {
                boolean taken = isSensitive(name) && value instanceof JsonString;
                boolean ofVariable = variable && name.equals("value");
                kept.put(name, taken || ofVariable ? JsonValue.of(TAKEN) : of(value));
              }
            });
    return JsonObject.of(kept);
  }

  /** A text without what looks like a secret. */
  public static String of(String text) {
    String left = text;
    for (Pattern shape : SHAPES) {
      left = shape.matcher(left).replaceAll(TAKEN);
    }
    return ANNOUNCED.matcher(left).replaceAll("$1" + TAKEN);
  }

  private static boolean isSensitive(String name) {
    String plain = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", "");
    return (SENSITIVE.stream().anyMatch(plain::contains) || PASS.matcher(name).find())
        && !plain.endsWith("name");
  }
}
