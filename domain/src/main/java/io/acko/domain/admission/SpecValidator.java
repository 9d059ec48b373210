package io.acko.domain.admission;

import io.acko.domain.admission.rules.ResourceKind;
import io.acko.domain.admission.rules.RuleCatalog;
import io.acko.domain.admission.rules.ValidationInput;
import io.acko.domain.failure.Finding;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Severity;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.LifecycleSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Judges a request by every rule; a pure function that answers for any document. */
public final class SpecValidator {
  private static final ReadResult<JsonObject> NO_TEMPLATE = new ReadResult.NotFound<>();

  private static final Finding PROTECTED =
      new Finding(
          "deletion-protected",
          Severity.REFUSE,
          "spec.lifecycle.deletionProtection",
          "true",
          "is true: the cluster is not to be deleted",
          "set it to false first, if the cluster and its data may go");

  private SpecValidator() {}

  /** Whether the change may be stored, with everything that is to be said of it. */
  public static AdmissionResult judge(AdmissionRequest request) {
    if (request.operation() == AdmissionOperation.DELETE) {
      return deletion(request);
    }
    if (isDying(request)) {
      return new AdmissionResult.Allowed(List.of());
    }
    Optional<ValidationInput> before =
        request.before().map(object -> subject(request, object, Optional.empty()));
    ValidationInput after = subject(request, request.after(), before);
    ValidationRatchet ratchet =
        before
            .map(stored -> ValidationRatchet.of(RuleCatalog.findings(stored), stored.effective()))
            .orElseGet(() -> ValidationRatchet.of(List.of(), JsonObject.EMPTY));
    Map<Boolean, List<Finding>> byRefusal =
        RuleCatalog.findings(after).stream()
            .map(one -> ratchet.judge(one, after.effective()))
            .collect(Collectors.partitioningBy(one -> one.severity().refuses()));
    List<Finding> refusals = byRefusal.getOrDefault(true, List.of());
    List<Finding> warnings = byRefusal.getOrDefault(false, List.of());
    return refusals.isEmpty()
        ? new AdmissionResult.Allowed(warnings)
        : new AdmissionResult.Denied(refusals, warnings);
  }

  /** A deletion that has begun is asked for again without harm. */
  private static AdmissionResult deletion(AdmissionRequest request) {
    boolean kept =
        request.kind() == ResourceKind.CLUSTER
            && LifecycleSettings.in(request.after().map("spec")).isProtected()
            && !isDying(request);
    return kept
        ? new AdmissionResult.Denied(List.of(PROTECTED), List.of())
        : new AdmissionResult.Allowed(List.of());
  }

  private static ValidationInput subject(
      AdmissionRequest request, JsonObject object, Optional<ValidationInput> before) {
    return switch (request.kind()) {
      case CLUSTER -> ValidationInputFactory.ofCluster(object, template(request, object), before);
      case TEMPLATE -> ValidationInputFactory.ofTemplate(object, before);
    };
  }

  private static ReadResult<JsonObject> template(AdmissionRequest request, JsonObject object) {
    return AdmissionRequest.templateName(object).map(request::template).orElse(NO_TEMPLATE);
  }

  /**
   * A resource that is being deleted changes only to lose its finalizers. A new one that says so of
   * itself, as the copy of a dying one does, is judged like any other: it will not be deleted.
   */
  private static boolean isDying(AdmissionRequest request) {
    return request.operation() != AdmissionOperation.CREATE
        && request.after().text("metadata", "deletionTimestamp").isPresent();
  }
}
