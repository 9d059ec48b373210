package io.acko.domain.policy.resources;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.manifest.StatefulSetManifest;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.Step;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.topology.LegacyHashAlias;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.state.topology.RemovedRacks;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps each rack's StatefulSet. */
public final class StatefulSetPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    List<Step> steps = new ArrayList<>();
    List<Rack> racks = situation.spec().racks();
    // Growing is always safe; shrinking is the scaling concern's to allow.
    List<Integer> replicas = ScaleUpCalculator.replicas(situation.observed());
    for (int i = 0; i < racks.size(); i++) {
      steps.addAll(situation.apply(statefulSet(situation, racks.get(i), replicas.get(i))));
    }
    for (Rack former : RemovedRacks.of(situation.observed())) {
      steps.addAll(former(situation, former));
    }
    return PolicyResult.of(steps);
  }

  /**
   * What a rack that is no longer listed makes pods of follows the spec until the last has left.
   * Claims cannot be changed, so a set is left as it is where nobody knows its claims any more.
   */
  private static List<Step> former(ReconcileContext situation, Rack rack) {
    ObjectRef ref = situation.names().statefulSet(rack.id());
    Optional<RackStatefulSet> set = RackTopology.of(situation.observed()).set(rack.id());
    JsonArray claims =
        StatefulSetManifest.claimTemplates(
            situation.resource(), rack, set.map(RackStatefulSet::object));
    JsonObject spec = JsonObject.build().putUnlessEmpty("volumeClaimTemplates", claims).build();
    Manifest known = new Manifest(ref, JsonObject.of("spec", spec));
    return set.filter(one -> known.isHeldBy(one.object()))
        .filter(one -> claims(one.object()) == claims.items().size())
        .map(
            one ->
                situation.apply(
                    statefulSet(
                        situation, rack, ScaleUpCalculator.replicas(situation.observed(), one))))
        .orElse(List.of());
  }

  private static int claims(ObservedObject set) {
    return set.body().map("spec").list("volumeClaimTemplates").items().size();
  }

  private static Manifest statefulSet(ReconcileContext situation, Rack rack, int size) {
    return StatefulSetManifest.of(
        situation.resource(),
        rack,
        size,
        annotations(situation, rack, size),
        situation.owned(situation.names().statefulSet(rack.id())));
  }

  /** How many pods it gets back is taken off in the very write that brings them back. */
  private static JsonObject annotations(ReconcileContext situation, Rack rack, int size) {
    Optional<RackStatefulSet> set = RackTopology.of(situation.observed()).set(rack.id());
    JsonObject adopted =
        LegacyHashAlias.annotations(situation.resource(), rack, set.map(RackStatefulSet::object));
    return set.filter(one -> size == 0 && one.asleep() > 0)
        .map(one -> adopted.with(ObjectNames.ASLEEP, JsonValue.of(String.valueOf(one.asleep()))))
        .orElse(adopted);
  }
}
