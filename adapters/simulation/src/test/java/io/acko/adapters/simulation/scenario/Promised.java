package io.acko.adapters.simulation.scenario;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.ChangeEffect;
import io.acko.adapters.crd.schema.SchemaFieldList;
import io.acko.adapters.simulation.scenario.driver.SpecLeafField;
import java.util.EnumSet;
import java.util.Set;

/** The effects that the documentation allows for a change of each field. */
final class Promised {
  private static final SchemaFieldList OF_CLUSTERS =
      SchemaFieldList.of(CustomResourceDefinitions.CLUSTERS);

  private Promised() {}

  static Set<Seen> ofLeaf(SpecLeafField leaf) {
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

  private static Set<Seen> ofEffect(ChangeEffect effect) {
    return switch (effect) {
      case LIVE -> EnumSet.of(Seen.LIVE, Seen.OBJECTS, Seen.LATER, Seen.STATUS);
      case RESTART, TEMPLATE -> EnumSet.of(Seen.ROLL);
      case SIZE, HIBERNATION -> EnumSet.of(Seen.SCALE);
      case RACKS -> EnumSet.of(Seen.RACKS);
      case PARAMETER -> EnumSet.of(Seen.LIVE, Seen.ROLL);
      case NEXT_POD -> EnumSet.of(Seen.NEXT_POD);
      case NEW_PVC -> EnumSet.of(Seen.LATER);
      // The cascade-delete annotation of the PVCs is updated immediately.
      case DATA_DELETION -> EnumSet.of(Seen.LATER, Seen.OBJECTS);
      case IMMUTABLE -> EnumSet.of(Seen.REFUSED);
      case ADMISSION, NO_EFFECT -> EnumSet.of(Seen.NOTHING);
      case STATUS -> EnumSet.of(Seen.STATUS);
    };
  }
}
