package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.Effect;
import java.util.EnumSet;
import java.util.Set;

/**
 * Selects the checks that decide when a disruption may start, such as {@code spec.paused},
 * maintenance windows, canary approval and running backups. The checks that protect data are
 * selected by {@link Invariants}.
 */
final class Scheduling {
  private Scheduling() {}

  /** Returns the checks that can delay the effect. */
  static Set<SafetyCheck> requiredFor(Effect effect) {
    Set<SafetyCheck> required = EnumSet.of(SafetyCheck.NOT_PAUSED);
    if (effect.stops() == Effect.Stops.LOST_POD) {
      required.add(SafetyCheck.LOST_LONG_ENOUGH);
    }
    if (effect.repairs()) {
      return required;
    }
    if (effect.takesCopyAway()) {
      required.add(SafetyCheck.IN_MAINTENANCE_WINDOW);
    }
    if (effect.returns() == Effect.Returns.AS_SPECIFIED) {
      required.add(SafetyCheck.CANARY_APPROVED);
    }
    if (effect.takesCopyAway() || effect.returns() == Effect.Returns.ON_RESUME) {
      required.add(SafetyCheck.NO_BACKUP_RUNNING);
    }
    return required;
  }
}
