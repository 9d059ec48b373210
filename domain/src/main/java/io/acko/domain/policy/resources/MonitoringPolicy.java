package io.acko.domain.policy.resources;

import io.acko.domain.manifest.MonitoringManifests;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.TemplateResolution;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.MonitoringSettings;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.ArrayList;
import java.util.List;

/**
 * Manages the metrics Service, the ServiceMonitor and the PrometheusRule.
 *
 * <p>Monitoring must never block the database, so this policy never waits. If the Prometheus CRDs
 * are not installed, it skips the ServiceMonitor and the PrometheusRule, and the condition {@code
 * Degraded} reports that. Objects with a different owner are not touched.
 */
public final class MonitoringPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    // The desired state is unknown while the template in spec.templateRef is unavailable.
    if (context.resource().template() instanceof TemplateResolution.Unavailable) {
      return new PolicyResult.InSync();
    }
    MonitoringSettings monitoring = context.spec().monitoring();
    ObjectNames names = context.names();
    List<WriteStep> steps = new ArrayList<>();
    steps.addAll(
        monitoring.isEnabled()
            ? context.apply(MonitoringManifests.service(context.resource()))
            : delete(context, names.metricsService()));
    steps.addAll(
        monitoring.isScraped()
            ? applyIfOwned(context, MonitoringManifests.serviceMonitor(context.resource()))
            : delete(context, names.serviceMonitor()));
    steps.addAll(
        monitoring.hasAlerts()
            ? applyIfOwned(context, MonitoringManifests.prometheusRule(context.resource()))
            : delete(context, names.prometheusRule()));
    return PolicyResult.of(steps);
  }

  /** Applies the object only if the lookup succeeded and it is absent or owned by this cluster. */
  private static List<WriteStep> applyIfOwned(ReconcileContext context, Manifest desired) {
    return switch (context.observed().unwatched().of(desired.ref())) {
      case ObjectLookup.Absent _ -> context.apply(desired);
      case ObjectLookup.Found _ ->
          context.owned(desired.ref()).filter(one -> !one.terminating()).isPresent()
              ? context.apply(desired)
              : List.of();
      case ObjectLookup.KindUnknown _, ObjectLookup.Failed _ -> List.of();
    };
  }

  private static List<WriteStep> delete(ReconcileContext context, ObjectRef ref) {
    return context.delete(ref, "it is disabled in spec.monitoring");
  }
}
