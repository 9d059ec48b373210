package io.acko.domain.state.topology;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.spec.ClusterSpec;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Classifies the failures of database pods.
 *
 * <p>A failure is permanent only if it follows from the spec alone: the server rejects the desired
 * revision at startup, and that revision is not known to have run anywhere.
 */
public final class PodFailures {
  private PodFailures() {}

  /** Returns one failure per failing pod, the permanent ones first. */
  public static List<Failure> of(ObservedCluster observed, Instant now) {
    PendingPods pending = new PendingPods(observed);
    Stream<Failure> notRunning =
        observed.pods().stream()
            .filter(pod -> !pod.terminating())
            .flatMap(
                pod ->
                    pod
                        .problemAt(now)
                        .filter(PodFailures::isFailure)
                        .map(
                            one ->
                                pending
                                    .kubeletWarning(pod)
                                    .map(text -> new PodProblem(one.reason(), "", text))
                                    .orElse(one))
                        .map(one -> failure(observed, pod, one))
                        .stream());
    Stream<Failure> notCreated =
        pending.rejections().stream()
            .map(
                cause ->
                    new Failure.PodFailed(
                        FailureReason.POD_NOT_CREATED, "Pod " + cause.pod() + ": " + cause.text()));
    return Stream.concat(notRunning, notCreated)
        .sorted(Comparator.comparing(failure -> failure.kind() != FailureKind.PERMANENT))
        .toList();
  }

  /** Returns whether the message reported a pod whose desired revision has since started. */
  public static boolean hasRecovered(ObservedCluster observed, String message) {
    return observed.pods().stream()
        .filter(pod -> message.startsWith(prefix(pod)))
        .anyMatch(pod -> hasRevision(pod, observed.resource().spec()) && hasRun(observed, pod));
  }

  /** A pod is often unschedulable for a moment, and an evicted pod is recreated. */
  private static boolean isFailure(PodProblem problem) {
    return !problem.container().isEmpty() || problem.reason() != FailureReason.POD_NOT_STARTED;
  }

  private static Failure failure(ObservedCluster observed, ObservedPod pod, PodProblem problem) {
    boolean hasOtherCause =
        problem.reason().kind() == FailureKind.PERMANENT
            && (!hasRevision(pod, observed.resource().spec()) || hasRun(observed, pod));
    return new Failure.PodFailed(
        hasOtherCause ? FailureReason.CONTAINER_CRASHED : problem.reason(),
        prefix(pod) + problem.text());
  }

  private static String prefix(ObservedPod pod) {
    return "Pod " + pod.name() + ": ";
  }

  /** Compares with the spec, because the StatefulSet gets a correction only later. */
  private static boolean hasRevision(ObservedPod pod, ClusterSpec spec) {
    return spec.rack(pod.rack())
        .filter(rack -> ServerConfig.of(spec, rack).hash().equals(pod.revision().configHash()))
        .filter(rack -> PodSpecHash.digest(spec, rack).equals(pod.revision().podSpecHash()))
        .isPresent();
  }

  /** Returns whether a server runs the pod's revision, or the whole cluster once did. */
  private static boolean hasRun(ObservedCluster observed, ObservedPod pod) {
    return observed.resource().appliedSpec().filter(spec -> hasRevision(pod, spec)).isPresent()
        || observed.pods().stream()
            .filter(ObservedPod::isServerReady)
            .map(ObservedPod::revision)
            .anyMatch(
                other ->
                    other.configHash().equals(pod.revision().configHash())
                        && other.podSpecHash().equals(pod.revision().podSpecHash()));
  }
}
