package io.acko.domain.reconcile.report;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.Advice;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.OperatorLocation;
import io.acko.domain.spec.ObjectKind;
import java.util.Optional;
import java.util.stream.Stream;

/** Reports whom the network policy of a cluster admits, and whether it may exclude the operator. */
final class NetworkAccessReport {
  private NetworkAccessReport() {}

  /**
   * Returns who may connect, as the existing policy records it. The result is empty while a desired
   * policy does not exist yet, and for a cluster that has no policy by default.
   */
  static Optional<String> admittedClients(ObservedCluster observed) {
    if (!observed.resource().defaults().hasNetworkPolicy()) {
      return Optional.empty();
    }
    Optional<ObservedObject> policy = policy(observed);
    if (policy.isPresent() || observed.networkPolicyKind().isPresent()) {
      return policy.flatMap(one -> one.annotation(PersistedKey.ADMITTED_CLIENTS.key()));
    }
    return Optional.of(
        observed.spec().networking().policyEnabled().isEmpty()
            ? "everyone who reaches the Kubernetes nodes, because no network policy applies to pods with hostNetwork"
            : "not restricted by the operator, because spec.networkPolicyConfig.enabled is false");
  }

  /**
   * Returns how to admit an operator that gets no answer from any server, although the kubelet
   * does. Off the pod network, a gateway may replace the operator's address, and Cilium matches no
   * Kubernetes node with an ipBlock.
   */
  static Optional<Advice> ofLockedOutOperator(ObservedCluster observed) {
    if (policy(observed).isEmpty()
        || observed.pods().stream().noneMatch(ObservedPod::isServerReady)
        || observed.aerospike().nodes().values().stream().anyMatch(n -> n.known().isPresent())) {
      return Optional.empty();
    }
    return observed
        .kubernetes()
        .operator()
        .map(OperatorLocation::network)
        .filter(network -> network != OperatorLocation.Network.POD)
        .map(network -> Advice.of(howToAdmit(network == OperatorLocation.Network.HOST)));
  }

  private static String howToAdmit(boolean isOnHost) {
    return "the operator runs "
        + (isOnHost ? "on the host network" : "outside Kubernetes")
        + " and reaches no server, so the network policy may not admit it. If this lasts, add the"
        + " address from which the pods see the operator as an ipBlock to"
        + " spec.networkPolicyConfig.allowedClients, beside your clients, such as {podSelector: {}}"
        + (isOnHost ? "; with Cilium, set spec.networkPolicyConfig.type to cilium instead" : "");
  }

  private static Optional<ObservedObject> policy(ObservedCluster observed) {
    return Stream.of(ObjectKind.NETWORK_POLICY, ObjectKind.CILIUM_NETWORK_POLICY)
        .flatMap(kind -> observed.object(observed.names().networkPolicy(kind)).stream())
        .findFirst();
  }
}
