package io.acko.adapters.simulation.aerospike.conf;

/** Thrown at the first configuration error. */
final class ConfRejectedException extends Exception {
  private static final long serialVersionUID = 1;

  private final transient StartupError rejection;

  ConfRejectedException(StartupError rejection) {
    super(rejection.text());
    this.rejection = rejection;
  }

  StartupError rejection() {
    return rejection;
  }
}
