package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.state.storage.OversizedStorage;
import java.util.List;

/** Keeps a server running if it could not start again, because of its {@link OversizedStorage}. */
final class DataLimitCheck {
  private DataLimitCheck() {}

  static List<Obstacle> check(SafetyContext context) {
    // An evicted pod starts from the ConfigMap, which may not have the cure in the spec yet.
    OversizedStorage oversized =
        context.effect().returns() == Effect.Returns.WITH_VOLUMES
            ? OversizedStorage.now(context.observed())
            : OversizedStorage.withSpec(context.observed());
    List<String> stopped =
        context.effect().returns() == Effect.Returns.ON_RESUME
            ? context.members()
            : context.targets();
    return oversized.among(stopped).obstacle(context.spec().size()).stream().toList();
  }
}
