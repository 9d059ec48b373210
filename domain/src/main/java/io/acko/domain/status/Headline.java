package io.acko.domain.status;

import io.acko.domain.failure.Advice;
import io.acko.domain.failure.LastResort;
import io.acko.domain.json.ApiEnum;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The short summary of a cluster that {@code kubectl get}, {@code acko status} and the status page
 * show first.
 *
 * @param shown the most severe problem that needs a person, and its cause; empty if no problem
 *     needs a person
 * @param message the messages of the shown problems. If no problem is shown, the message says what
 *     the operator is doing
 * @param data the harm to data, the complete copies, and the pods that must keep running
 */
public record Headline(State state, List<Problem> shown, String message, String data) {
  /** Orders clusters by their state, and then by the harm to data and clients. */
  public static final Comparator<ClusterStatus> WORST_FIRST =
      Comparator.comparing((ClusterStatus status) -> of(status).state())
          .thenComparing(Headline::harm);

  /** The width of the message at which a row of {@code kubectl get} still fits a wide terminal. */
  private static final int COLUMN_WIDTH = 120;

  private enum Harm {
    DATA_OR_CLIENTS,
    LAST_COPY,
    POD_DOWN,
    NONE
  }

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

    Optional<Problem> cause =
        urgent.stream()
            .filter(one -> one.concernsPod() || one.reason() == Reason.STATEFUL_SET_SCALED_DOWN)
            .findFirst();
    Problem first = first(urgent, status);
    List<Problem> shown =
        cause.isPresent() && (first.is(Category.DATA_LOSS) || first.is(Category.DATA_UNAVAILABLE))
            ? List.of(first, cause.get())
            : withCauseOfAbsence(first, status);
    boolean failed =
        first.severity() == Problem.Severity.CRITICAL
            || (status.size() == 0 && (cause.isPresent() || first.is(Category.BREAKER_OPEN)));
    return new Headline(
        failed ? State.FAILED : State.DEGRADED,
        shown,
        shown.stream()
            .map(problem -> problem.message() + lossTime(problem, status))
            .collect(Collectors.joining(". ")),
        data(status));
  }

  /**
   * Selects the problem to show first, which is normally the most urgent problem. The exception is
   * an open circuit breaker that names no pod, while an Aerospike node is missing. The problem of a
   * pod is then shown, because a missing node matters more than a change that has reached no pod.
   */
  private static Problem first(List<Problem> urgent, ClusterStatus status) {
    Problem first = urgent.getFirst();
    if (first.is(Category.BREAKER_OPEN)
        && first.subject().isEmpty()
        && status.problem(Category.MEMBER).isPresent()) {
      return urgent.stream().filter(Problem::concernsPod).findFirst().orElse(first);
    }
    return first;
  }

  /**
   * A missing member has the action of its pod's problem. That problem is therefore shown too, even
   * if it would need no person by itself.
   */
  private static List<Problem> withCauseOfAbsence(Problem first, ClusterStatus status) {
    return status.problems().stream()
        .filter(
            cause ->
                first.is(Category.MEMBER)
                    && cause.is(Category.POD)
                    && cause.subject().equals(first.subject()))
        .findFirst()
        .map(cause -> List.of(first, cause))
        .orElse(List.of(first));
  }

  private static Harm harm(ClusterStatus status) {
    List<Problem> urgent = status.problems().stream().filter(Problem::needsPerson).toList();
    if (urgent.stream()
        .anyMatch(
            problem ->
                problem.severity() == Problem.Severity.CRITICAL && !data(problem).isEmpty())) {
      return Harm.DATA_OR_CLIENTS;
    }
    boolean redundant =
        status.copies().values().stream()
            .allMatch(copies -> copies instanceof Copies.Counted counted && counted.complete() > 1);
    if (!redundant && !status.operatorState().disruption().lostNodes().isEmpty()) {
      return Harm.LAST_COPY;
    }
    return urgent.stream().anyMatch(Problem::concernsPod) ? Harm.POD_DOWN : Harm.NONE;
  }

  /**
   * Returns {@link #text} for a table column. If the text is too long, a reference to {@code acko
   * status} replaces the action. The message is never shortened. If the user only has to wait for a
   * change, the text starts with that change and its progress.
   */
  public String brief(Optional<ChangeProgress> progress) {
    if (advice().filter(Advice::awaitsChange).isEmpty()) {
      return shown.isEmpty() || text().length() <= COLUMN_WIDTH
          ? text()
          : message + "; see acko status";
    }
    String step =
        progress
            .map(ChangeProgress::summary)
            .filter(text -> !text.isEmpty())
            .map(text -> " (" + text + ")")
            .orElse("");
    return "A change is being applied" + step + " for this problem: " + message;
  }

  /**
   * Explains why most pods are not ready although their servers are in one cluster; otherwise
   * empty. That happens when full nodes restart one after the other, because the migrations can end
   * only when all of them have room.
   */
  public static Optional<String> unreadyServers(ClusterStatus status) {
    boolean migrates = status.migration().filter(one -> one.remainingPartitions() > 0).isPresent();
    return status
        .aerospikeClusterSize()
        .filter(
            servers -> migrates && status.appliedSpec().isPresent() && servers > 2 * status.size())
        .map(
            servers ->
                servers
                    + " servers run in one cluster, but a started pod counts as ready only after the migrations");
  }

  /** Returns what the user should do; empty if no action is needed. */
  public Optional<Advice> advice() {
    return shown.stream().findFirst().map(Problem::advice);
  }

  /** Returns the message and the action in one line. */
  public String text() {
    return message + advice().map(advice -> "; " + advice.text()).orElse("");
  }

  /**
   * Returns the problems that the headline does not already cover, at most one for each pod or
   * namespace.
   */
  public List<Problem> others(ClusterStatus status) {
    // Another kind of problem in a namespace does not cover the advice to add room to it.
    Set<String> subjects =
        shown.stream()
            .filter(
                problem ->
                    problem.lacksRoom()
                        || !(problem.is(Category.SERVICE)
                            || problem.is(Category.STOP_WRITES)
                            || problem.is(Category.DATA_LOSS)))
            .flatMap(problem -> problem.subjects().stream())
            .collect(Collectors.toCollection(TreeSet::new));
    List<Problem> others = new ArrayList<>();
    for (Problem problem : status.problems()) {
      if (!covers(problem)
          && (!(problem.concernsPod() || problem.is(Category.CAPACITY))
              || subjects.add(problem.subject()))) {
        others.add(problem);
      }
    }
    return others;
  }

  /**
   * Returns the last resorts of all problems, each of them once. Those for a lost Kubernetes node
   * come first, because they can bring a pod back with its volume.
   */
  public static List<LastResort> lastResorts(ClusterStatus status) {
    return status.problems().stream()
        .sorted(Comparator.comparing(problem -> !problem.is(Category.NODE)))
        .flatMap(problem -> problem.advice().lastResorts().stream())
        .distinct()
        .toList();
  }

  private boolean covers(Problem problem) {
    if (shown.contains(problem) || problem.is(Category.FEWER_REPLICAS)) {
      return true;
    }
    // The message of a rejected spec names the field that a validation warning points to. Any other
    // warning can wait until the spec is corrected.
    if (problem.is(Category.SPEC_WARNING)) {
      return shown.stream().anyMatch(one -> one.reason() == Reason.PERMANENT_ERROR);
    }
    boolean delaysChange =
        problem.condition() == ConditionType.DISRUPTION_BLOCKED
            && problem.reason() != Reason.EVICTION_WOULD_LOSE_DATA;
    if (shown.isEmpty()) {
      // The headline then shows the reason of the phase, which already mentions these problems.
      return delaysChange || problem.is(Category.RETRYING) || problem.concernsPod();
    }
    return delaysChange && shown.getFirst().reason() == Reason.DISRUPTION_OVERDUE;
  }

  /**
   * Returns the time of a data loss as a suffix. It is not part of the problem's message, because
   * the time changes with every reconcile until the status is stored.
   */
  private static String lossTime(Problem problem, ClusterStatus status) {
    if (!problem.is(Category.DATA_LOSS)) {
      return "";
    }
    return status
        .operatorState()
        .possibleDataLoss()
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
    List<String> parts = new ArrayList<>();
    status.problems().forEach(problem -> parts.add(data(problem)));
    parts.add(copies(status));
    if (status.problem(Reason.BACKUP_FAILED).isPresent()) {
      parts.add(
          status
              .lastBackup()
              .map(last -> "last backup from " + last.startTime().truncatedTo(ChronoUnit.SECONDS))
              .orElse("no completed backup"));
    }
    return parts.stream()
        .filter(part -> !part.isEmpty())
        .distinct()
        .collect(Collectors.joining("; "));
  }

  private static String copies(ClusterStatus status) {
    if (status.copies().isEmpty()) {
      return status.phase().equals(Optional.of(ClusterPhase.HIBERNATED))
          ? "no server runs; the PVCs are kept"
          : "copies unknown";
    }
    List<Copies> distinct = status.copies().values().stream().distinct().toList();
    if (distinct.size() == 1) {
      return distinct.getFirst().summary();
    }
    return status.copies().entrySet().stream()
        .map(namespace -> namespace.getKey() + ": " + namespace.getValue().summary())
        .collect(Collectors.joining(" | "));
  }

  /** Describes how the problem harms data or clients; the empty string for other problems. */
  private static String data(Problem problem) {
    return switch (problem.reason()) {
      case RECORDS_MAY_BE_LOST -> "RECORDS MAY BE LOST";
      case RECORDS_MAY_BE_OVERWRITTEN -> "RECORDS MAY BE OVERWRITTEN";
      case CLUSTER_INCOMPLETE -> "clients are refused";
      case RECENT_WRITES_MAY_BE_LOST -> "recent writes may be lost";
      case RECORDS_UNAVAILABLE -> "records are unavailable";
      case RECORDS_MISSING, SCALE_DOWN_ROLLED_BACK -> "records were missing after a scale-down";
      case PVC_DELETED -> "a PVC is being deleted";
      case FOREIGN_NODE -> "a foreign node may hold records";
      case BOOTSTRAP_FAILED -> "the data is not restored";
      case DELETED_RECORDS_MAY_HAVE_RETURNED -> "deleted records may have returned";
      case RECORDS_EVICTED -> "records are evicted before they expire";
      default -> problem.is(Category.STOP_WRITES) ? "writes are rejected" : "";
    };
  }
}
