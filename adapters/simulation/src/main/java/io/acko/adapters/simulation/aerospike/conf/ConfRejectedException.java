package io.acko.adapters.simulation.aerospike.conf;

/** Ends the reading of a file at its first error, as the server does. */
final class ConfRejectedException extends Exception {
  private static final long serialVersionUID = 1;

  private final transient StartupError refusal;

  ConfRejectedException(StartupError refusal) {
    super(refusal.text());
    this.refusal = refusal;
  }

  StartupError refusal() {
    return refusal;
  }
}
