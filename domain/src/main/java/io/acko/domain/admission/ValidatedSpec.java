package io.acko.domain.admission;

import io.acko.domain.admission.rules.RuleCatalog;
import io.acko.domain.admission.rules.ValidationInput;
import io.acko.domain.failure.Severity;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The findings of all validation rules for the spec of a cluster. */
public record ValidatedSpec(List<ValidationFinding> findings) {
  private static final Set<String> IMMUTABLE_FIELD_RULES =
      Set.of("claim-changed", "pod-management-changed");

  public ValidatedSpec {
    findings = List.copyOf(findings);
  }

  /** Validates the spec of a cluster in which every rack may hold data. */
  public static ValidatedSpec of(ClusterResource resource) {
    return of(resource, Set.of());
  }

  /**
   * Validates the spec on its own, and also as an update of an earlier spec. The status records two
   * earlier specs: the last spec that was valid, and the last spec that was fully applied.
   *
   * @param unusedRacks the IDs of the racks whose storage has never been used by a server
   */
  public static ValidatedSpec of(ClusterResource resource, Set<Integer> unusedRacks) {
    Optional<ValidationFinding> tooLarge = SpecLimits.violation(resource.rawSpec());
    if (tooLarge.isPresent()) {
      return new ValidatedSpec(List.of(tooLarge.get()));
    }
    ValidationInput input =
        ValidationInputFactory.ofCluster(
            resource.names(), resource.rawSpec(), resource.template().values());
    ClusterStatus status = resource.status();
    Optional<ValidationInput> lastValid = earlier(resource, status.lastValidSpec());
    // The status has an acceptedSpec only while the last valid spec differs from the applied spec.
    // In that case, compare with the applied spec if there is one. The last valid spec may request
    // a PVC size that was never granted, and the user must be able to revert the size.
    Optional<ValidationInput> running =
        status.appliedSpec().isPresent() && status.acceptedSpec().isPresent()
            ? earlier(resource, status.appliedSpec())
            : lastValid;
    List<ValidationFinding> findings = new ArrayList<>(RuleCatalog.findings(input));
    lastValid.ifPresent(
        before ->
            findings.replaceAll(
                one ->
                    isIntroduced(one, before, resource) ? one.withSeverity(Severity.ERROR) : one));
    // While a cluster resumes from hibernation, most edits are postponed. They are not validated as
    // part of this update.
    JsonObject inEffect = resource.spec().document();
    ValidationInput update =
        inEffect.equals(input.cluster().document())
            ? input
            : ValidationInputFactory.ofEffectiveSpec(resource.names(), inEffect);
    running
        .map(before -> update.asUpdateOf(before, unusedRacks))
        .map(RuleCatalog::sinceLastApplied)
        .ifPresent(findings::addAll);
    return new ValidatedSpec(findings);
  }

  /**
   * Returns the validation input for a spec from the status. The result is empty if that spec is
   * absent or equals the current spec, because there is then no update to check.
   */
  private static Optional<ValidationInput> earlier(
      ClusterResource resource, Optional<JsonObject> spec) {
    return spec.filter(one -> !one.equals(resource.spec().document()))
        .map(one -> ValidationInputFactory.ofEffectiveSpec(resource.names(), one));
  }

  /**
   * Returns whether the update adds a finding of severity {@code ERROR_UNLESS_RUNNING}. As in
   * admission, a running cluster may keep such an error, but an update may not add one.
   */
  private static boolean isIntroduced(
      ValidationFinding finding, ValidationInput before, ClusterResource resource) {
    if (finding.severity() != Severity.ERROR_UNLESS_RUNNING) {
      return false;
    }
    // Compare two effective specs. Otherwise the messages could differ, because a message
    // mentions the template from which a value comes.
    ValidationInput after =
        ValidationInputFactory.ofEffectiveSpec(resource.names(), resource.spec().document());
    ValidationRatchet ratchet =
        ValidationRatchet.of(RuleCatalog.findings(before), before.effective());
    return RuleCatalog.findings(after).stream()
        .filter(one -> one.rule().equals(finding.rule()) && one.path().equals(finding.path()))
        .anyMatch(one -> ratchet.apply(one, after.effective()).severity().isError());
  }

  /**
   * Drops the errors about immutable fields if the StatefulSets already have the values of the
   * spec. The status can record an edit that never reached a StatefulSet, and the user must be able
   * to revert that edit.
   */
  public ValidatedSpec allowingRevert(ClusterSpec spec, ObservedCluster observed) {
    List<ValidationFinding> others =
        findings.stream().filter(one -> !IMMUTABLE_FIELD_RULES.contains(one.rule())).toList();
    return others.size() < findings.size()
            && ImmutableFieldEdits.matchesStatefulSets(spec, observed)
        ? new ValidatedSpec(others)
        : this;
  }

  /** Returns the findings that do not stop the reconcile of a running cluster. */
  public List<ValidationFinding> warnings() {
    return findings.stream().filter(one -> one.severity() != Severity.ERROR).toList();
  }

  /**
   * Returns the errors that stop a reconcile. The webhook would have reported the same errors.
   *
   * @param running whether the cluster has pods. If it does, findings of severity {@code
   *     ERROR_UNLESS_RUNNING} do not stop the reconcile
   */
  public List<ValidationFinding> errors(boolean running) {
    return findings.stream()
        .filter(
            one ->
                switch (one.severity()) {
                  case ERROR -> true;
                  case ERROR_UNLESS_RUNNING -> !running;
                  case WARNING -> false;
                })
        .toList();
  }
}
