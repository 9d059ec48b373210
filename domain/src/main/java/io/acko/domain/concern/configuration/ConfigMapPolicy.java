package io.acko.domain.concern.configuration;

import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.cluster.Rack;
import io.acko.domain.concern.Concern;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Step;
import io.acko.domain.formation.Formation;
import io.acko.domain.formation.FormerRacks;
import io.acko.domain.manifest.ConfigMapManifest;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.server.ServerConfig;
import io.acko.domain.sleep.Quorum;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps each rack's ConfigMap in sync with the spec. */
public final class ConfigMapPolicy implements Concern {
  @Override
  public Verdict examine(Situation situation) {
    ClusterSpec spec = situation.spec();
    List<String> leaving = leaving(situation);
    int quorum = Quorum.of(situation.observed());
    List<Step> steps = new ArrayList<>();
    List<Rack> racks = new ArrayList<>(spec.racks());
    racks.addAll(FormerRacks.of(situation.observed()));
    for (Rack rack : racks) {
      String conf = ServerConfig.of(spec, rack).render(situation.names(), spec, leaving, quorum);
      Optional<ObservedObject> set = situation.owned(situation.names().statefulSet(rack.id()));
      steps.addAll(situation.apply(ConfigMapManifest.of(situation.resource(), rack, conf, set)));
    }
    return Verdict.of(steps);
  }

  /**
   * Pods that are to go and are there. A new server that knows only those that stay would find
   * nobody while they are down, and take writes in a cluster of its own.
   */
  private static List<String> leaving(Situation situation) {
    return Formation.of(situation.observed()).sets().stream()
        .flatMap(set -> set.heldPods().stream().skip(set.target()))
        .toList();
  }
}
