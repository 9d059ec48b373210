package io.acko.adapters.crd.yaml;

/** Thrown for invalid YAML. The message starts with the location and is shown to the user. */
public final class InvalidYamlException extends Exception {
  private static final long serialVersionUID = 1L;

  InvalidYamlException(String message) {
    super(message);
  }
}
