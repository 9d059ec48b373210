package io.acko.domain.policy.resources;

import io.acko.domain.manifest.MonitoringManifests;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.MonitoringSettings;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps the metrics Service, and the objects of the Prometheus operator where it is there. */
public final class MonitoringPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    // Without its template nobody knows yet what the cluster is to be.
    return situation.resource().template() instanceof TemplateResolution.Unavailable
        ? new PolicyResult.InSync()
        : keep(situation);
  }

  private static PolicyResult keep(ReconcileContext situation) {
    MonitoringSettings wish = situation.spec().monitoring();
    ObjectNames names = situation.names();
    List<Step> steps = new ArrayList<>();
    steps.addAll(
        wish.isEnabled()
            ? situation.apply(MonitoringManifests.service(situation.resource()))
            : withdrawn(situation, names.metricsService()));
    steps.addAll(
        wish.isScraped()
            ? written(situation, MonitoringManifests.serviceMonitor(situation.resource()))
            : withdrawn(situation, names.serviceMonitor()));
    steps.addAll(
        wish.hasAlerts()
            ? written(situation, MonitoringManifests.prometheusRule(situation.resource()))
            : withdrawn(situation, names.prometheusRule()));
    return PolicyResult.of(steps);
  }

  /** Written only where it is clear what is there, and that it is the cluster's own. */
  private static List<Step> written(ReconcileContext situation, Manifest wanted) {
    return switch (situation.observed().kubernetes().surroundings().of(wanted.ref())) {
      case ObjectLookup.Absent _ -> situation.apply(wanted);
      case ObjectLookup.Found _ ->
          situation.owned(wanted.ref()).filter(one -> !one.terminating()).isPresent()
              ? situation.apply(wanted)
              : List.of();
      case ObjectLookup.KindUnknown _, ObjectLookup.Unclear _ -> List.of();
    };
  }

  private static List<Step> withdrawn(ReconcileContext situation, ObjectRef ref) {
    Optional<ObservedObject> there = situation.owned(ref).filter(object -> !object.terminating());
    return there
        .<Step>map(
            object ->
                new Step.Delete(
                    ref,
                    new WritePrecondition(object.uid(), object.version()),
                    "spec.monitoring does not ask for it"))
        .stream()
        .toList();
  }
}
