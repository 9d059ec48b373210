package io.acko.domain.admission.rules;

import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks how the pods and the replicas of each record are spread. The user may expect more
 * protection from the racks and scheduling settings than they really give.
 */
final class PlacementRules {
  private static final String PLACEMENT = "spec.rackConfig.replicaPlacement";
  private static final String RACKS = "spec.rackConfig.racks";
  private static final String POD = "spec.podSpec";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "replica-placement-impossible",
              PLACEMENT,
              "{} pairs the pods, so it needs {}",
              "change that, or give up the protection of the racks with Any",
              PlacementRules::impossible),
          ValidationRule.warning(
              "racks-share-replicas",
              RACKS,
              "some records will have all replicas in {}, so its loss loses them",
              "give each rack its own zone and set spec.rackConfig.replicaPlacement: AcrossRacks, or use fewer pods per zone than replicas",
              PlacementRules::sharedReplicas),
          ValidationRule.warning(
              "pod-defaults-missing",
              POD,
              "this cluster is older than the defaults that protect pods from a lost or busy machine",
              "set {}",
              PlacementRules::missingDefaults));

  private PlacementRules() {}

  /**
   * Reports each requirement of {@code replicaPlacement: AcrossRacks} that the spec does not meet.
   * That setting groups the pods into pairs from different racks, and keeps the two replicas of a
   * record on one pair.
   */
  private static Stream<RuleMatch> impossible(ValidationInput input) {
    ClusterSpec spec = input.cluster();
    if (!spec.rackConfig().acrossRacks()) {
      return Stream.empty();
    }
    List<String> needs = new ArrayList<>();
    if (spec.racks().size() < 2) {
      needs.add("at least two racks");
    }
    if (spec.size() % 2 != 0) {
      needs.add("an even spec.size, not " + spec.size());
    }
    ReplicationFactors.of(spec).byNamespace().entrySet().stream()
        .filter(factor -> factor.getValue() != 2)
        .forEach(
            factor ->
                needs.add(
                    "replication-factor 2 in namespace "
                        + factor.getKey()
                        + ", not "
                        + factor.getValue()));
    if (RackStorageLayout.of(input)
        .anyMatch(rack -> rack.entry(List.of("service"), "node-id-interface").isPresent())) {
      needs.add("a configuration without node-id-interface");
    }
    return needs.stream().map(need -> RuleMatch.of(PLACEMENT, JsonValue.of("AcrossRacks"), need));
  }

  /**
   * In a cluster with several racks, reports the first place that could hold all replicas of a
   * record. The place of a pod is its zone, or its rack if the rack has no zone.
   */
  private static Stream<RuleMatch> sharedReplicas(ValidationInput input) {
    ClusterSpec spec = input.cluster();
    List<Rack> racks = spec.racks();
    if (racks.size() < 2) {
      return Stream.empty();
    }
    List<String> places =
        IntStream.range(0, Math.min(spec.size(), ClusterSpec.MAX_SIZE))
            .mapToObj(pod -> place(racks.get(pod % racks.size())))
            .toList();
    int replicas =
        ReplicationFactors.of(spec).byNamespace().values().stream().min(Integer::compare).orElse(2);
    // Group the pods that can hold replicas of the same record. With AcrossRacks, each pair of pods
    // is a group. Otherwise all pods form one group.
    return places.stream()
        .gather(Gatherers.windowFixed(spec.rackConfig().acrossRacks() ? 2 : ClusterSpec.MAX_SIZE))
        .flatMap(
            group ->
                group.stream().filter(place -> Collections.frequency(group, place) >= replicas))
        .limit(1)
        .map(place -> RuleMatch.missing(RACKS, place));
  }

  private static String place(Rack rack) {
    return Optional.ofNullable(rack.placement().get(Rack.ZONE_LABEL))
        .map("zone "::concat)
        .orElse("rack " + rack.id());
  }

  /**
   * A new cluster gets defaults for anti-affinity, resource requests and host network addresses. A
   * cluster that the Go operator created does not get them. For such a cluster, this method reports
   * the settings that the user should add.
   */
  private static Stream<RuleMatch> missingDefaults(ValidationInput input) {
    ClusterSpec spec = input.cluster();
    List<String> settings = new ArrayList<>();
    if (spec.size() > 1
        && spec.pod().multiPodPerHost()
        && !spec.racks().stream().allMatch(spec::spreadsPods)) {
      settings.add("podSpec.multiPodPerHost: false");
    }
    if (!spec.pod().requests("cpu") || !spec.pod().requests("memory")) {
      settings.add("cpu and memory in podSpec.aerospikeContainer.resources.requests");
    }
    if (spec.pod().hostNetwork()
        && !input.spec().at("aerospikeConfig", "network", "fabric", "address").isPresent()) {
      settings.add(
          "service.access-address, heartbeat.address and fabric.address in aerospikeConfig.network to MY_POD_IP");
    }
    return settings.isEmpty() || input.names().defaults().protectsPods()
        ? Stream.empty()
        : Stream.of(RuleMatch.missing(POD, String.join(", and ", settings)));
  }
}
