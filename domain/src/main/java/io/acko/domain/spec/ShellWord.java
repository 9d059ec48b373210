package io.acko.domain.spec;

import java.util.regex.Pattern;

/** Quotes text for a command that a message tells a person to paste into a shell. */
public final class ShellWord {
  /**
   * Matches text that needs no quotes. A leading {@code =} needs quotes, because it has a special
   * meaning in zsh.
   */
  private static final Pattern PLAIN = Pattern.compile("(?!=)[\\w@%+=:,./-]+");

  private ShellWord() {}

  /** Returns a word that a POSIX shell reads as exactly this text. Ordinary names get no quotes. */
  public static String of(String text) {
    return PLAIN.matcher(text).matches() ? text : quoted(text);
  }

  /** Like {@link #of}, but always in quotes, which show where a command ends within a sentence. */
  public static String quoted(String text) {
    return "'" + text.replace("'", "'\\''") + "'";
  }
}
