package io.acko.adapters.simulation.aerospike.conf;

/** Thrown at the first configuration error. */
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
