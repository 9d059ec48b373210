package io.acko.domain.status;

import io.acko.domain.json.ApiEnum;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What {@code kubectl get}, {@code acko status} and the status page show first.
 *
 * @param shown the most severe problem that needs a person, and its cause; empty if there is none
 * @param message their messages, or else what the operator is doing
 * @param data whether data is at risk, in a few words
 */
public record Headline(State state, List<Problem> shown, String message, String data) {
  /** The column {@code STATUS}, most urgent first. */
  public enum State implements ApiEnum {
    FAILED,
    DEGRADED,
    UPDATING,
    PAUSED,
    HIBERNATED,
    HEALTHY
  }

  public Headline {
    shown = List.copyOf(shown);
  }

  /** Derives the headline from the problems and the phase. */
  public static Headline of(ClusterStatus status) {
    List<Problem> urgent = status.problems().stream().filter(Problem::needsPerson).toList();
    if (urgent.isEmpty()) {
      return new Headline(
          status.phase().map(Headline::state).orElse(State.UPDATING),
          List.of(),
          status.phaseReason(),
          data(status));
    }
    Problem first = urgent.getFirst();
    Optional<Problem> cause = urgent.stream().filter(Problem::concernsPod).findFirst();
    List<Problem> shown =
        cause
            .filter(_ -> first.is(Category.DATA_LOSS) || first.is(Category.DATA_UNAVAILABLE))
            .map(pod -> List.of(first, pod))
            .orElse(List.of(first));
    boolean failed =
        first.severity() == Problem.Severity.CRITICAL || (status.size() == 0 && cause.isPresent());
    return new Headline(
        failed ? State.FAILED : State.DEGRADED,
        shown,
        shown.stream()
            .map(problem -> problem.message() + lossTime(problem, status))
            .collect(Collectors.joining(". ")),
        data(status));
  }

  /** Returns the one thing to do; empty if the cluster needs nobody. */
  public Optional<String> action() {
    return shown.stream().findFirst().map(Problem::action);
  }

  /** Returns the message and the action in one line. */
  public String text() {
    return message + action().map(action -> "; " + action).orElse("");
  }

  /**
   * Returns the problems of the status that say something more, at most one for each pod or
   * namespace.
   */
  public List<Problem> others(ClusterStatus status) {
    Set<String> subjects =
        shown.stream().map(Problem::subject).collect(Collectors.toCollection(TreeSet::new));
    List<Problem> others = new ArrayList<>();
    for (Problem problem : status.problems()) {
      boolean said =
          message.contains(problem.message())
              || problem.is(Category.FEWER_REPLICAS)
              || (problem.is(Category.WAITING) && shown.isEmpty());
      if (!said
          && (!(problem.concernsPod() || problem.is(Category.CAPACITY))
              || subjects.add(problem.subject()))) {
        others.add(problem);
      }
    }
    return others;
  }

  /** The message has no time, because that changes until the status is stored. */
  private static String lossTime(Problem problem, ClusterStatus status) {
    return status
        .operatorState()
        .possibleDataLoss()
        .filter(_ -> problem.is(Category.DATA_LOSS))
        .map(loss -> " (seen at " + loss.time().truncatedTo(ChronoUnit.SECONDS) + ")")
        .orElse("");
  }

  private static State state(ClusterPhase phase) {
    return switch (phase) {
      case COMPLETED -> State.HEALTHY;
      case PAUSED -> State.PAUSED;
      case HIBERNATED -> State.HIBERNATED;
      case ERROR, BACKOFF_ACTIVE -> State.FAILED;
      case CONFIG_DEGRADED -> State.DEGRADED;
      case IN_PROGRESS,
          SCALING_UP,
          SCALING_DOWN,
          WAITING_FOR_MIGRATION,
          ROLLING_RESTART,
          DELETING ->
          State.UPDATING;
    };
  }

  private static String data(ClusterStatus status) {
    String risks =
        status.problems().stream()
            .map(Headline::data)
            .filter(risk -> !risk.isEmpty())
            .distinct()
            .collect(Collectors.joining(", "));
    if (!risks.isEmpty() || status.isWrittenByAcko()) {
      return risks;
    }
    return status.problem(Category.MEMBER).isPresent()
        ? "replicas may be missing"
        : "no data loss or missing replica seen";
  }

  private static String data(Problem problem) {
    return switch (problem.reason()) {
      case RECORDS_MAY_BE_LOST -> "RECORDS MAY BE LOST";
      case RECENT_WRITES_MAY_BE_LOST -> "recent writes may be lost";
      case RECORDS_UNAVAILABLE -> "records are unavailable";
      case RECORDS_MISSING, SCALE_DOWN_ROLLED_BACK -> "records were missing after a scale-down";
      case FOREIGN_NODE -> "a foreign node may hold records";
      case BOOTSTRAP_FAILED -> "the data is not restored";
      case NODES_LOST -> "some records may have fewer replicas";
      default -> problem.is(Category.STOP_WRITES) ? "writes are rejected" : "";
    };
  }
}
