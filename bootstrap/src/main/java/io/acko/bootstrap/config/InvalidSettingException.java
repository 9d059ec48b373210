package io.acko.bootstrap.config;

/** An invalid operator setting. The message is shown to the user. */
public final class InvalidSettingException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public InvalidSettingException(String message) {
    super(message);
  }
}
