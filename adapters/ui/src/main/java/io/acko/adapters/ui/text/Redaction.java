package io.acko.adapters.ui.text;

import io.acko.domain.document.BooleanValue;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.NullValue;
import io.acko.domain.document.NumberValue;
import io.acko.domain.document.TextValue;
import io.acko.domain.document.Value;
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
  public static Value of(Value value) {
    return switch (value) {
      case MapValue map -> of(map);
      case ListValue list -> of(list);
      case TextValue(String text) -> Value.of(of(text));
      case NumberValue _, BooleanValue _, NullValue _ -> value;
    };
  }

  private static ListValue of(ListValue list) {
    List<Value> kept = new ArrayList<>();
    String before = "";
    for (Value item : list.items()) {
      String word = item instanceof TextValue(String text) ? text : "";
      boolean announced =
          OPTION.matcher(before).matches()
              || (USER.matcher(before).matches() && word.contains(":"));
      kept.add(announced ? Value.of(TAKEN) : argument(item));
      before = word;
    }
    return ListValue.of(kept);
  }

  private static Value argument(Value item) {
    return item instanceof TextValue(String text)
        ? Value.of(of(JOINED.matcher(text).replaceFirst("$1" + TAKEN)))
        : of(item);
  }

  public static MapValue of(MapValue map) {
    // A variable's value stands beside its name, and nobody knows what a program takes from it.
    boolean variable = map.get("name").isPresent() && map.get("value").isPresent();
    Map<String, Value> kept = new TreeMap<>();
    map.entries()
        .forEach(
            (name, value) -> {
              if (!LEFT_OUT.contains(name)) {
                boolean taken = isSensitive(name) && value instanceof TextValue;
                boolean ofVariable = variable && name.equals("value");
                kept.put(name, taken || ofVariable ? Value.of(TAKEN) : of(value));
              }
            });
    return MapValue.of(kept);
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
