package io.acko.domain.reconcile.report;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.HibernationState;
import io.acko.domain.status.LostNode;
import io.acko.domain.status.MigrationStatus;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Distinguishes planned absences of pods from failures. A restart or scaling by the operator is
 * planned, and so is an eviction that the PDB allowed. A planned change raises no alarm as long as
 * it makes progress. Without progress it becomes overdue.
 */
final class PlannedChange {
  /**
   * After this long without progress, a change is reported as overdue. It still waits for its
   * safety checks.
   */
  static final Duration OVERDUE_AFTER = Duration.ofMinutes(30);

  /**
   * How long a starting server may take to load its records. It opens no port meanwhile, so its
   * progress cannot be observed.
   */
  private static final Duration LONGEST_COLD_START = Duration.ofHours(4);

  private final StatusInput input;
  private final List<Problem> podProblems;
  private final Optional<MigrationStatus> migration;
  private final DisruptionState state;

  PlannedChange(StatusInput input, List<Problem> podProblems, Optional<MigrationStatus> migration) {
    this.input = input;
    this.podProblems = podProblems;
    this.migration = migration;
    this.state = input.operatorState().disruption();
  }

  /**
   * Returns whether every absent Aerospike node left as planned, and no server has failed since.
   */
  boolean explainsAllAbsences() {
    return state.lostNodes().keySet().stream().allMatch(state::hasLeftAsPlanned)
        && RestartHistory.lostAgain(input).isEmpty()
        // A node that is split off stays ready and responds, so it is not listed as lost.
        && podProblems.stream().noneMatch(problem -> problem.reason() == Reason.MEMBER_SPLIT)
        && input.observed().pods().stream().noneMatch(PlannedChange::hasFailed);
  }

  /**
   * Returns whether the absences are planned, and the pods are returning without the user's help.
   */
  boolean isOnTrack() {
    return explainsAllAbsences()
        && podProblems.stream().noneMatch(this::delaysReturn)
        && !isOverdue(ClusterStatus.NONE);
  }

  /**
   * Returns a note that names the pods being restarted, removed, evicted or added. It is empty
   * unless {@link #isOnTrack} is true and no pod problem needs the user's attention.
   */
  Optional<Problem> problem() {
    List<String> steps = new ArrayList<>();
    state.lostNodes().keySet().forEach(pod -> steps.add(pod + " " + departure(pod)));
    input.observed().pods().stream()
        .filter(this::isBeingAdded)
        .forEach(pod -> steps.add(pod.name() + " is being added"));
    if (steps.isEmpty() || !isOnTrack() || podProblems.stream().anyMatch(Problem::needsPerson)) {
      return Optional.empty();
    }
    return Optional.of(new Problem(Reason.PLANNED_CHANGE, String.join(", ", steps)));
  }

  /**
   * Returns whether a restart, removal, pod eviction or wait has made no progress for {@link
   * #OVERDUE_AFTER}. Nothing is overdue while {@link #isInColdStart} is true for a pod.
   *
   * @param waiting the status whose condition {@code DisruptionBlocked} shows when the wait began;
   *     {@link ClusterStatus#NONE} to ignore waits
   */
  boolean isOverdue(ClusterStatus waiting) {
    return overdueAt(waiting, state, migration)
            .filter(time -> !input.now().isBefore(time))
            .isPresent()
        && input.observed().pods().stream().noneMatch(this::isInColdStart);
  }

  /** Returns when the wait or the oldest unfinished disruption of a status becomes overdue. */
  static Optional<Instant> overdueAt(ClusterStatus status) {
    return overdueAt(status, status.operatorState().disruption(), status.migration());
  }

  private static Optional<Instant> overdueAt(
      ClusterStatus waiting, DisruptionState state, Optional<MigrationStatus> migration) {
    List<Instant> starts = new ArrayList<>();
    if (waiting.problem(Category.EXPECTED_WAIT).isEmpty()) {
      waiting
          .trueCondition(ConditionType.DISRUPTION_BLOCKED)
          .ifPresent(wait -> starts.add(wait.lastTransitionTime()));
    }
    state.journal().active().forEach(entry -> starts.add(entry.startTime()));
    state.lostNodes().values().stream()
        .filter(LostNode::evicted)
        .forEach(node -> starts.add(node.since()));
    if (starts.isEmpty()) {
      return Optional.empty();
    }
    Instant start = Collections.min(starts);
    // lastChecked is the time at which the number of remaining partitions last changed.
    Instant lastProgress =
        migration.map(MigrationStatus::lastChecked).filter(start::isBefore).orElse(start);
    return Optional.of(lastProgress.plus(OVERDUE_AFTER));
  }

  private boolean delaysReturn(Problem problem) {
    return problem.needsPerson() && state.lostNodes().containsKey(problem.subject());
  }

  private String departure(String pod) {
    if (state.journal().restarts(pod)) {
      return "is being restarted";
    }
    return state.journal().scaleDown().isPresent() ? "is being removed" : "was evicted";
  }

  private boolean isBeingAdded(ObservedPod pod) {
    return state.lastStable().filter(stable -> !stable.pods().containsKey(pod.name())).isPresent()
        && (isYoungerThan(OVERDUE_AFTER, pod) || (pod.isServerReady() && !hasMigrationStalled()));
  }

  /**
   * Returns whether migrations have made no progress for too long. This is how a stuck scale-up is
   * detected, because the status records no start time for it.
   */
  private boolean hasMigrationStalled() {
    return migration
        .filter(last -> !input.now().isBefore(last.lastChecked().plus(OVERDUE_AFTER)))
        .isPresent();
  }

  /** Returns whether the server of a pod that left as planned is loading its records. */
  boolean isInColdStart(ObservedPod pod) {
    return pod.server() == ServerContainerState.RUNNING
        && !pod.terminating()
        && pod.problem().isEmpty()
        && (state.hasLeftAsPlanned(pod.name()) || isResumingUnhindered())
        && isYoungerThan(LONGEST_COLD_START, pod);
  }

  /**
   * Returns whether the cluster is resuming from hibernation and all its servers run. They wait for
   * each other, so one that cannot start stops the progress of all.
   */
  private boolean isResumingUnhindered() {
    Optional<HibernationState> hibernation = input.operatorState().hibernation();
    if (hibernation.isEmpty() || input.observed().resource().lifecycle().isHibernated()) {
      return false;
    }
    return hibernation.get().memberPods().keySet().stream()
        .map(input.observed()::pod)
        .allMatch(member -> member.filter(PlannedChange::runsWithoutProblem).isPresent());
  }

  private static boolean runsWithoutProblem(ObservedPod pod) {
    return pod.isServerStarted() && pod.problem().isEmpty();
  }

  private boolean isYoungerThan(Duration age, ObservedPod pod) {
    return pod.creationTime().filter(time -> input.now().isBefore(time.plus(age))).isPresent();
  }

  /**
   * Returns whether the server's state is unknown, or the server has ended although its pod is not
   * being deleted. This is a failure even after a planned restart, because a failing server loses
   * the writes that it had not flushed.
   */
  private static boolean hasFailed(ObservedPod pod) {
    return pod.server() == ServerContainerState.UNKNOWN
        || (pod.server() == ServerContainerState.ENDED && !pod.terminating());
  }
}
