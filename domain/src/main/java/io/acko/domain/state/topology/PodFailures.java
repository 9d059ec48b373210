package io.acko.domain.state.topology;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.observation.ConfigRejections;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Category;
import java.util.Optional;

/**
 * Classifies the failures of database pods.
 *
 * <p>A failure is permanent only if it follows from the spec alone: the server rejects the desired
 * revision at startup, and that revision is not known to have run anywhere.
 */
public final class PodFailures {
  private PodFailures() {}

  /** Returns the failure of a pod whose server rejects the desired revision. */
  public static Optional<Failure> rejection(ObservedCluster observed, ObservedPod pod) {
    return pod.containers()
        .problem()
        .filter(problem -> problem.reason().kind() == FailureKind.PERMANENT && !pod.terminating())
        .filter(_ -> hasRevision(pod, observed.spec(), observed.names()) && !hasRun(observed, pod))
        .filter(
            problem ->
                observed.spec().rack(pod.rack()).stream()
                    .anyMatch(rack -> ConfigRejections.isProven(problem, pod, observed, rack)))
        .map(
            problem ->
                new Failure.StartRejected(pod.name(), "Pod " + pod.name() + ": " + problem.text()));
  }

  /**
   * Returns whether a pod's failure opened the circuit breaker, and a server has since started with
   * that pod's desired revision.
   */
  public static boolean hasRecovered(ObservedCluster observed) {
    return observed
        .status()
        .problem(Category.BREAKER_OPEN)
        .flatMap(problem -> observed.pod(problem.subject()))
        .filter(pod -> hasRevision(pod, observed.spec(), observed.names()) && hasRun(observed, pod))
        .isPresent();
  }

  /**
   * Returns whether the pod has the configuration and pod spec that the spec produces. The pod is
   * not compared with its StatefulSet, because the StatefulSet still has the old template just
   * after the user has corrected the spec.
   */
  public static boolean hasRevision(ObservedPod pod, ClusterSpec spec, ObjectNames names) {
    return spec.rack(pod.rack())
        .filter(rack -> ServerConfig.of(spec, rack).hash(names).equals(pod.revision().configHash()))
        .filter(rack -> PodSpecHash.digest(spec, rack).equals(pod.revision().podSpecHash()))
        .isPresent();
  }

  /**
   * Returns whether a server runs the pod's revision, or the whole cluster ran that revision
   * earlier.
   */
  public static boolean hasRun(ObservedCluster observed, ObservedPod pod) {
    return observed
            .resource()
            .appliedSpec()
            .filter(spec -> hasRevision(pod, spec, observed.names()))
            .isPresent()
        || observed.pods().stream()
            .filter(ObservedPod::isServerReady)
            .map(ObservedPod::revision)
            .anyMatch(
                other ->
                    other.configHash().equals(pod.revision().configHash())
                        && other.podSpecHash().equals(pod.revision().podSpecHash()));
  }
}
