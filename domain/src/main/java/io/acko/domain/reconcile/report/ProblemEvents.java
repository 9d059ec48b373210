package io.acko.domain.reconcile.report;

import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Member;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares two statuses, and creates a Warning event for each new problem that needs the user's
 * attention. Some kinds of problem, such as stop-writes, also get a Normal event when they end.
 */
record ProblemEvents(ClusterStatus before, ClusterStatus after) {

  /**
   * Returns the events. Problems that have the same reason and start or end together share one
   * event.
   */
  List<ClusterEvent> events() {
    Stream<Problem> started =
        after.problems().stream()
            .filter(problem -> problem.needsPerson() || problem.reason() == Reason.RESTART_IGNORED)
            .filter(problem -> isNew(problem) && !hasOtherEvent(problem));
    Stream<Problem> ended =
        before.problems().stream()
            .filter(
                problem ->
                    hasEndEvent(problem) && !isOpen(problem, after) && !stillLacksRoom(problem))
            .filter(problem -> !isStillMissing(problem));
    return Stream.concat(byReason(started).map(this::start), byReason(ended).map(this::end))
        .toList();
  }

  /**
   * Returns whether a capacity warning ended only because the namespace now evicts records or
   * rejects writes. That is not reported as a recovery.
   */
  private boolean stillLacksRoom(Problem problem) {
    return problem.is(Category.CAPACITY)
        && after.problems().stream()
            .filter(other -> other.subject().equals(problem.subject()))
            .anyMatch(
                other ->
                    other.reason() == Reason.RECORDS_EVICTED || other.is(Category.STOP_WRITES));
  }

  /** Returns whether a member's problem ended only because there is no cluster to be split from. */
  private boolean isStillMissing(Problem problem) {
    Member member = after.members().get(problem.subject());
    return problem.is(Category.MEMBER) && member != null && member.isMissing();
  }

  private boolean isNew(Problem problem) {
    if (problem.is(Category.DATA_LOSS) && !lossTime(before).equals(lossTime(after))) {
      return true;
    }
    return hasEndEvent(problem)
        ? !isOpen(problem, before)
        : before.problems().stream().noneMatch(problem::isSameAs);
  }

  /**
   * Returns whether another event already covers the problem. For example, the circuit breaker
   * reports a configuration that the server rejects. The pod's crashes then need no event, even
   * though they continue after the correction until the pod is replaced.
   */
  private boolean hasOtherEvent(Problem problem) {
    boolean rejected =
        Stream.of(before, after)
            .anyMatch(status -> status.problem(Reason.REJECTED_BY_AEROSPIKE).isPresent());
    return switch (problem.reason().category()) {
      case BREAKER_OPEN, RETRYING -> true;
      case POD -> rejected || after.problem(Reason.RESTART_FAILED).isPresent();
      case BLOCKED ->
          problem.reason() == Reason.SCALE_DOWN_ROLLED_BACK
              || (rejected && problem.reason() == Reason.RESTART_FAILED);
      default -> false;
    };
  }

  private ClusterEvent start(List<Problem> problems) {
    Problem first = problems.getFirst();
    String name =
        first
            .reason()
            .category()
            .event()
            .or(() -> RolloutEvents.deferralReason(after).filter(_ -> first.is(Category.BLOCKED)))
            .orElse(first.reason().text());
    String prefix = first.is(Category.POD) ? first.reason().text() + ": " : "";

    String kind = hasEndEvent(first) ? first.reason().category().name() : first.reason().text();
    return ClusterEvent.warning(
        name,
        prefix + Problem.report(problems),
        kind + "/" + subjects(problems) + "/" + occasion(first));
  }

  /**
   * Returns the part of the deduplication key that separates occurrences of a problem. A crash loop
   * or an intermittent write failure is reported only once per generation.
   */
  private String occasion(Problem problem) {
    if (problem.is(Category.POD)
        || problem.is(Category.OPTIONAL_OBJECT)
        || problem.reason() == Reason.PROTECTION_DEGRADED) {
      return String.valueOf(after.observedGeneration());
    }
    // An overdue change uses its deadline as the key, because that is the same even if the cached
    // status is stale.
    return PlannedChange.overdueAt(before)
        .filter(_ -> problem.reason() == Reason.DISRUPTION_OVERDUE)
        .map(Instant::toString)
        .orElse(EventFactory.lastStatusWrite(before));
  }

  private ClusterEvent end(List<Problem> problems) {
    Reason reason = problems.getFirst().reason();
    String message = problems.stream().map(this::describeEnd).collect(Collectors.joining("; "));
    String name = reason.category().endEvent().orElseThrow();
    return ClusterEvent.normal(
        name,
        message,
        name + "/" + subjects(problems) + "/" + EventFactory.lastStatusWrite(before));
  }

  private String describeEnd(Problem problem) {
    String subject = problem.subject();
    if (problem.is(Category.MEMBER)) {
      return subject
          + (after.members().containsKey(subject)
              ? " is a member of the Aerospike cluster again"
              : " was removed from its StatefulSet and is no longer expected");
    }
    return "Namespace "
        + subject
        + (problem.is(Category.STOP_WRITES)
            ? " is no longer in stop-writes"
            : " has enough room again");
  }

  private static boolean hasEndEvent(Problem problem) {
    return problem.reason().category().endEvent().isPresent();
  }

  /**
   * Returns whether the status still has the problem. Only the category and the subject are
   * compared, because the reason may change while the problem lasts.
   */
  private static boolean isOpen(Problem problem, ClusterStatus status) {
    return status.problems().stream()
        .anyMatch(
            other ->
                other.is(problem.reason().category()) && other.subject().equals(problem.subject()));
  }

  private static Optional<Instant> lossTime(ClusterStatus status) {
    return status.operatorState().possibleDataLoss().map(PossibleDataLoss::time);
  }

  private static Stream<List<Problem>> byReason(Stream<Problem> problems) {
    return problems
        .collect(Collectors.groupingBy(Problem::reason, TreeMap::new, Collectors.toList()))
        .values()
        .stream();
  }

  private static String subjects(List<Problem> problems) {
    return problems.stream().map(Problem::subject).collect(Collectors.joining(", "));
  }
}
