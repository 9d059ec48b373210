package io.acko.adapters.ui.text;

import java.io.PrintWriter;
import org.jspecify.annotations.Nullable;

/**
 * The standard output or standard error of a command. Control characters in the text are escaped
 * with {@link SafeText}, so that the terminal does not execute them.
 *
 * <p>{@code println} prints exactly one line, whatever its argument contains. Use {@code print} for
 * a document of several lines, and {@link #control} for colors and cursor movements.
 */
public final class TerminalWriter extends PrintWriter {
  private final PrintWriter target;

  private TerminalWriter(PrintWriter target) {
    super(target, /* autoFlush= */ true);
    this.target = target;
  }

  /** Wraps a writer, unless it is already wrapped. */
  public static TerminalWriter of(PrintWriter target) {
    return target instanceof TerminalWriter wrapped ? wrapped : new TerminalWriter(target);
  }

  /** Sends a control sequence unchanged. It must not contain any untrusted text. */
  public void control(String sequence) {
    target.write(sequence);
  }

  @Override
  public void println(@Nullable String line) {
    super.println(SafeText.oneLine(String.valueOf(line)));
  }

  @Override
  public void println(@Nullable Object line) {
    println(String.valueOf(line));
  }

  @Override
  public void println(char[] line) {
    println(new String(line));
  }

  @Override
  public void write(String text, int offset, int length) {
    target.write(SafeText.escape(text.substring(offset, offset + length)));
  }

  @Override
  public void write(char[] text, int offset, int length) {
    write(new String(text, offset, length));
  }

  @Override
  public void write(int character) {
    write(String.valueOf((char) character));
  }
}
