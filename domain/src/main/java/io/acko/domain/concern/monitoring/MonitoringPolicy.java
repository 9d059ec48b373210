package io.acko.domain.concern.monitoring;

import io.acko.domain.cluster.Monitoring;
import io.acko.domain.cluster.ObjectNames;
import io.acko.domain.cluster.ObjectRef;
import io.acko.domain.concern.Concern;
import io.acko.domain.concern.Situation;
import io.acko.domain.concern.Verdict;
import io.acko.domain.decision.Manifest;
import io.acko.domain.decision.Precondition;
import io.acko.domain.decision.Step;
import io.acko.domain.manifest.MonitoringManifests;
import io.acko.domain.observation.Lookup;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.TemplateUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Keeps the metrics Service, and the objects of the Prometheus operator where it is there. */
public final class MonitoringPolicy implements Concern {

  @Override
  public Verdict examine(Situation situation) {
    // Without its template nobody knows yet what the cluster is to be.
    return situation.resource().template() instanceof TemplateUse.Awaited
        ? new Verdict.Satisfied()
        : keep(situation);
  }

  private static Verdict keep(Situation situation) {
    Monitoring wish = situation.spec().monitoring();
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
    return Verdict.of(steps);
  }

  /** Written only where it is clear what is there, and that it is the cluster's own. */
  private static List<Step> written(Situation situation, Manifest wanted) {
    return switch (situation.observed().kubernetes().surroundings().of(wanted.ref())) {
      case Lookup.Absent _ -> situation.apply(wanted);
      case Lookup.Found _ ->
          situation.owned(wanted.ref()).filter(one -> !one.terminating()).isPresent()
              ? situation.apply(wanted)
              : List.of();
      case Lookup.KindUnknown _, Lookup.Unclear _ -> List.of();
    };
  }

  private static List<Step> withdrawn(Situation situation, ObjectRef ref) {
    Optional<ObservedObject> there = situation.owned(ref).filter(object -> !object.terminating());
    return there
        .<Step>map(
            object ->
                new Step.Remove(
                    ref,
                    new Precondition(object.uid(), object.version()),
                    "spec.monitoring does not ask for it"))
        .stream()
        .toList();
  }
}
