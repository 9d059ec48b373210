package io.acko.adapters.ui.file;

/** Words or files that a command can do nothing with; its message is for a person. */
public final class UsageException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public UsageException(String message) {
    super(message);
  }
}
