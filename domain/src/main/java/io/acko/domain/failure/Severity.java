package io.acko.domain.failure;

import io.acko.domain.api.PublicApi;

/** The effect of a {@link ValidationFinding} on admission and on a reconcile. */
@PublicApi
public enum Severity {
  /** Admission denies the change; a reconcile fails permanently. */
  ERROR,
  /**
   * Like {@link #ERROR} for a new cluster and for an update that introduces the problem. A running
   * cluster that already has the problem gets only a warning, because a failed reconcile would fix
   * nothing and leave the cluster unmanaged.
   */
  ERROR_UNLESS_RUNNING,
  /** The change is accepted with a warning. */
  WARNING;

  /** Returns whether admission denies a change that introduces such a finding. */
  public boolean isError() {
    return this != WARNING;
  }
}
