package io.acko.domain.failure;

import io.acko.domain.api.PublicApi;

/** The effect of a {@link ValidationFinding} on admission and on a reconcile. */
@PublicApi
public enum Severity {
  /** Admission denies the change; a reconcile fails permanently. */
  ERROR,
  /**
   * Like {@link #ERROR} for a new cluster and for an update that introduces it. A running cluster
   * that already has it only gets a warning, because failing its reconcile would fix nothing and
   * leave it unmanaged.
   */
  ERROR_UNLESS_RUNNING,
  /** The change is accepted with a warning. */
  WARNING;

  /** Returns whether admission denies a change that introduces such a finding. */
  public boolean isError() {
    return this != WARNING;
  }
}
