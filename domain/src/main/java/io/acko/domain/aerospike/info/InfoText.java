package io.acko.domain.aerospike.info;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * The text of one info command. Every name or value becomes part of a command through this type.
 *
 * <p>The protocol has no escaping. A line break starts another command, and {@code ;} starts
 * another parameter. Within a value, {@code :} and {@code =} have no meaning. If a parameter occurs
 * twice, the server uses the first value (server 8.1.2).
 *
 * <p>A value with a separator makes the command invalid, and an invalid command is never sent. No
 * exception is thrown, because the value may come from a server, and a bad value must not abort a
 * reconcile.
 */
public final class InfoText {
  /**
   * The maximum length of a command. The operator's scripts write the length of a request,
   * including its line break, into a two-byte field.
   */
  private static final int MAX_BYTES = 65_534;

  private static final String PLACEHOLDER = "%s";

  private final String text;
  private final boolean valid;

  private InfoText(String text, boolean valid) {
    this.text = text;
    this.valid = valid && !text.isEmpty() && text.getBytes(UTF_8).length <= MAX_BYTES;
  }

  /**
   * Builds a command.
   *
   * @param template a string literal with one {@code %s} for each value
   */
  public static InfoText of(String template, Object... values) {
    StringBuilder text = new StringBuilder();
    boolean valid = template.chars().noneMatch(Character::isISOControl);
    int copied = 0;
    for (Object value : values) {
      String word = value.toString();
      boolean allowed = isValue(word);
      int at = template.indexOf(PLACEHOLDER, copied);
      text.append(template, copied, at).append(allowed ? word : "<invalid>");
      copied = at + PLACEHOLDER.length();
      valid &= allowed;
    }
    return new InfoText(text.append(template.substring(copied)).toString(), valid);
  }

  /** Returns whether the server reads the text as a single value. */
  public static boolean isValue(String text) {
    return text.chars().noneMatch(c -> c == ';' || Character.isISOControl(c));
  }

  /** Returns this command with one more parameter. */
  public InfoText with(String name, Object value) {
    InfoText parameter = of(";%s=%s", name, value);
    return new InfoText(text + parameter.text, valid && parameter.valid && !name.contains("="));
  }

  /** Returns whether the command may be sent. */
  public boolean isValid() {
    return valid;
  }

  /** Returns the command without a line terminator. It never contains a rejected value. */
  public String text() {
    return text;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof InfoText that && text.equals(that.text) && valid == that.valid;
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public String toString() {
    return text;
  }
}
