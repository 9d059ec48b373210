package io.acko.adapters.ui.file;

import io.acko.adapters.ui.text.SafeText;
import java.util.List;
import java.util.stream.Collectors;

/** An invalid argument or input file. The message is shown to the user. */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UsageException(String message) {
    this(List.of(message));
  }

  /** Reports several errors, each on one line of the message. */
  public UsageException(List<String> errors) {
    super(errors.stream().map(SafeText::oneLine).collect(Collectors.joining("\n")));
  }
}
