package io.acko.application.plan;

/**
 * One thing that a person should know before a change is applied.
 *
 * @param where the pods, namespace or parameter
 * @param what happens there, for a person
 */
public record ChangeRisk(Type harm, String where, String what) {

  /** What is at stake. */
  public enum Type {
    /** Nobody can read or write for a while. */
    SERVICE,
    /** Data could be lost. */
    RECORDS
  }
}
