package io.acko.domain.concern.workload;

import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.cluster.Rack;
import io.acko.domain.concern.Concern;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Manifest;
import io.acko.domain.decision.Step;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import io.acko.domain.formation.Formation;
import io.acko.domain.formation.FormerRacks;
import io.acko.domain.formation.RackSet;
import io.acko.domain.growth.Growth;
import io.acko.domain.manifest.StatefulSetManifest;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.revision.Adoption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps each rack's StatefulSet. */
public final class WorkloadPolicy implements Concern {

  @Override
  public Verdict examine(Situation situation) {
    List<Step> steps = new ArrayList<>();
    List<Rack> racks = situation.spec().racks();
    // Growing is always safe; shrinking is the scaling concern's to allow.
    List<Integer> replicas = Growth.replicas(situation.observed());
    for (int i = 0; i < racks.size(); i++) {
      steps.addAll(situation.apply(statefulSet(situation, racks.get(i), replicas.get(i))));
    }
    for (Rack former : FormerRacks.of(situation.observed())) {
      steps.addAll(former(situation, former));
    }
    return Verdict.of(steps);
  }

  /**
   * What a rack that is no longer listed makes pods of follows the spec until the last has left.
   * Claims cannot be changed, so a set is left as it is where nobody knows its claims any more.
   */
  private static List<Step> former(Situation situation, Rack rack) {
    ObjectRef ref = situation.names().statefulSet(rack.id());
    Optional<RackSet> set = Formation.of(situation.observed()).set(rack.id());
    ListValue claims =
        StatefulSetManifest.claimTemplates(situation.resource(), rack, set.map(RackSet::object));
    MapValue spec = MapValue.build().putUnlessEmpty("volumeClaimTemplates", claims).build();
    Manifest known = new Manifest(ref, MapValue.of("spec", spec));
    return set.filter(one -> known.isHeldBy(one.object()))
        .filter(one -> claims(one.object()) == claims.items().size())
        .map(
            one ->
                situation.apply(
                    statefulSet(situation, rack, Growth.replicas(situation.observed(), one))))
        .orElse(List.of());
  }

  private static int claims(ObservedObject set) {
    return set.body().map("spec").list("volumeClaimTemplates").items().size();
  }

  private static Manifest statefulSet(Situation situation, Rack rack, int size) {
    return StatefulSetManifest.of(
        situation.resource(),
        rack,
        size,
        annotations(situation, rack, size),
        situation.owned(situation.names().statefulSet(rack.id())));
  }

  /** How many pods it gets back is taken off in the very write that brings them back. */
  private static MapValue annotations(Situation situation, Rack rack, int size) {
    Optional<RackSet> set = Formation.of(situation.observed()).set(rack.id());
    MapValue adopted = Adoption.annotations(situation.resource(), rack, set.map(RackSet::object));
    return set.filter(one -> size == 0 && one.asleep() > 0)
        .map(one -> adopted.with(ObjectNames.ASLEEP, Value.of(String.valueOf(one.asleep()))))
        .orElse(adopted);
  }
}
