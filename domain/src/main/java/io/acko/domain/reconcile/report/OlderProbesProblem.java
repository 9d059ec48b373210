package io.acko.domain.reconcile.report;

import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Optional;

/**
 * Warns of pods whose probes would end one of the {@link WaitingServers}. A pod keeps its probes
 * until it is recreated, and an upgrade of the operator restarts no pod.
 */
final class OlderProbesProblem {
  private OlderProbesProblem() {}

  static Optional<Problem> of(StatusInput input) {
    ObservedCluster observed = input.inEffect();
    List<String> pods =
        observed.pods().stream()
            .filter(pod -> !pod.containers().awaitsResponse())
            .filter(pod -> version(observed, pod).filter(WaitingServers::occurIn).isPresent())
            .map(ObservedPod::name)
            .toList();
    // A single server waits for no other one.
    if (pods.isEmpty() || observed.spec().size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        new Problem(
            Reason.PROBES_END_WAITING_SERVER,
            "",
            "Server 8.2 or later is silent while it waits for other servers. The liveness probes of these older pods would then end it every few minutes, and a lower min-cluster-size would reach it only at its next start: "
                + String.join(", ", pods),
            AgentImageProblem.restartForTemplate(
                observed, "restart the pods once, which gives them the present probes")));
  }

  private static Optional<ServerVersion> version(ObservedCluster observed, ObservedPod pod) {
    return observed
        .node(pod.name())
        .flatMap(AerospikeNodeInfo::build)
        .known()
        .flatMap(ServerVersion::parse)
        .or(() -> ServerVersion.inImage(pod.revision().image()));
  }
}
