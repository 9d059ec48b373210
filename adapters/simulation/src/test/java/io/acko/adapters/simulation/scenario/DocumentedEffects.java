package io.acko.adapters.simulation.scenario;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.ChangeEffect;
import io.acko.adapters.crd.schema.SchemaFieldList;
import io.acko.adapters.simulation.scenario.driver.SpecLeafField;
import java.util.EnumSet;
import java.util.Set;

/** The effects that the documentation allows for a change of each field. */
final class DocumentedEffects {
  private static final SchemaFieldList OF_CLUSTERS =
      SchemaFieldList.of(CustomResourceDefinitions.CLUSTERS);

  private DocumentedEffects() {}

  static Set<ObservedEffect> ofLeaf(SpecLeafField leaf) {
    return ofEffect(effect(leaf));
  }

  /** After a resync, a template field has the effect of the same field in the overrides. */
  static ChangeEffect effect(SpecLeafField leaf) {
    ChangeEffect own = leaf.field().effect();
    return leaf.kind() == CustomResourceDefinitions.TEMPLATES && own == ChangeEffect.TEMPLATE
        ? OF_CLUSTERS
            .find(leaf.path().replaceFirst("spec", "spec.overrides"))
            .orElseThrow()
            .effect()
        : own;
  }

  private static Set<ObservedEffect> ofEffect(ChangeEffect effect) {
    return switch (effect) {
      case FIXED, NEXT_JOB -> throw new AssertionError(effect + " is only for backup resources");
      case LIVE ->
          EnumSet.of(
              ObservedEffect.DYNAMIC_CONFIG,
              ObservedEffect.OBJECTS,
              ObservedEffect.LATER,
              ObservedEffect.STATUS);
      case RESTART, TEMPLATE -> EnumSet.of(ObservedEffect.ROLL);
      case RESIZE -> EnumSet.of(ObservedEffect.OBJECTS, ObservedEffect.ROLL);
      case SIZE, HIBERNATION -> EnumSet.of(ObservedEffect.SCALE);
      case RACKS -> EnumSet.of(ObservedEffect.RACKS);
      case PARAMETER -> EnumSet.of(ObservedEffect.DYNAMIC_CONFIG, ObservedEffect.ROLL);
      case NEXT_POD -> EnumSet.of(ObservedEffect.NEXT_POD);
      case NEW_PVC -> EnumSet.of(ObservedEffect.LATER);
      // The cascade-delete annotation of the PVCs is updated immediately.
      case DATA_DELETION -> EnumSet.of(ObservedEffect.LATER, ObservedEffect.OBJECTS);
      // An annotation of the ConfigMaps records that the cluster is not new.
      case NEW_CLUSTER -> EnumSet.of(ObservedEffect.OBJECTS);
      case IMMUTABLE -> EnumSet.of(ObservedEffect.REJECTED);
      case ADMISSION, NO_EFFECT -> EnumSet.of(ObservedEffect.NOTHING);
      case STATUS -> EnumSet.of(ObservedEffect.STATUS);
    };
  }
}
