package io.acko.application.plan;

/**
 * A risk that the user should know about before applying a change.
 *
 * @param where the affected pods, Aerospike namespace or parameter
 * @param what a description of the consequence
 */
public record ChangeRisk(Type harm, String where, String what) {

  /** The kind of risk. */
  public enum Type {
    /** Reads and writes are temporarily unavailable. */
    SERVICE,
    /** Data could be lost. */
    RECORDS
  }
}
