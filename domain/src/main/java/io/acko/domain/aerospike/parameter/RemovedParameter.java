package io.acko.domain.aerospike.parameter;

/** A parameter that the server rejects as obsolete, with the server's own hint. */
public record RemovedParameter(String context, String name, String hint) {
  /**
   * Returns what the user should do. The server's hint is used only if {@link Replacements} has no
   * advice for the parameter.
   */
  public String advice() {
    return Replacements.of(context, name).orElse(hint);
  }
}
