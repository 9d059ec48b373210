package io.acko.domain.status;

import io.acko.domain.failure.Advice;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.json.ApiEnum;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Something that is wrong with a cluster, or that a change waits for.
 *
 * @param subject the name of the pod, namespace or object; empty for the whole cluster
 * @param message what was observed. It is for people, and no decision reads it
 * @param advice what to do about it
 */
public record Problem(
    Reason reason, Severity severity, String subject, String message, Advice advice) {

  /**
   * Most severe first. Among equally severe problems, one that stops the service comes first,
   * because clients wait for its action. A past data loss comes after the other warnings, because
   * it is reported for a day and must not hide a new problem. For the same reason, the report of
   * deleted records comes last.
   */
  public static final Comparator<Problem> BY_URGENCY =
      Comparator.comparing(Problem::severity)
          .thenComparing(problem -> !problem.stopsService())
          .thenComparing(problem -> problem.is(Category.DELETED_RECORDS))
          .thenComparing(
              problem -> problem.is(Category.DATA_LOSS) && problem.severity == Severity.WARNING)
          .thenComparing(Problem::reason)
          .thenComparing(Problem::subject);

  /** How urgently a problem needs a person. */
  public enum Severity implements ApiEnum {
    /**
     * Records are lost or unavailable, or writes are rejected. A problem is also critical if
     * stopping one more server would lose records.
     */
    CRITICAL,
    /** The cluster needs a person soon. */
    WARNING,
    /** The problem ends by itself, or does no harm. */
    INFO;

    /** Returns the name in the status and in alerts. */
    @Override
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Creates a problem with the severity of its reason. */
  public Problem(Reason reason, String subject, String message, Advice advice) {
    this(reason, reason.category().severity(), subject, message, advice);
  }

  /** Creates a problem with the severity and the advice of its reason. */
  public Problem(Reason reason, String subject, String message) {
    this(reason, subject, message, reason.advice());
  }

  /** Creates a problem with the advice of the obstacle, which that of the reason completes. */
  public Problem(Reason reason, String subject, Obstacle obstacle) {
    this(
        reason,
        subject,
        obstacle.message(),
        Advice.of(obstacle.action().orElse(reason.advice().action()))
            .or(obstacle.lastResorts())
            .or(reason.advice().lastResorts()));
  }

  /** Creates a problem of the whole cluster. */
  public Problem(Reason reason, String message) {
    this(reason, "", message);
  }

  public boolean is(Category category) {
    return reason.category() == category;
  }

  public ConditionType condition() {
    return reason.category().condition();
  }

  public boolean needsPerson() {
    return severity != Severity.INFO;
  }

  /** Returns whether clients cannot connect, read or write until a person acts. */
  private boolean stopsService() {
    return needsPerson()
        && (is(Category.DATA_UNAVAILABLE)
            || is(Category.STOP_WRITES)
            || is(Category.CONNECTIONS)
            || reason == Reason.CLUSTER_NOT_FORMING
            || reason == Reason.SERVER_CLOSES_CONNECTIONS);
  }

  /** Returns whether more room in the Aerospike namespace would end the problem. */
  public boolean lacksRoom() {
    return switch (reason) {
      case DATA_USED_PCT,
          DATA_AVAIL_PCT,
          OUT_OF_FREE_BLOCKS,
          INDEXES_MEMORY_BUDGET,
          SYSTEM_MEMORY,
          SET_QUOTA,
          RECORDS_EVICTED ->
          true;
      default -> is(Category.CAPACITY);
    };
  }

  /** Returns whether the problem says why a pod does not serve. */
  public boolean concernsPod() {
    return is(Category.NODE) || is(Category.POD) || is(Category.MEMBER);
  }

  /**
   * Splits the subject at its commas. The subject can name several pods, for example if they
   * restart together.
   */
  public List<String> subjects() {
    return subject.isEmpty() ? List.of() : List.of(subject.split(", ", -1));
  }

  public Problem withSeverity(Severity other) {
    return new Problem(reason, other, subject, message, advice);
  }

  public Problem withMessage(String other) {
    return new Problem(reason, severity, subject, other, advice);
  }

  /**
   * Returns whether both describe the same problem, even if its message has changed. A problem that
   * starts or stops needing a person counts as a different problem.
   */
  public boolean isSameAs(Problem other) {
    return reason == other.reason
        && subject.equals(other.subject)
        && needsPerson() == other.needsPerson();
  }

  /**
   * Returns the message and the action of the most urgent problem, followed by only the subjects of
   * the other problems. The text is empty if there is no problem.
   */
  public static String describe(List<Problem> problems) {
    if (problems.isEmpty()) {
      return "";
    }
    Problem first = Collections.min(problems, BY_URGENCY);
    String others =
        problems.stream()
            .filter(problem -> !problem.equals(first))
            .flatMap(
                problem ->
                    problem.subject.isEmpty()
                        ? Stream.of(problem.reason.text())
                        : problem.subjects().stream())
            .filter(subject -> !first.subjects().contains(subject))
            .distinct()
            .collect(Collectors.joining(", "));
    return first.message
        + "; "
        + first.advice.text()
        + (others.isEmpty() ? "" : " (also see acko status about " + others + ")");
  }

  /** Like {@link #describe}, for a condition or an Event. It also refers to the last resorts. */
  public static String report(List<Problem> problems) {
    return describe(problems) + Collections.min(problems, BY_URGENCY).advice.referral();
  }
}
