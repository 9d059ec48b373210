package io.acko.adapters.simulation.scenario;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.schema.ChangeEffect;
import io.acko.adapters.crd.schema.SchemaFieldList;
import io.acko.adapters.simulation.scenario.driver.SpecLeafField;
import java.util.EnumSet;
import java.util.Set;

/** What may be seen of a change, by what the pages say that it does. */
final class Promised {
  private static final SchemaFieldList OF_CLUSTERS =
      SchemaFieldList.of(CustomResourceDefinitions.CLUSTERS);

  private Promised() {}

  /** What may be seen of a change of a leaf. */
  static Set<Seen> ofLeaf(SpecLeafField leaf) {
    return ofEffect(effect(leaf));
  }

  /** A template's value acts, once it is copied, as the same value in the overrides. */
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
      // The claims say at once whether they go with their pods.
      case DATA_DELETION -> EnumSet.of(Seen.LATER, Seen.OBJECTS);
      case IMMUTABLE -> EnumSet.of(Seen.REFUSED);
      case ADMISSION, NO_EFFECT -> EnumSet.of(Seen.NOTHING);
      case STATUS -> EnumSet.of(Seen.STATUS);
    };
  }
}
