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
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** What is told of the network policy that is wanted, and of addresses that pods are told. */
record NetworkConditions(Status truth, String reason, String message) {

  static SortedMap<ConditionType, NetworkConditions> of(ObservedCluster observed) {
    TreeMap<ConditionType, NetworkConditions> all = new TreeMap<>();
    observed
        .resource()
        .spec()
        .networking()
        .policyKind()
        .ifPresent(
            kind -> all.put(ConditionType.NETWORK_POLICY_APPLIED, isolation(observed, kind)));
    List<ObservedPod> told =
        observed.pods().stream().filter(pod -> pod.network().needsAdvertisedAddresses()).toList();
    if (!told.isEmpty()) {
      all.put(ConditionType.ADDRESSES_KNOWN, addresses(new AccessAddressResolver(observed), told));
    }
    return all;
  }

  private static NetworkConditions isolation(ObservedCluster observed, ObjectKind kind) {
    ObjectRef ref = observed.resource().names().networkPolicy(kind);
    if (observed.kubernetes().unserved().contains(kind)) {
      return new NetworkConditions(
          Status.FALSE,
          "CRDNotInstalled",
          "the API server serves no "
              + kind.kind()
              + " that this operator may list: install its definition, or set"
              + " networkPolicyConfig.type to kubernetes; it goes on by itself once it is there");
    }
    boolean there =
        observed
            .object(ref)
            .filter(object -> object.owner().equals(Optional.of(observed.resource().uid())))
            .isPresent();
    return there
        ? new NetworkConditions(Status.TRUE, "Applied", ref + " is there")
        : new NetworkConditions(Status.FALSE, "Pending", ref + " is not there yet");
  }

  private static NetworkConditions addresses(
      AccessAddressResolver advertising, List<ObservedPod> pods) {
    List<String> unknown = new ArrayList<>();
    List<String> changed = new ArrayList<>();
    for (ObservedPod pod : pods) {
      String told = pod.network().advertisedAddresses().orElse("");
      switch (advertising.of(pod)) {
        case Reading.Unknown<String>(String why) when pod.awaitsAddresses() ->
            unknown.add(pod.name() + " waits to start: " + why);
        case Reading.Known<String>(String now) when !told.isEmpty() && !now.equals(told) ->
            changed.add(pod.name() + " tells clients " + told + ", and now it is " + now);
        case Reading.Known<String> _, Reading.Unknown<String> _ -> {}
      }
    }
    if (!unknown.isEmpty()) {
      return new NetworkConditions(Status.FALSE, "AddressUnknown", String.join("; ", unknown));
    }
    return changed.isEmpty()
        ? new NetworkConditions(
            Status.TRUE, "Resolved", "every pod was told its addresses or is about to be")
        : new NetworkConditions(
            Status.FALSE,
            "AddressChanged",
            String.join("; ", changed) + "; a restart of the pod takes it up");
  }
}
