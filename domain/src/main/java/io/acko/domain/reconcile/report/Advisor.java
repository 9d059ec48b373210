package io.acko.domain.reconcile.report;

import io.acko.domain.disruption.checks.CapacityChecks;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.RemovedNamespace;
import io.acko.domain.failure.Advice;
import io.acko.domain.failure.Failure;
import io.acko.domain.observation.CopiedRack;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.state.topology.PodFailures;
import io.acko.domain.state.topology.RemovedMembers;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides the advice that the status shows for each problem.
 *
 * <p>The code that finds a problem gives it the advice for that problem alone. That advice can be
 * wrong in view of the spec or of the other problems. The first of these rules that applies
 * therefore decides, and no other code replaces advice:
 *
 * <ol>
 *   <li>The user has already made the edit that ends the problem. The advice is then to wait, or to
 *       remove what holds the edit up: see {@link PendingCures}.
 *   <li>A pod fails because its server rejects the spec. The advice names the setting: see {@link
 *       RejectedSpec}.
 *   <li>The problem is a consequence of another one, such as an outage that a crashing pod causes.
 *       It gets the advice of its cause, so that the user does not see conflicting actions, and is
 *       not told to wait for something that cannot end by itself.
 *   <li>More room would end the problem. All such problems get one edit, unless the servers are
 *       still freeing the room of the last one: see {@link RoomAdvice}.
 *   <li>Otherwise the problem keeps its own advice.
 * </ol>
 */
final class Advisor {
  /** The waits that can end only when the absent pods are back in one cluster. */
  private static final Set<Reason> WAITS_FOR_PODS =
      Set.of(
          Reason.RECORDS_UNAVAILABLE,
          Reason.MIGRATIONS_HELD,
          Reason.DISRUPTION_IN_PROGRESS,
          Reason.CLUSTER_SIZE_MISMATCH,
          Reason.CLUSTER_INTEGRITY,
          Reason.CLUSTER_UNSTABLE,
          Reason.CLUSTER_KEY_UNCHANGED,
          Reason.REBALANCE_PENDING,
          Reason.HIBERNATING,
          Reason.RESUMING);

  private final StatusInput input;
  private final ClusterHealth health;
  private final List<Problem> pods;
  private final Optional<IncompleteClusterProblem> outage;

  /**
   * @param pods the problems of pods and members, most urgent first
   */
  Advisor(StatusInput input, ClusterHealth health, List<Problem> pods) {
    this.input = input;
    this.health = health;
    this.pods = pods;
    this.outage = IncompleteClusterProblem.of(input);
  }

  /** Returns the problems with their advice, without regard to a change of the running servers. */
  List<Problem> advise(List<Problem> problems) {
    return problems.stream().map(problem -> with(explained(problem), advice(problem))).toList();
  }

  /**
   * Returns the problems with their advice, while the spec is not completely applied.
   *
   * @param all all problems of the cluster, because each of them may hold up the change
   */
  List<Problem> adviseDuringChange(List<Problem> all) {
    List<Problem> cured =
        all.stream().filter(problem -> PendingCures.isInSpec(input.observed(), problem)).toList();
    if (cured.isEmpty()) {
      return advise(all);
    }
    List<Problem> others = advise(all.stream().filter(one -> !cured.contains(one)).toList());
    Advice pending = PendingCures.ofServers(input, others);
    return Stream.concat(cured.stream().map(one -> with(one, pending)), others.stream()).toList();
  }

  private Advice advice(Problem problem) {
    return pendingEditOfPod(problem)
        .or(() -> rejection(problem).map(Failure::advice))
        .or(() -> cause(problem).map(this::advice))
        .or(() -> obstacle(problem).map(obstacle -> actionOf(obstacle, problem)))
        .or(() -> ofRemovedNamespace(problem))
        .or(() -> isFreeingRoom(problem) ? Optional.of(Advice.AWAIT_CHANGE) : Optional.empty())
        .or(() -> health.service().room(problem, input.observed()))
        .or(() -> RoomAdvice.ofPendingPod(problem, input.observed()))
        .orElse(problem.advice());
  }

  private Optional<Advice> pendingEditOfPod(Problem problem) {
    if (!problem.is(Category.POD)) {
      return Optional.empty();
    }
    return PendingCures.ofPod(problem.reason(), problem.subjects(), input.inEffect(), input)
        .or(() -> awaitsConfigMap(problem) ? PendingCures.ofHalt(input, "") : Optional.empty());
  }

  /**
   * Returns whether the user's edit has added room that the servers do not show yet. They free the
   * blocks of migrated records with a delay, and advice from that usage would ask for a needless
   * second edit. The wait ends when the migrations have stood still or been over for that delay.
   */
  private boolean isFreeingRoom(Problem problem) {
    ObservedCluster observed = input.observed();
    ClusterStatus before = input.before();
    return problem.lacksRoom()
        && before.observedGeneration() == observed.resource().generation()
        && before.problems().stream()
            .filter(one -> one.lacksRoom() && one.subject().equals(problem.subject()))
            .anyMatch(one -> one.advice().awaitsChange())
        && observed.startedServers().size() >= observed.spec().size()
        && before
            .migration()
            .map(migration -> migration.lastChecked().plus(CapacityChecks.DEFRAGMENTATION))
            .filter(input.now()::isBefore)
            .isPresent();
  }

