package io.acko.bootstrap.config;

/** A setting that cannot be meant so; its message is for a person. */
public final class InvalidSettingException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public InvalidSettingException(String message) {
    super(message);
  }
}
