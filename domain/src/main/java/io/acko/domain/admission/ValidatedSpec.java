package io.acko.domain.admission;

import io.acko.domain.admission.rules.RuleCatalog;
import io.acko.domain.admission.rules.ValidationInput;
import io.acko.domain.failure.Finding;
import io.acko.domain.failure.Severity;
import io.acko.domain.observation.ClusterResource;
import java.util.ArrayList;
import java.util.List;

/** The findings of all validation rules for the spec of a cluster. */
public record ValidatedSpec(List<Finding> findings) {
  public ValidatedSpec {
    findings = List.copyOf(findings);
  }

  /** Validates the spec, both on its own and as an update of the last applied spec. */
  public static ValidatedSpec of(ClusterResource resource) {
    ValidationInput subject =
        ValidationInputFactory.ofCluster(
            resource.key(), resource.written(), resource.template().values());
    List<Finding> findings = new ArrayList<>(RuleCatalog.findings(subject));
    ValidationInputFactory.sinceReached(resource, subject)
        .map(RuleCatalog::sinceReached)
        .ifPresent(findings::addAll);
    return new ValidatedSpec(findings);
  }

  /** What a reconcile pass goes on in spite of, for whoever has neither webhook nor preview. */
  public List<Finding> warnings() {
    return findings.stream().filter(one -> one.severity() != Severity.REFUSE).toList();
  }

  /**
   * What keeps a reconcile pass from going on: the same findings as a refusal, for a cluster that
   * came here without the webhook.
   *
   * @param running whether anything of the cluster runs, so that what only may break later is no
   *     reason to leave it alone
   */
  public List<Finding> violations(boolean running) {
    return findings.stream()
        .filter(
            one ->
                switch (one.severity()) {
                  case REFUSE -> true;
                  case REFUSE_NEW -> !running;
                  case WARN -> false;
                })
        .toList();
  }
}
