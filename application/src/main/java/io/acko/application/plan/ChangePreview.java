package io.acko.application.plan;

import io.acko.domain.failure.Failure;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ClusterSpec;
import java.util.List;
import java.util.Optional;

/**
 * The effect that a proposed spec would have on a cluster.
 *
 * @param observed the observed cluster with its stored spec; empty if the cluster does not exist
 *     yet
 * @param next the first reconcile after the change
 * @param then the second reconcile, assuming that the API server accepted every step of the first
 *     reconcile; empty if the second reconcile cannot be predicted
 * @param rejection why the operator would reject the spec
 */
public record ChangePreview(
    ClusterKey key,
    Optional<ObservedCluster> observed,
    ClusterSpec desired,
    ReconcileDecision next,
    Optional<ReconcileDecision> then,
    Optional<Failure> rejection,
    List<ConfigChangeImpact> configuration,
    List<PodImpact> pods,
    List<ChangeRisk> risks,
    RolloutForecast forecast) {
  public ChangePreview {
    configuration = List.copyOf(configuration);
    pods = List.copyOf(pods);
    risks = List.copyOf(risks);
  }

  /** Returns the settings that a takeover from the Go operator adds to the running servers. */
  public List<AddedSetting> addedSettings() {
    boolean clocksAgree = next.observed().names().defaults().clocksAgreed();
    return observed.map(one -> AddedSetting.of(one, desired, clocksAgree)).orElse(List.of());
  }

  /** Returns the worst result that applies. */
  public PlanVerdict verdict() {
    if (rejection.isPresent()) {
      return PlanVerdict.ERROR;
    }
    if (risks.stream().anyMatch(risk -> risk.type() == ChangeRisk.Type.DATA_LOSS)) {
      return PlanVerdict.COULD_LOSE_DATA;
    }
    if (!forecast.waits().isEmpty()) {
      return PlanVerdict.WOULD_WAIT;
    }
    return forecast.steps().known().isPresent() ? PlanVerdict.WOULD_PROCEED : PlanVerdict.UNKNOWN;
  }

  /** Returns the preview for a manifest whose allow-data-loss annotation has these entries. */
  public ChangePreview withConsentFor(List<String> entries) {
    return new ChangePreview(
        key,
        observed,
        desired,
        next,
        then,
        rejection,
        configuration,
        pods,
        risks.stream().map(risk -> risk.withConsentFor(entries)).toList(),
        forecast);
  }
}
