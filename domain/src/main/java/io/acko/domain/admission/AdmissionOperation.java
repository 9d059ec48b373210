package io.acko.domain.admission;

/** What is done to a resource. */
public enum AdmissionOperation {
  CREATE,
  UPDATE,
  /** A change of the size through the scale subresource, by a person or an autoscaler. */
  SCALE,
  /**
   * Blocked only while the resource's own author asks for it: a resource that nobody can delete is
   * worse than any that is wrong.
   */
  DELETE
}
