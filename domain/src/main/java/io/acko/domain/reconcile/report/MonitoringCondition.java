package io.acko.domain.reconcile.report;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.spec.MonitoringSettings;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.Condition.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Whether Prometheus is told of a cluster, as far as it was looked up. */
record MonitoringCondition(Status truth, String reason, String text) {

  static boolean isWanted(ClusterResource resource) {
    return !wanted(resource).isEmpty();
  }

  private static List<ObjectRef> wanted(ClusterResource resource) {
    MonitoringSettings wish = resource.spec().monitoring();
    List<ObjectRef> refs = new ArrayList<>();
    if (wish.isScraped()) {
      refs.add(resource.names().serviceMonitor());
    }
    if (wish.hasAlerts()) {
      refs.add(resource.names().prometheusRule());
    }
    return refs;
  }

  /** Whether anything is there that nobody asks for any more. */
  static boolean isLeaving(ObservedCluster observed) {
    ClusterResource resource = observed.resource();
    return observed.kubernetes().surroundings().objects().entrySet().stream()
        .filter(entry -> !wanted(resource).contains(entry.getKey()))
        .anyMatch(
            entry ->
                entry.getValue() instanceof ObjectLookup.Found(ObservedObject object)
                    && object.owner().equals(Optional.of(resource.uid())));
  }

  /** What stands against the first object that is not there; nothing to say if nobody looked. */
  static Optional<MonitoringCondition> of(ObservedCluster observed) {
    UnwatchedResources seen = observed.kubernetes().surroundings();
    List<ObjectRef> wanted = wanted(observed.resource());
    if (isLeaving(observed)) {
      return Optional.of(
          new MonitoringCondition(
              Status.FALSE, "DeletingResources", "what is not asked for any more is removed"));
    }
    return wanted.stream().anyMatch(ref -> !seen.objects().containsKey(ref))
        ? Optional.empty()
        : Optional.of(
            wanted.stream()
                .flatMap(ref -> missing(observed, ref).stream())
                .findFirst()
                .orElseGet(
                    () ->
                        new MonitoringCondition(
                            Status.TRUE, "ResourcesCreated", "Prometheus is told of it")));
  }

  private static Optional<MonitoringCondition> missing(ObservedCluster observed, ObjectRef ref) {
    return switch (observed.kubernetes().surroundings().of(ref)) {
      case ObjectLookup.Found(ObservedObject object) ->
          object.owner().equals(Optional.of(observed.resource().uid()))
              ? Optional.empty()
              : Optional.of(
                  new MonitoringCondition(
                      Status.FALSE,
                      "ConflictingOwner",
                      ref + " exists and belongs to somebody else; it is left alone"));
      case ObjectLookup.Absent _ ->
          Optional.of(
              new MonitoringCondition(Status.FALSE, "ObjectMissing", ref + " is being made"));
      case ObjectLookup.KindUnknown _ ->
          Optional.of(
              new MonitoringCondition(
                  Status.FALSE,
                  "CRDNotInstalled",
                  "the API server knows no "
                      + ref.kind().kind()
                      + "; it is made within a minute once the Prometheus operator's definitions"
                      + " are installed"));
      case ObjectLookup.Unclear(String why) ->
          Optional.of(
              new MonitoringCondition(
                  Status.UNKNOWN, "Forbidden", ref + " cannot be looked up: " + why));
    };
  }
}
