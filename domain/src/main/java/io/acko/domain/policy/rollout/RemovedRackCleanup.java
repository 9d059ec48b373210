package io.acko.domain.policy.rollout;

import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What is left of racks that are no longer listed, once they are empty. */
final class RemovedRackCleanup {
  private static final String WHY = "its rack is no longer listed";

  private RemovedRackCleanup() {}

  static List<Step> of(ReconcileContext situation, RackTopology formation) {
    return Stream.concat(
            formation.sets().stream()
                .filter(set -> set.wanted().isEmpty() && isEmpty(situation, set))
                .map(RackStatefulSet::object),
            situation.observed().objects().values().stream()
                .filter(object -> isStray(situation, formation, object)))
        .filter(object -> !object.terminating())
        .map(RemovedRackCleanup::remove)
        .toList();
  }

  /** Told to have no pod, by a controller that knows it, and without one. */
  private static boolean isEmpty(ReconcileContext situation, RackStatefulSet set) {
    return set.held() == 0
        && set.isSettled()
        && situation.observed().pods().stream()
            .noneMatch(pod -> pod.name().startsWith(set.name() + "-"));
  }

  /** A rack's configuration whose StatefulSet has gone. */
  private static boolean isStray(
      ReconcileContext situation, RackTopology formation, ObservedObject object) {
    Optional<Integer> rack =
        object.ref().kind() == ObjectKind.CONFIG_MAP
            ? situation.names().rackOf(object.ref())
            : Optional.empty();
    boolean ours = object.owner().equals(Optional.of(situation.resource().uid()));
    return ours
        && rack.filter(id -> situation.spec().rack(id).isEmpty())
            .filter(id -> formation.set(id).isEmpty())
            .isPresent();
  }

  private static Step remove(ObservedObject object) {
    return new Step.Delete(
        object.ref(), new WritePrecondition(object.uid(), object.version()), WHY);
  }
}
