package io.acko.domain.admission;

/** The operation of an admission request. */
public enum AdmissionOperation {
  CREATE,
  UPDATE,
  /** A size change through the scale subresource, by a user or an autoscaler. */
  SCALE,
  /**
   * A deletion. Only deletion protection can deny it, so validation errors never prevent a
   * deletion.
   */
  DELETE
}
