package io.acko.domain.policy.resources;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.manifest.ConfigMapManifest;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Step;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.MinClusterSize;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.RemovedRacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps each rack's ConfigMap in sync with the spec. */
public final class ConfigMapPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult examine(ReconcileContext situation) {
    ClusterSpec spec = situation.spec();
    List<String> leaving = leaving(situation);
    int quorum = MinClusterSize.of(situation.observed());
    List<Step> steps = new ArrayList<>();
    List<Rack> racks = new ArrayList<>(spec.racks());
    racks.addAll(RemovedRacks.of(situation.observed()));
    for (Rack rack : racks) {
      String conf = ServerConfig.of(spec, rack).render(situation.names(), spec, leaving, quorum);
      Optional<ObservedObject> set = situation.owned(situation.names().statefulSet(rack.id()));
      steps.addAll(situation.apply(ConfigMapManifest.of(situation.resource(), rack, conf, set)));
    }
    return PolicyResult.of(steps);
  }

  /**
   * Pods that are to go and are there. A new server that knows only those that stay would find
   * nobody while they are down, and take writes in a cluster of its own.
   */
  private static List<String> leaving(ReconcileContext situation) {
    return RackTopology.of(situation.observed()).sets().stream()
        .flatMap(set -> set.heldPods().stream().skip(set.target()))
        .toList();
  }
}