  /**
   * More room is no advice for a namespace that is being removed. The consent to its removal ends
   * with the next edit of the spec, so the user may have to give it again.
   */
  private Optional<Advice> ofRemovedNamespace(Problem problem) {
    if (!problem.lacksRoom()) {
      return Optional.empty();
    }
    return RemovedNamespace.all(input.inEffect()).stream()
        .filter(removed -> removed.name().equals(problem.subject()))
        .findFirst()
        .map(
            removed ->
                removed.isGivenUp()
                    ? PendingCures.ofHalt(input, "").orElse(Advice.AWAIT_CHANGE)
                    : Advice.of(
                            "the spec removes this namespace, and its records do not fit on the pods that still have it; decide whether you still need them, and back them up if you do")
                        .or(
                            DataLossOverride.of(input.observed().resource())
                                .offer(List.of(removed.name()), DataLossOverride.Loss.RECORDS)));
  }

  /** Returns whether the pod starts only after the operator has rewritten a copied ConfigMap. */
  private boolean awaitsConfigMap(Problem problem) {
    return problem.reason() == Reason.POD_PENDING
        && input
            .observed()
            .pod(problem.subject())
            .flatMap(pod -> CopiedRack.awaitedBy(input.inEffect(), pod))
            .isPresent();
  }

  /** Puts the rejected field and its fix first, unless the user has already corrected the spec. */
  private Problem explained(Problem problem) {
    return rejection(problem)
        .filter(_ -> pendingEditOfPod(problem).isEmpty())
        .map(failure -> problem.withMessage(failure.message()))
        .orElse(problem);
  }

  private Optional<Failure> rejection(Problem problem) {
    if (!problem.is(Category.POD) && problem.reason() != Reason.RESTART_FAILED) {
      return Optional.empty();
    }
    ObservedCluster observed = input.observed();
    return problem.subjects().stream()
        .flatMap(name -> observed.pod(name).stream())
        .flatMap(pod -> PodFailures.rejection(observed, pod).stream())
        .findFirst()
        .map(failure -> RejectedSpec.explain(observed.resource(), input.warnings(), failure));
  }

  /** Returns the problem of pods that explains this problem completely. */
  private Optional<Problem> cause(Problem problem) {
    if (problem.reason() == Reason.CONTAINER_CRASHED || problem.reason() == Reason.RESTART_FAILED) {
      return ProblemFinder.oversizedStorage(input.inEffect())
          .filter(cause -> !Collections.disjoint(cause.subjects(), problem.subjects()));
    }
    if (problem.is(Category.MEMBER)) {
      // Servers that form no cluster explain a missing member better than the state of its pod.
      return pods.stream()
          .filter(
              cause -> !cause.is(Category.MEMBER) && cause.subjects().contains(problem.subject()))
          .min(Comparator.comparing(cause -> cause.reason() != Reason.CLUSTER_NOT_FORMING));
    }
    return DataProblems.isOutage(problem) && outage.isEmpty()
        ? pods.stream().filter(Problem::needsPerson).findFirst()
        : Optional.empty();
  }

  /** Returns the problem that needs a person, and without whose end this problem cannot end. */
  private Optional<Problem> obstacle(Problem problem) {
    if (problem.reason() == Reason.CLUSTER_INCOMPLETE) {
      return outage.flatMap(
          found -> keepsAway(found.awaited()).filter(one -> !one.is(Category.MEMBER)));
    }
    if (problem.is(Category.MEMBER) || awaitsRejoin(problem)) {
      return outage
          .filter(found -> !found.awaited().contains(problem.subject()))
          .map(IncompleteClusterProblem::problem);
    }
    if (!DataProblems.isOutage(problem) && !WAITS_FOR_PODS.contains(problem.reason())) {
      return Optional.empty();
    }
    return outage
        .map(IncompleteClusterProblem::problem)
        .or(
            () ->
                pods.stream().filter(one -> one.reason() == Reason.CLUSTER_NOT_FORMING).findFirst())
        .or(() -> keepsAway(absentPods()))
        .or(this::failedRestoration);
  }

  /** Returns whether the problem's own advice is to wait until its pod has joined again. */
  private boolean awaitsRejoin(Problem problem) {
    return switch (problem.reason()) {
      case MEMBER_LEFT, NODE_RESTARTED, LIVENESS_PROBE_FAILED -> true;
      // The note about a server that runs again after it was killed.
      case CONTAINER_KILLED -> !problem.needsPerson();
      default -> false;
    };
  }

  /** Returns the most urgent problem because of which one of these pods does not return unaided. */
  private Optional<Problem> keepsAway(Collection<String> names) {
    return pods.stream()
        .filter(one -> one.needsPerson() && !awaitsRejoin(one))
        .filter(one -> !Collections.disjoint(one.subjects(), names))
        .findFirst();
  }

  /** Returns the pods that have left the cluster, or that the operator has stopped. */
  private Set<String> absentPods() {
    PersistedOperatorState state = input.operatorState();
    Set<String> names = new TreeSet<>(state.disruption().lostNodes().keySet());
    state.journal().started().forEach(entry -> names.addAll(entry.pods().keySet()));
    state.hibernation().ifPresent(stopped -> names.addAll(stopped.memberPods().keySet()));
    return names;
  }

  /** Returns the failure because of which a deleted StatefulSet has not been created again. */
  private Optional<Problem> failedRestoration() {
    if (RemovedMembers.of(input.inEffect()).isEmpty()) {
      return Optional.empty();
    }
    return input
        .protectionProblem()
        .or(() -> ChangeProblems.failure(input).filter(_ -> !input.changedObjects()))
        .filter(Problem::needsPerson);
  }

  /**
   * Returns the action of the obstacle, with the problem's own last resorts. Those of the obstacle
   * are not copied, because next to another message they could seem to concern another pod.
   */
  private Advice actionOf(Problem obstacle, Problem problem) {
    return advice(obstacle).withLastResorts(problem.advice().lastResorts());
  }

  private static Problem with(Problem problem, Advice advice) {
    return new Problem(
        problem.reason(), problem.severity(), problem.subject(), problem.message(), advice);
  }
}
