package io.acko.domain.policy.preflight;

import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.manifest.SuccessorPod;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.PodRevisionComparison;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Runs a {@link Preflight} before a pod is restarted, if the pod needs a Secret or a ConfigMap of
 * the user.
 *
 * <p>A pod keeps running after such an object, or one of its keys, has been deleted. Its successor
 * would not start. The operator has no permission to read Secrets, so only the kubelet can find
 * that out. The preflight of a change is not enough: a revert has none, and a pod may wait for days
 * for its maintenance window.
 *
 * <p>The pod's spec has run before or had its own preflight, so the restart waits only for these
 * objects. If the preflight pod has no room, or fails for another cause, the restart goes ahead.
 */
public final class RestartPreflight {
  /** An older pod is replaced, before the kubelet ends it at its deadline of 10 minutes. */
  private static final Duration MAX_AGE = Duration.ofMinutes(9);

  /**
   * A missing object shows within this time. A pod that is neither ready nor has a problem by then
   * hangs for another cause, such as an init container that needs the real cluster.
   */
  private static final Duration MAX_WAIT = Duration.ofMinutes(5);

  private RestartPreflight() {}

  /**
   * Returns the creation of the preflight pod, or the wait for its result. The result is empty once
   * the restart may go ahead.
   */
  public static Optional<PolicyResult> untilPassed(
      ReconcileContext context, DisruptionRequest request, String description) {
    // Only a restart that ends stalled migrations passes the safety checks while another pod is
    // being replaced. Like any repair, it does not wait for a preflight.
    if (!SuccessorCheck.checksRestart(context.observed(), request.type())
        || isSuccessorPending(context)) {
      return Optional.empty();
    }
    return request.pods().stream()
        .flatMap(name -> context.observed().pod(name).stream())
        .flatMap(
            pod ->
                preflight(context, pod)
                    .flatMap(test -> untilPassed(test, pod.name(), description, context.now()))
                    .stream())
        .findFirst();
  }

  private static Optional<PolicyResult> untilPassed(
      Preflight preflight, String pod, String description, Instant now) {
    Optional<Manifest> next = preflight.nextPod().filter(one -> preflight.rejection(one).isEmpty());
    if (next.isPresent()) {
      WriteStep creation = new WriteStep.Apply(next.get(), Optional.empty());
      return Optional.of(PolicyResult.of(List.of(creation)));
    }
    if (preflight.created().isEmpty()) {
      return Optional.empty(); // The API server refuses the preflight pod.
    }
    return obstacle(preflight, pod, now)
        .map(problem -> new PolicyResult.Wait(SuccessorCheck.waitFor(problem, description)));
  }

  private static Optional<Problem> obstacle(Preflight preflight, String pod, Instant now) {
    Problem running =
        new Problem(
            Reason.PREFLIGHT_RUNNING,
            pod,
            "preflight pod %s is testing the Secrets and ConfigMaps that %s needs"
                .formatted(preflight.name(), pod));
    Optional<ObservedPod> test = preflight.pod().filter(one -> isYounger(one, MAX_AGE, now));
    if (test.isEmpty()) {
      return Optional.of(running);
    }

    Optional<PodProblem> problem = test.get().problemAt(now);
    if (problem.isEmpty()) {
      boolean isStarting = !test.get().isServerReady() && isYounger(test.get(), MAX_WAIT, now);
      return isStarting ? Optional.of(running) : Optional.empty();
    }
    return problem
        .filter(RestartPreflight::showsMissingObject)
        .map(
            missing ->
                SuccessorCheck.cannotStart(
                    pod,
                    "%s would not start again, as preflight pod %s shows: %s"
                        .formatted(pod, preflight.name(), missing.text()),
                    missing.namesMissingObject()
                        ? "restore the Secret or ConfigMap that the message names"
                        : "restore the Secret or ConfigMap that the events of the preflight pod name"));
  }

  /**
   * Without the object of a volume, the kubelet creates no container. Without the object of an
   * environment variable, it cannot create the container that has the variable.
   */
  private static boolean showsMissingObject(PodProblem problem) {
    return (problem.reason() == FailureReason.MOUNT_FAILED && problem.container().isEmpty())
        || problem.lacksContainerConfig();
  }

  /** Returns whether a pod waits for a restart that needs this test. */
  static boolean isDue(ObservedCluster observed) {
    return observed.pods().stream()
        .anyMatch(pod -> rackToTest(observed, observed.storedState(), pod).isPresent());
  }

  /**
   * Returns the names of the preflight pods that are still needed. None is kept while a pod is
   * being replaced, because its successor may need the room. The next restart gets a new test.
   */
  static List<String> podsToKeep(ReconcileContext context) {
    if (isSuccessorPending(context)) {
      return List.of();
    }
    return context.observed().pods().stream()
        .flatMap(pod -> preflight(context, pod).stream())
        .flatMap(preflight -> preflight.created().stream())
        .flatMap(created -> context.observed().preflight().pod(created.ref().name()).stream())
        .filter(pod -> isYounger(pod, MAX_AGE, context.now()))
        .map(ObservedPod::name)
        .toList();
  }

  private static boolean isSuccessorPending(ReconcileContext context) {
    return context.operatorState().journal().started().stream()
        .flatMap(disruption -> disruption.pods().keySet().stream())
        .anyMatch(name -> !context.safety().isServing(name));
  }

  private static Optional<Preflight> preflight(ReconcileContext context, ObservedPod pod) {
    ObservedCluster observed = context.observed();
    return rackToTest(observed, context.operatorState(), pod)
        .map(rack -> Preflight.ofRack(observed, rack, context.cache()))
        .filter(test -> isRequested(observed, context.operatorState(), pod) || startsSmall(test));
  }

  /**
   * While resources or the placement change, a preflight starts with a full-size pod. That pod
   * could take the room or the quota that the successor needs, so such a change is not tested
   * again.
   */
  private static boolean startsSmall(Preflight test) {
    return test.sizes().inOrder().getLast().equals(test.sizes().fullSize());
  }

  /** Returns the pod's rack, if the pod waits for a restart that needs this test. */
  private static Optional<Rack> rackToTest(
      ObservedCluster observed, PersistedOperatorState state, ObservedPod pod) {
    if (!observed.resource().lifecycle().hasPreflight()) {
      return Optional.empty();
    }
    return RackTopology.of(observed)
        .forPod(pod.name())
        .filter(set -> SuccessorPod.readsObjectsOfUser(SuccessorCheck.podSpec(set)))
        .filter(
            _ ->
                isRequested(observed, state, pod)
                    || !PodRevisionComparison.of(observed).isCurrent(pod.name()))
        .flatMap(RackStatefulSet::rack);
  }

  /** Returns whether the user has requested a restart of the pod without changing it. */
  private static boolean isRequested(
      ObservedCluster observed, PersistedOperatorState state, ObservedPod pod) {
    return state.operation().filter(run -> run.isPending(pod.name(), pod.uid())).isPresent()
        || pod.isOnAnyNodeOf(observed.spec().blockedNodes())
        || RackTopology.of(observed)
            .forPod(pod.name())
            .filter(set -> set.isAskedToRestart(pod))
            .isPresent();
  }

  private static boolean isYounger(ObservedPod pod, Duration age, Instant now) {
    return pod.creationTime().filter(created -> now.isBefore(created.plus(age))).isPresent();
  }
}
