package io.acko.domain.state.topology;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.util.Optional;

/**
 * Reports the pods that a kubelet refuses to run, for example with {@code SysctlForbidden} or
 * {@code OutOfmemory}.
 *
 * <p>The StatefulSet controller replaces a refused pod at once, and the kubelet may refuse the new
 * pod too. Most observations then find no pod, or one that the kubelet has not seen yet. The
 * problem therefore belongs to the name of the pod. It stays in the status until a kubelet accepts
 * a pod of that name, or another cause keeps that pod from starting.
 *
 * <p>One refusal of a new pod needs no person, because the next pod may run. A second one does.
 */
public final class RefusedPods {
  private RefusedPods() {}

  /** Returns the refusal of the pod with this name, or of its predecessor if that still counts. */
  public static Optional<Problem> problem(ObservedCluster observed, String name, Instant now) {
    Optional<ObservedPod> pod = observed.pod(name);
    Optional<Problem> earlier =
        observed.status().problems().stream()
            .filter(one -> one.reason() == Reason.POD_REFUSED && one.subject().equals(name))
            .findFirst();
    boolean wasWarning = earlier.filter(Problem::needsPerson).isPresent();

    Optional<PodProblem> refusal = pod.flatMap(RefusedPods::refusal);
    if (refusal.isEmpty()) {
      return earlier
          .filter(_ -> pod.stream().allMatch(successor -> awaitsKubelet(successor, now)))
          .map(one -> one.withSeverity(severity(wasWarning)));
    }
    boolean lasts =
        wasWarning
            || (earlier.isPresent() && isNewerThanStatus(pod.get(), observed))
            || PendingPods.severityOfWait(pod.get(), now) == Problem.Severity.WARNING;
    Problem problem = new Problem(Reason.POD_REFUSED, name, name + ": " + refusal.get().text());
    return Optional.of(problem.withSeverity(severity(lasts)));
  }

  /** Returns why the kubelet has refused this pod; empty if it has not. */
  public static Optional<PodProblem> refusal(ObservedPod pod) {
    return pod.containers().problem().filter(problem -> problem.cause() == Reason.POD_REFUSED);
  }

  /**
   * A kubelet that accepts a pod reports the address of its Kubernetes node in the pod's status.
   */
  private static boolean awaitsKubelet(ObservedPod pod, Instant now) {
    return pod.problem().isEmpty()
        && pod.network().hostIp().isEmpty()
        && pod.network().podIp().isEmpty()
        && PendingPods.severityOfWait(pod, now) == Problem.Severity.INFO;
  }

  /** The time in the status is rounded down to seconds. */
  private static boolean isNewerThanStatus(ObservedPod pod, ObservedCluster observed) {
    return observed
        .status()
        .lastReconcileTime()
        .flatMap(
            written ->
                pod.creationTime().filter(created -> !created.isBefore(written.plusSeconds(1))))
        .isPresent();
  }

  private static Problem.Severity severity(boolean needsPerson) {
    return needsPerson ? Problem.Severity.WARNING : Problem.Severity.INFO;
  }
}
