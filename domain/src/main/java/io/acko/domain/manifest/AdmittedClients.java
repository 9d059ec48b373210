package io.acko.domain.manifest;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodSelector;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.spec.NetworkSettings;
import io.acko.domain.spec.ObjectKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The clients that a cluster's network policy admits, apart from the cluster's own pods, its Jobs
 * and the operator.
 *
 * <p>Unless the spec lists the clients, they are the pods of the cluster's Kubernetes namespace.
 * Network policies add up, however. Where another NetworkPolicy restricts the pods, that default
 * would admit clients that the other policy keeps out, so the other policy alone decides.
 *
 * @param peers NetworkPolicy peers
 * @param ranges further address ranges, for the clients of external Services
 * @param otherPolicy the name of a NetworkPolicy that decides who else is admitted
 * @param description who is admitted and how to admit others, for the status
 */
public record AdmittedClients(
    List<JsonObject> peers, List<String> ranges, Optional<String> otherPolicy, String description) {
  private static final ObjectKind KIND = ObjectKind.NETWORK_POLICY;
  private static final String FIELD = "spec.networkPolicyConfig.allowedClients";

  /** Stands for the name of the other policy if the policies could not be listed. */
  private static final String UNKNOWN = "?";

  public AdmittedClients {
    peers = List.copyOf(peers);
    ranges = List.copyOf(ranges);
  }

  /** Extends a query with the other NetworkPolicies, if the admitted clients depend on them. */
  public static UnwatchedResourceQuery addTo(
      UnwatchedResourceQuery query, ObservedCluster observed) {
    return !observed.resource().deleting()
            && !observed.spec().paused()
            && observed.networkPolicyKind().isPresent()
            && yieldsToOtherPolicies(observed)
        ? query.withSelectorsOf(KIND)
        : query;
  }

  /**
   * Returns the clients to admit.
   *
   * @param existing the cluster's current policy
   */
  static AdmittedClients of(ObservedCluster observed, Optional<ObservedObject> existing) {
    Optional<String> other =
        yieldsToOtherPolicies(observed) ? otherPolicy(observed, existing) : Optional.empty();
    if (other.isPresent()) {
      return new AdmittedClients(List.of(), List.of(), other, describeOther(other.get()));
    }
    NetworkSettings network = observed.spec().networking();
    List<String> ranges = network.externalClients(observed.resource().defaults());
    List<JsonObject> listed =
        network
            .allowedClients()
            .map(JsonArray::maps)
            .orElse(List.of(JsonObject.of("podSelector", JsonObject.EMPTY)));
    return new AdmittedClients(
        listed, ranges, Optional.empty(), describe(observed, !ranges.isEmpty()));
  }

  /** Returns the annotations from which the status and later reconciles read this decision. */
  JsonObject annotations() {
    return JsonObject.build()
        .put(PersistedKey.ADMITTED_CLIENTS.key(), description)
        .putText(PersistedKey.OTHER_NETWORK_POLICY.key(), otherPolicy)
        .build();
  }

  private static boolean yieldsToOtherPolicies(ObservedCluster observed) {
    return observed.resource().defaults().hasNetworkPolicy()
        && observed.spec().networking().allowedClients().isEmpty();
  }

  private static Optional<String> otherPolicy(
      ObservedCluster observed, Optional<ObservedObject> existing) {
    Reading<List<PodSelector>> listed = observed.unwatched().selectors().get(KIND);
    if (listed instanceof Reading.Known<List<PodSelector>>(List<PodSelector> all)) {
      return selectingEveryPod(observed, all);
    }
    // A failed list must neither cut off clients, nor admit clients that may be kept out.
    return existing.isPresent()
        ? existing.get().annotation(PersistedKey.OTHER_NETWORK_POLICY.key())
        : Optional.of(UNKNOWN).filter(_ -> listed != null);
  }

  /**
   * Returns one of the other policies if together they select every pod. A policy for only some
   * pods does not describe the clients, because a client connects to all pods.
   */
  private static Optional<String> selectingEveryPod(
      ObservedCluster observed, List<PodSelector> policies) {
    List<PodSelector> others =
        policies.stream()
            .filter(one -> !observed.names().networkPolicies(KIND).contains(one.ref()))
            .toList();
    if (others.isEmpty()) {
      return Optional.empty();
    }
    List<Map<String, String>> pods = podLabels(observed);
    return others.stream()
        .filter(policy -> pods.stream().anyMatch(policy::selects))
        .map(policy -> policy.ref().name())
        .min(String::compareTo)
        .filter(_ -> pods.stream().allMatch(pod -> others.stream().anyMatch(o -> o.selects(pod))));
  }

  private static List<Map<String, String>> podLabels(ObservedCluster observed) {
    if (!observed.pods().isEmpty()) {
      return observed.pods().stream().map(ObservedPod::labels).toList();
    }
    return observed.spec().racks().stream()
        .<Map<String, String>>map(
            rack ->
                ManifestFragments.labels(
                    observed.spec().pod().metadata().labels(),
                    observed.names().rackLabels(rack.id())))
        .toList();
  }

  private static String describeOther(String policy) {
    return policy.equals(UNKNOWN)
        ? "none yet, because the NetworkPolicies of the Kubernetes namespace could not be listed; to admit clients now, list them in "
            + FIELD
        : "only those that NetworkPolicy %s or another policy admits, also for metrics; to admit others, list them in %s"
            .formatted(policy, FIELD);
  }

  private static String describe(ObservedCluster observed, boolean hasSeedRanges) {
    NetworkSettings network = observed.spec().networking();
    String ranges = hasSeedRanges ? ", and the loadBalancerSourceRanges" : "";
    String admitted =
        network.allowedClients().isPresent()
            ? "those in " + FIELD + ranges + "; add others to allowedClients"
            : "the pods of Kubernetes namespace %s%s; to admit others, list all clients in %s"
                .formatted(observed.resource().key().namespace(), ranges, FIELD);
    return network.isExternal()
        ? admitted
            + ". If a load balancer or a Kubernetes node replaces a client's address, list that address as an ipBlock"
        : admitted;
  }
}
