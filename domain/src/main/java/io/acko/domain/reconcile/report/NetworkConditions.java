package io.acko.domain.reconcile.report;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.state.topology.AccessAddressResolver;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The state of the {@code NetworkPolicyApplied} or {@code AddressesResolved} condition. */
record NetworkConditions(Status status, String reason, String message) {

  static SortedMap<ConditionType, NetworkConditions> of(ObservedCluster observed) {
    TreeMap<ConditionType, NetworkConditions> all = new TreeMap<>();
    observed
        .resource()
        .spec()
        .networking()
        .policyKind()
        .ifPresent(
            kind -> all.put(ConditionType.NETWORK_POLICY_APPLIED, networkPolicy(observed, kind)));
    List<ObservedPod> advertising =
        observed.pods().stream().filter(pod -> pod.network().needsAdvertisedAddresses()).toList();
    if (!advertising.isEmpty()) {
      all.put(
          ConditionType.ADDRESSES_RESOLVED,
          addresses(new AccessAddressResolver(observed), advertising));
    }
    return all;
  }

  private static NetworkConditions networkPolicy(ObservedCluster observed, ObjectKind kind) {
    ObjectRef ref = observed.resource().names().networkPolicy(kind);
    if (observed.kubernetes().unserved().contains(kind)) {
      return new NetworkConditions(
          Status.FALSE,
          "CRDNotInstalled",
          "The CRD for "
              + kind.kind()
              + " is not installed, or the operator may not list it. Install the CRD, or set "
              + "spec.networkPolicyConfig.type to kubernetes.");
    }
    boolean exists =
        observed.object(ref).filter(object -> observed.resource().manages(object)).isPresent();
    return exists
        ? new NetworkConditions(Status.TRUE, "Applied", ref + " exists")
        : new NetworkConditions(Status.FALSE, "Pending", ref + " has not been created yet");
  }

  private static NetworkConditions addresses(
      AccessAddressResolver resolver, List<ObservedPod> pods) {
    List<String> unknown = new ArrayList<>();
    List<String> changed = new ArrayList<>();
    for (ObservedPod pod : pods) {
      String advertising = pod.network().advertisedAddresses().orElse("");
      switch (resolver.of(pod)) {
        case Reading.Unknown<String>(String why) when pod.awaitsAddresses() ->
            unknown.add(pod.name() + " waits to start: " + why);
        case Reading.Known<String>(String now)
            when !advertising.isEmpty() && !pairs(now).equals(pairs(advertising)) ->
            changed.add(
                pod.name()
                    + " advertises "
                    + advertising
                    + " to clients, but its address is now "
                    + now);
        case Reading.Known<String> _, Reading.Unknown<String> _ -> {}
      }
    }
    if (!unknown.isEmpty()) {
      return new NetworkConditions(Status.FALSE, "AddressUnknown", String.join("; ", unknown));
    }
    return changed.isEmpty()
        ? new NetworkConditions(
            Status.TRUE, "Resolved", "The access addresses of all pods are resolved")
        : new NetworkConditions(
            Status.FALSE,
            "AddressChanged",
            String.join("; ", changed) + ". Restart the pod to advertise the new address.");
  }

  private static List<String> pairs(String addresses) {
    return Stream.of(addresses.split(" ", -1)).sorted().toList();
  }
}
