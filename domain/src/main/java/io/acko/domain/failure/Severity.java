package io.acko.domain.failure;

/** The effect of a {@link Finding} on admission and on a reconcile. */
public enum Severity {
  /** Admission denies the change; a reconcile fails permanently. */
  REFUSE,
  /**
   * Like {@link #REFUSE} for a cluster that is not running yet. A running cluster only gets a
   * warning, because failing its reconcile would fix nothing and leave it unmanaged.
   */
  REFUSE_NEW,
  /** The change is accepted with a warning. */
  WARN;

  /** Returns whether admission denies a change that introduces such a finding. */
  public boolean refuses() {
    return this != WARN;
  }
}
