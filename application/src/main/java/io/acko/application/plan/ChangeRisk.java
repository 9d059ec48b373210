package io.acko.application.plan;

/**
 * A risk that the user should know about before applying a change.
 *
 * @param where the affected pods, Aerospike namespace or parameter
 * @param what a description of the consequence
 */
public record ChangeRisk(Type type, String where, String what) {

  /** The kind of risk. */
  public enum Type {
    /** Reads or writes are temporarily unavailable. */
    DOWNTIME,
    /** Data could be lost. */
    DATA_LOSS,
    /** Deleted records could return. */
    DELETED_RECORDS,
    /** The cluster has this risk already, and the change does not add to it. */
    EXISTING
  }
}
