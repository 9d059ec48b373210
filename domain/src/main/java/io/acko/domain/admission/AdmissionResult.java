package io.acko.domain.admission;

import io.acko.domain.api.PublicApi;
import io.acko.domain.failure.Severity;
import io.acko.domain.failure.ValidationFinding;
import java.util.List;

/** Whether a change is admitted. Findings are ordered by rule, then by position in the document. */
@PublicApi
public sealed interface AdmissionResult {

  /** Returns the warnings, which are reported whether or not the change is admitted. */
  List<ValidationFinding> warnings();

  /** Denies a change because the state needed to validate it cannot be read at the moment. */
  static AdmissionResult unknown(String path, String why) {
    ValidationFinding finding =
        new ValidationFinding(
            "state-unknown",
            Severity.ERROR,
            path,
            "",
            "cannot be validated at the moment: " + why,
            "try again in a few seconds");
    return new Denied(List.of(finding), List.of());
  }

  /** The change is admitted. */
  record Allowed(List<ValidationFinding> warnings) implements AdmissionResult {
    public Allowed {
      warnings = List.copyOf(warnings);
    }
  }

  /** The change is denied; {@code findings} lists every error. */
  record Denied(List<ValidationFinding> findings, List<ValidationFinding> warnings)
      implements AdmissionResult {
    public Denied {
      findings = List.copyOf(findings);
      warnings = List.copyOf(warnings);
    }
  }
}
