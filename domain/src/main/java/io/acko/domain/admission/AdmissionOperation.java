package io.acko.domain.admission;

/** The operation of an admission request. */
public enum AdmissionOperation {
  CREATE,
  UPDATE,
  /** A size change through the scale subresource, by a user or an autoscaler. */
  SCALE,
  /** Denied only by deletion protection, so that an invalid resource can always be deleted. */
  DELETE
}
