package io.acko.domain.disruption;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.PendingDisruption;
import java.util.List;

/** How far an undertaking has come, read from the world and not from what was meant to be done. */
public final class DisruptionProgress {
  private DisruptionProgress() {}

  /** Whether somebody it takes away is gone or going, by whomever. */
  public static boolean isBegun(PendingDisruption undertaking, ObservedCluster observed) {
    return switch (undertaking.type()) {
      case DisruptionType.ScaleDown(String set, int replicas, var _) ->
          RackTopology.of(observed).named(set).filter(one -> one.held() >= replicas).isEmpty();
      case DisruptionType.Hibernation _ ->
          false; // Once it is begun the ledger has a sleep instead.
      case DisruptionType.Restart _, DisruptionType.Repair _ ->
          !undertaking.pods().entrySet().stream()
              .allMatch(pod -> stays(observed, pod.getKey(), pod.getValue()));
    };
  }

  /** The objects that its writes are made to, as far as those are still to come. */
  public static List<ObjectRef> untouched(PendingDisruption undertaking, ObservedCluster observed) {
    return switch (undertaking.type()) {
      case DisruptionType.ScaleDown(String set, var _, var _) ->
          isBegun(undertaking, observed)
              ? List.of()
              : List.of(new ObjectRef(ObjectKind.STATEFUL_SET, set));
      case DisruptionType.Hibernation _ ->
          RackTopology.of(observed).sets().stream()
              .filter(set -> set.replicas() > 0)
              .map(set -> set.object().ref())
              .toList();
      case DisruptionType.Restart _, DisruptionType.Repair _ ->
          undertaking.pods().entrySet().stream()
              .filter(pod -> stays(observed, pod.getKey(), pod.getValue()))
              .map(pod -> new ObjectRef(ObjectKind.POD, pod.getKey()))
              .toList();
    };
  }

  private static boolean stays(ObservedCluster observed, String name, Uid uid) {
    return observed.pods().stream()
        .anyMatch(pod -> pod.name().equals(name) && pod.uid().equals(uid) && !pod.terminating());
  }
}
