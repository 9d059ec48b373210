package io.acko.domain.breaker;

/** Why a circuit breaker closed. */
public enum BreakerCloseCause {
  INPUT_CHANGED("InputChanged"),
  FORCED("Forced"),
  TRIAL_SUCCEEDED("TrialSucceeded");

  private final String text;

  BreakerCloseCause(String text) {
    this.text = text;
  }

  /** Returns the name used in the Kubernetes API. */
  public String text() {
    return text;
  }
}
