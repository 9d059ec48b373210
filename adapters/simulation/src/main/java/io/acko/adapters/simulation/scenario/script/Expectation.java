package io.acko.adapters.simulation.scenario.script;

/**
 * One value that a scenario file expects.
 *
 * @param place the location in the file
 * @param name the condition type or the event reason; empty for the other subjects
 */
public record Expectation(String place, Subject subject, String name, String expected) {
  /** The expected value of {@link Subject#LOST_RECORDS} that any number above 0 meets. */
  public static final String SOME = "some";

  /** What an expectation is about. */
  public enum Subject {
    BREAKER("breaker"),
    BREAKER_REASON("breakerReason"),
    FAILED_ATTEMPTS("failedAttempts"),
    PHASE("phase"),
    READY_PODS("readyPods"),
    LOST_RECORDS("lostRecords"),
    CONDITION("conditions.%s"),
    CONDITION_REASON("conditions.%s.reason"),
    EVENTS("events.%s");

    private final String field;

    Subject(String field) {
      this.field = field;
    }
  }

  boolean isMetBy(String actual) {
    return allowsLoss() ? actual.matches("[1-9]\\d*") : expected.equals(actual);
  }

  boolean allowsLoss() {
    return subject == Subject.LOST_RECORDS && expected.equals(SOME);
  }

  String mismatch(String actual) {
    return "%s: %s: expected %s, but was %s"
        .formatted(place, subject.field.replace("%s", name), expected, actual);
  }

  /** Whether it describes a state of the cluster, which then replaces the default "stable". */
  boolean describesEndState() {
    return switch (subject) {
      case PHASE, CONDITION, CONDITION_REASON, BREAKER_REASON -> true;
      case BREAKER -> !expected.equals("Closed");
      case FAILED_ATTEMPTS, READY_PODS, LOST_RECORDS, EVENTS -> false;
    };
  }
}
