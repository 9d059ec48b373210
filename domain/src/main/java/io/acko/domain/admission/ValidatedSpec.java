package io.acko.domain.admission;

import io.acko.domain.admission.rules.RuleCatalog;
import io.acko.domain.admission.rules.ValidationInput;
import io.acko.domain.failure.Severity;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.observation.ClusterResource;
import java.util.ArrayList;
import java.util.List;

/** The findings of all validation rules for the spec of a cluster. */
public record ValidatedSpec(List<ValidationFinding> findings) {
  public ValidatedSpec {
    findings = List.copyOf(findings);
  }

  /** Validates the spec, both on its own and as an update of the last applied spec. */
  public static ValidatedSpec of(ClusterResource resource) {
    ValidationInput input =
        ValidationInputFactory.ofCluster(
            resource.key(), resource.rawSpec(), resource.template().values());
    List<ValidationFinding> findings = new ArrayList<>(RuleCatalog.findings(input));
    ValidationInputFactory.sinceLastApplied(resource, input)
        .map(RuleCatalog::sinceLastApplied)
        .ifPresent(findings::addAll);
    return new ValidatedSpec(findings);
  }

  /** Returns the findings that do not stop the reconcile of a running cluster. */
  public List<ValidationFinding> warnings() {
    return findings.stream().filter(one -> one.severity() != Severity.ERROR).toList();
  }

  /**
   * Returns the errors that stop a reconcile. They are the ones that the webhook would have
   * reported.
   *
   * @param running whether the cluster has pods; a problem that may only arise later does not stop
   *     its reconcile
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
