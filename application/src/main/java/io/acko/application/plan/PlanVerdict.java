package io.acko.application.plan;

/** The result of a preview, from best to worst. If several apply, the worst one counts. */
public enum PlanVerdict {
  /**
   * The operator would apply the change without further user action, and no risk of data loss was
   * found.
   */
  WOULD_PROCEED,
  /** The result depends on how much data the cluster stores, and this amount is unknown. */
  UNKNOWN,
  /** The operator would wait for the user to act. */
  WOULD_WAIT,
  /**
   * The change could lose data, whether or not the operator would first wait for the user's
   * consent.
   */
  COULD_LOSE_DATA,
  /** The spec is invalid, or the cluster cannot be read. */
  ERROR
}
