package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.facts.ForeignNodes;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.observation.BootstrapState;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.policy.resize.InPlaceChange;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.OversizedStorage;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Copies;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Collects all problems of a cluster in one list. Conditions, events and alerts about problems are
 * all derived from that list.
 */
final class ProblemFinder {
  /** These constants limit the size of the status. */
  private static final int MAX_WARNINGS = 10;

  private static final int MESSAGE_BYTES = 8192;
  private static final int ACTION_BYTES = 2048;

  private ProblemFinder() {}

  /**
   * Returns the problems, most severe first.
   *
   * @param next the new status, which has no problems and no conditions yet
   */
  static List<Problem> find(
      StatusInput input,
      ClusterHealth health,
      List<Problem> pods,
      ReplicaPlacement placement,
      Advisor advisor,
      ClusterStatus next) {
    List<Problem> all = new ArrayList<>(PodProblems.reported(input, pods));
    PlannedChange planned = new PlannedChange(input, pods, next.migration());
    planned.problem().ifPresent(all::add);
    HoldProblem.of(input, planned, next).ifPresent(all::add);
    IncompleteClusterProblem.of(input).ifPresent(outage -> all.add(outage.problem()));
    all.addAll(DataProblems.of(input, pods, planned));
    DeletedRecordsProblem.of(input).ifPresent(all::add);
    all.addAll(health.service().all());
    all.addAll(FeatureProblems.of(input));
    all.addAll(PdbProblems.of(input));
    TakeoverProblem.of(input).ifPresent(all::add);
    OlderProbesProblem.of(input).ifPresent(all::add);
    AgentImageProblem.of(input).ifPresent(all::add);
    all.addAll(notes(input, health));
    all.addAll(DeletedPvcProblems.of(input));
    all.addAll(failedExpansions(input.observed()));
    oversizedStorage(input.inEffect()).ifPresent(all::add);
    all.addAll(ignoredRestarts(input.observed()));
    // A change that is under way may move the replicas.
    if (next.phase().equals(Optional.of(ClusterPhase.COMPLETED))) {
      all.addAll(placement.problems());
    }
    ForeignNodes.detect(input.observed(), input.operatorState(), input.now())
        .ifPresent(message -> all.add(new Problem(Reason.FOREIGN_NODE, message)));

    Optional<Problem> blocked = ChangeProblems.blocked(input);
    blocked.or(() -> ChangeProblems.refusedDrains(input, next)).ifPresent(all::add);
    ChangeProblems.overdue(input, planned, blocked, next.phaseReason()).ifPresent(all::add);
    ChangeProblems.failure(input).ifPresent(all::add);
    DynamicConfigProblems.of(input).ifPresent(all::add);
    input
        .firstWait()
        .filter(wait -> wait.condition() == ConditionType.DEGRADED)
        .ifPresent(all::add);
    input.protectionProblem().ifPresent(all::add);
    input
        .unfinishedBootstrap()
        .filter(state -> state.stage() == BootstrapState.Stage.FAILED)
        .ifPresent(
            state ->
                all.add(
                    new Problem(
                        Reason.BOOTSTRAP_FAILED,
                        "",
                        new Obstacle(state.message(), state.lastResorts()))));
    // The reason of the phase omits last resorts. A wait that only the phase reports is therefore
    // listed if it has one, unless pods are returning as planned or a lost pod is the real
    // obstacle.
    input
        .firstWait()
        .filter(wait -> !all.contains(wait) && !wait.advice().lastResorts().isEmpty())
        .filter(_ -> planned.problem().isEmpty() && ChangeProblems.lostPod(input).isEmpty())
        .ifPresent(wait -> all.add(wait.withSeverity(Problem.Severity.INFO)));

    if (hasLastCopyWithoutPvc(input, next)) {
      all.replaceAll(
          problem ->
              keepsNodeAway(problem, next)
                  ? problem.withSeverity(Problem.Severity.CRITICAL)
                  : problem);
    }
    List<Problem> advised =
        next.phase().equals(Optional.of(ClusterPhase.COMPLETED))
            ? advisor.advise(all)
            : advisor.adviseDuringChange(all);
    return advised.stream().sorted(Problem.BY_URGENCY).map(ProblemFinder::shortened).toList();
  }

