package io.acko.domain.breaker;

/** Why a circuit breaker closed. */
public enum CloseCause {
  INPUT_CHANGED("InputChanged"),
  FORCED("Forced"),
  TRIAL_SUCCEEDED("TrialSucceeded");

  private final String text;

  CloseCause(String text) {
    this.text = text;
  }

  /** Returns the name used in the Kubernetes API. */
  public String text() {
    return text;
  }
}
