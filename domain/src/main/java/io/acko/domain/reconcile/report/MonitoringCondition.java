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

/** The state of the {@code MonitoringActive} condition. */
record MonitoringCondition(Status status, String reason, String message) {

  static boolean isRequested(ClusterResource resource) {
    return !desired(resource).isEmpty();
  }

  private static List<ObjectRef> desired(ClusterResource resource) {
    MonitoringSettings settings = resource.spec().monitoring();
    List<ObjectRef> refs = new ArrayList<>();
    if (settings.isScraped()) {
      refs.add(resource.names().serviceMonitor());
    }
    if (settings.hasAlerts()) {
      refs.add(resource.names().prometheusRule());
    }
    return refs;
  }

  /** Returns whether an owned monitoring object exists that the spec no longer requests. */
  static boolean hasObsoleteResources(ObservedCluster observed) {
    ClusterResource resource = observed.resource();
    return observed.kubernetes().unwatched().objects().entrySet().stream()
        .filter(entry -> !desired(resource).contains(entry.getKey()))
        .anyMatch(
            entry ->
                entry.getValue() instanceof ObjectLookup.Found(ObservedObject object)
                    && resource.manages(object));
  }

  /** Reports the first missing object, or success. Empty if the objects were not read. */
  static Optional<MonitoringCondition> of(ObservedCluster observed) {
    UnwatchedResources seen = observed.kubernetes().unwatched();
    List<ObjectRef> desired = desired(observed.resource());
    if (hasObsoleteResources(observed)) {
      return Optional.of(
          new MonitoringCondition(
              Status.FALSE,
              "DeletingResources",
              "Deleting monitoring resources that the spec no longer requests"));
    }
    return desired.stream().anyMatch(ref -> !seen.objects().containsKey(ref))
        ? Optional.empty()
        : Optional.of(
            desired.stream()
                .flatMap(ref -> missing(observed, ref).stream())
                .findFirst()
                .orElseGet(
                    () ->
                        new MonitoringCondition(
                            Status.TRUE,
                            "ResourcesCreated",
                            "The Prometheus Operator resources exist")));
  }

  private static Optional<MonitoringCondition> missing(ObservedCluster observed, ObjectRef ref) {
    return switch (observed.kubernetes().unwatched().of(ref)) {
      case ObjectLookup.Found(ObservedObject object) ->
          observed.resource().manages(object)
              ? Optional.empty()
              : Optional.of(
                  new MonitoringCondition(
                      Status.FALSE,
                      "ConflictingOwner",
                      ref + " exists but is not owned by this cluster, so it is not modified"));
      case ObjectLookup.Absent _ ->
          Optional.of(
              new MonitoringCondition(Status.FALSE, "ObjectMissing", ref + " is being created"));
      case ObjectLookup.KindUnknown _ ->
          Optional.of(
              new MonitoringCondition(
                  Status.FALSE,
                  "CRDNotInstalled",
                  "The CRD for "
                      + ref.kind().kind()
                      + " is not installed. Install the Prometheus Operator CRDs; the resource is "
                      + "then created within a minute."));
      case ObjectLookup.Failed(String why) ->
          Optional.of(
              new MonitoringCondition(
                  Status.UNKNOWN, "ReadFailed", ref + " cannot be read: " + why));
    };
  }
}
