package io.acko.domain.failure;

import io.acko.domain.json.JsonPrinter;
import java.util.Arrays;
import java.util.Iterator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The id, severity and message templates of a validation rule.
 *
 * @param id the rule's name in kebab case, which never changes
 * @param path the fields that the rule checks, with {@code *} for an index or a name
 * @param message what is wrong, with {@code {}} for each argument
 * @param fix what to write instead. The arguments fill the placeholders of the message first, and
 *     then the placeholders of the fix
 */
public record RuleDescriptor(
    String id, Severity severity, String path, String message, String fix) {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{}");
  private static final int MAX_ARGUMENT_LENGTH = 200;

  public static RuleDescriptor error(String id, String path, String message, String fix) {
    return new RuleDescriptor(id, Severity.ERROR, path, message, fix);
  }

  public static RuleDescriptor warning(String id, String path, String message, String fix) {
    return new RuleDescriptor(id, Severity.WARNING, path, message, fix);
  }

  /** Creates a finding at a path. A placeholder without an argument is left empty. */
  public ValidationFinding finding(String at, Object... arguments) {
    Iterator<String> next = Arrays.stream(arguments).map(RuleDescriptor::abbreviate).iterator();
    return new ValidationFinding(id, severity, at, "", format(message, next), format(fix, next));
  }

  private static String format(String template, Iterator<String> arguments) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(_ -> arguments.hasNext() ? Matcher.quoteReplacement(arguments.next()) : "");
  }

  /**
   * Shortens an argument to one line. An argument can be a whole document, but the message must fit
   * into a status.
   */
  private static String abbreviate(Object argument) {
    String line = String.valueOf(argument).replaceAll("\\p{Cntrl}", " ");
    return JsonPrinter.abbreviate(line, MAX_ARGUMENT_LENGTH);
  }
}
