package io.acko.adapters.simulation.scenario.script.file;

import java.util.List;

/** Thrown for an invalid scenario file. The message has one line per error. */
public final class InvalidScriptException extends Exception {
  private static final long serialVersionUID = 1L;

  public InvalidScriptException(List<String> errors) {
    super(String.join(System.lineSeparator(), errors));
  }
}