  /**
   * Returns whether an Aerospike namespace that is not a cache has only one complete copy, and is
   * stored in memory or on ephemeral storage.
   */
  private static boolean hasLastCopyWithoutPvc(StatusInput input, ClusterStatus next) {
    return next.copies().entrySet().stream()
        .anyMatch(
            namespace ->
                namespace.getValue() instanceof Copies.Counted copies
                    && copies.complete() == 1
                    && copies.medium() != Copies.Medium.PERSISTENT
                    && !input
                        .inEffect()
                        .spec()
                        .lifecycle()
                        .cacheNamespaces()
                        .contains(namespace.getKey()));
  }

  /**
   * Returns whether the problem needs the user's attention and keeps a lost Aerospike node from
   * returning.
   */
  private static boolean keepsNodeAway(Problem problem, ClusterStatus next) {
    return problem.needsPerson()
        && (problem.concernsPod()
            || problem.is(Category.BLOCKED)
            || problem.is(Category.BREAKER_OPEN))
        && problem.subjects().stream()
            .anyMatch(pod -> next.operatorState().disruption().lostNodes().containsKey(pod));
  }

  /**
   * Returns notes about validation warnings, ignored access control and pods with an older
   * revision. The webhook shows the validation warnings too, but it may be disabled.
   */
  private static List<Problem> notes(StatusInput input, ClusterHealth health) {
    List<Problem> notes = new ArrayList<>();
    if (!input.warnings().isEmpty()) {
      String shown =
          input.warnings().stream()
              .limit(MAX_WARNINGS)
              .map(ValidationFinding::text)
              .collect(Collectors.joining("; "));
      int more = input.warnings().size() - MAX_WARNINGS;
      notes.add(
          new Problem(
              Reason.VALIDATION_WARNING, more > 0 ? shown + "; and " + more + " more" : shown));
    }
    if (input.observed().spec().hasAccessControl()) {
      notes.add(
          new Problem(
              Reason.EDITION_UNSUPPORTED,
              "spec.aerospikeAccessControl has no effect, because Community Edition has no users or roles"));
    }
    InPlaceChange.pending(input.facts().inEffect()).stream()
        .filter(change -> !change.avoidsRestart())
        .findFirst()
        .map(
            change ->
                "%s needs a restart for its new resources, because %s"
                    .formatted(change.pod().name(), change.obstacle().orElseThrow()))
        .ifPresent(message -> notes.add(new Problem(Reason.RESIZE_NEEDS_RESTART, message)));
    if (!health.revisionPending().isEmpty()) {
      notes.add(
          new Problem(
              Reason.OPERATOR_UPGRADED,
              "Pods created by an older operator version or under other admission policies: "
                  + String.join(", ", health.revisionPending())));
    }
    return notes;
  }

  /** The subject names the pods in which no server can start. */
  static Optional<Problem> oversizedStorage(ObservedCluster observed) {
    OversizedStorage oversized = OversizedStorage.now(observed);
    return oversized
        .obstacle(observed.spec().size())
        .map(
            obstacle ->
                new Problem(
                    Reason.DATA_LIMIT_EXCEEDED,
                    String.join(", ", oversized.pods().keySet()),
                    obstacle.after("After a stop, ")));
  }

  private static List<Problem> failedExpansions(ObservedCluster observed) {
    return ClusterPvcs.of(observed).all().stream()
        .filter(pvc -> pvc.resizeError().isPresent() && pvc.isTooSmall(observed))
        .map(
            pvc ->
                new Problem(
                    Reason.VOLUME_EXPANSION_FAILED,
                    pvc.object().ref().name(),
                    pvc.describeSize(observed)))
        .toList();
  }

  private static List<Problem> ignoredRestarts(ObservedCluster observed) {
    return RackTopology.of(observed).statefulSets().stream()
        .filter(set -> observed.pods().stream().anyMatch(set::isAskedToRestart))
        .map(
            set ->
                new Problem(
                    Reason.RESTART_IGNORED,
                    set.name(),
                    "kubectl rollout restart has restarted no pod of " + set.name()))
        .toList();
  }

  /**
   * Limits the texts that can quote the spec. A command is never cut, because it would then be
   * wrong.
   */
  private static Problem shortened(Problem problem) {
    Advice advice = problem.advice();
    String action = TextTruncation.truncate(advice.action(), ACTION_BYTES);
    return new Problem(
        problem.reason(),
        problem.severity(),
        problem.subject(),
        TextTruncation.truncate(problem.message(), MESSAGE_BYTES),
        new Advice(action, advice.command(), advice.lastResorts(), advice.awaitsChange()));
  }
}
