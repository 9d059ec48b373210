package io.acko.domain.admission.rules;

import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.topology.PodSeparation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks how the pods and the replicas of each record are spread. The user may expect more
 * protection from the racks and scheduling settings than they really give.
 */
final class PlacementRules {
  private static final String RACKS = "spec.rackConfig.racks";
  private static final String POD = "spec.podSpec";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.warning(
              "racks-share-replicas",
              RACKS,
              "some records will have all replicas in {}, so its failure stops the service or loses these records",
              "use more replicas than there are pods in one zone: raise replication-factor, or spread the pods over more zones",
              PlacementRules::sharedReplicas),
          ValidationRule.warning(
              "pod-defaults-missing",
              POD,
              "this cluster is older than the defaults that protect pods from a lost or busy machine",
              "set {}",
              PlacementRules::missingDefaults),
          ValidationRule.warning(
              "racks-need-machines",
              "spec.rackConfig",
              "with one pod per Kubernetes node, this change needs {} nodes while it runs, because the new pods start before the old ones are removed",
              "provide {} schedulable Kubernetes nodes until the change has finished",
              UpdateRules.of(PlacementRules::machinesDuringChange)));

  private PlacementRules() {}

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
    return places.stream()
        .filter(place -> Collections.frequency(places, place) >= replicas)
        .limit(1)
        .map(place -> RuleMatch.missing(RACKS, place));
  }

  private static String place(Rack rack) {
    return Optional.ofNullable(rack.placement().get(Rack.ZONE_LABEL))
        .map("zone "::concat)
        .orElse("rack " + rack.id());
  }

  /**
   * Reports a change that moves pods between racks, if it needs more Kubernetes nodes than the
   * cluster has pods before or after it.
   */
  private static Stream<RuleMatch> machinesDuringChange(
      ValidationInput before, ValidationInput after) {
    ClusterSpec old = before.cluster();
    ClusterSpec spec = after.cluster();
    int added =
        spec.racks().stream()
            .mapToInt(rack -> Math.max(0, spec.sizeOf(rack.id()) - old.sizeOf(rack.id())))
            .sum();
    int peak = Math.min(ClusterSpec.MAX_SIZE, old.size() + added);
    PodSeparation separation = new PodSeparation(after.names(), spec);
    return peak > Math.max(old.size(), spec.size())
            && spec.racks().stream().anyMatch(separation::isGuaranteed)
        ? Stream.of(RuleMatch.missing("spec.rackConfig", peak, peak))
        : Stream.empty();
  }

  /**
   * A new cluster gets defaults for anti-affinity, resource requests and host network addresses.
   * For an older cluster that lacks some of them, this method reports the settings to add.
   */
  private static Stream<RuleMatch> missingDefaults(ValidationInput input) {
    ClusterSpec spec = input.cluster();
    ClusterDefaults defaults = input.names().defaults();
    List<String> settings = new ArrayList<>();
    if (!defaults.separatesPods() && spec.size() > 1 && sharesMachinesByDefault(input)) {
      settings.add("podSpec.multiPodPerHost: false once each pod has a Kubernetes node");
    }
    if (!defaults.protectsPods()) {
      if (!spec.pod().requests("cpu") || !spec.pod().requests("memory")) {
        settings.add("cpu and memory in podSpec.aerospikeContainer.resources.requests");
      }
      if (spec.pod().hostNetwork()
          && !input.spec().at("aerospikeConfig", "network", "fabric", "address").isPresent()) {
        settings.add(
            "service.access-address, heartbeat.address and fabric.address in aerospikeConfig.network to MY_POD_IP");
      }
    }
    return settings.isEmpty()
        ? Stream.empty()
        : Stream.of(RuleMatch.missing(POD, String.join(", and ", settings)));
  }

  /**
   * Returns whether pods can share a Kubernetes node although the user has not chosen that. A
   * preference from a template is no such choice, because earlier operators added it by default.
   */
  private static boolean sharesMachinesByDefault(ValidationInput input) {
    ClusterSpec spec = input.cluster();
    PodSeparation effective = new PodSeparation(input.names(), spec);
    PodSeparation written =
        new PodSeparation(input.names(), ClusterSpec.read(input.object().map("spec")));
    return spec.racks().stream()
        .anyMatch(rack -> !effective.isGuaranteed(rack) && !written.allowsSharing(rack));
  }
}
