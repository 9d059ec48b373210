package io.acko.adapters.ui.file;

import io.acko.adapters.ui.text.SafeText;
import java.util.List;
import java.util.stream.Collectors;

/** An invalid argument or input file. The message is shown to the user. */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** An error that quotes a huge value keeps this many characters of its start and of its end. */
  private static final int KEPT = 1000;

  public UsageException(String message) {
    this(List.of(message));
  }

  /** Reports several errors, each on one line of the message. */
  public UsageException(List<String> errors) {
    super(errors.stream().map(UsageException::line).collect(Collectors.joining("\n")));
  }

  private static String line(String error) {
    return SafeText.oneLine(
        error.length() > 2 * KEPT
            ? error.substring(0, KEPT) + "..." + error.substring(error.length() - KEPT)
            : error);
  }
}
