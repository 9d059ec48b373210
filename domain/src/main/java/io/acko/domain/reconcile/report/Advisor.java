package io.acko.domain.reconcile.report;

import io.acko.domain.failure.Advice;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.state.topology.PodFailures;
import io.acko.domain.status.Category;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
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
 *       It gets the advice of its cause, so that the user does not see conflicting actions.
 *   <li>More room would end the problem. All such problems get one edit: see {@link RoomAdvice}.
 *   <li>Otherwise the problem keeps its own advice.
 * </ol>
 */
final class Advisor {
  private final StatusInput input;
  private final ClusterHealth health;
  private final List<Problem> pods;

  /**
   * @param pods the problems of pods and members, most urgent first
   */
  Advisor(StatusInput input, ClusterHealth health, List<Problem> pods) {
    this.input = input;
    this.health = health;
    this.pods = pods;
  }

  /** Returns the problems with their advice, without regard to a change of the running servers. */
  List<Problem> advise(List<Problem> problems) {
    return problems.stream().map(problem -> with(problem, advice(problem))).toList();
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
        .or(() -> rejectedSetting(problem))
        .or(() -> cause(problem).map(this::advice))
        .or(() -> health.service().room(problem))
        .orElse(problem.advice());
  }

  private Optional<Advice> pendingEditOfPod(Problem problem) {
    return problem.is(Category.POD)
        ? PendingCures.ofPod(
            problem.reason(), problem.subjects(), input.inEffect(), input.observed().spec())
        : Optional.empty();
  }

  private Optional<Advice> rejectedSetting(Problem problem) {
    if (!problem.is(Category.POD) && problem.reason() != Reason.RESTART_FAILED) {
      return Optional.empty();
    }
    ObservedCluster observed = input.observed();
    return problem.subjects().stream()
        .flatMap(name -> observed.pod(name).stream())
        .flatMap(pod -> PodFailures.rejection(observed, pod).stream())
        .findFirst()
        .map(
            failure ->
                RejectedSpec.explain(observed.resource(), input.warnings(), failure).advice());
  }

  private Optional<Problem> cause(Problem problem) {
    if (problem.is(Category.MEMBER)) {
      // Servers that form no cluster explain a missing member better than the state of its pod.
      return pods.stream()
          .filter(
              cause -> !cause.is(Category.MEMBER) && cause.subjects().contains(problem.subject()))
          .min(Comparator.comparing(cause -> cause.reason() != Reason.CLUSTER_NOT_FORMING));
    }
    return DataProblems.isOutage(problem)
        ? pods.stream().filter(Problem::needsPerson).findFirst()
        : Optional.empty();
  }

  private static Problem with(Problem problem, Advice advice) {
    return new Problem(
        problem.reason(), problem.severity(), problem.subject(), problem.message(), advice);
  }
}
