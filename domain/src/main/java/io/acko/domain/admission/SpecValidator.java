package io.acko.domain.admission;

import io.acko.domain.admission.rules.RuleCatalog;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.admission.rules.ValidationInput;
import io.acko.domain.api.PublicApi;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Severity;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.LifecycleSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Validates an admission request against all rules. It is a pure function that accepts any
 * document.
 */
@PublicApi
public final class SpecValidator {
  private static final ReadResult<JsonObject> NO_TEMPLATE = new ReadResult.NotFound<>();

  private static final ValidationFinding PROTECTED =
      new ValidationFinding(
          "deletion-protected",
          Severity.ERROR,
          "spec.lifecycle.deletionProtection",
          "true",
          "is true, so the cluster cannot be deleted",
          "to delete the cluster and its data, set it to false first");

  private SpecValidator() {}

  /** Returns whether the change is admitted, with all errors and warnings. */
  public static AdmissionResult validate(AdmissionRequest request) {
    if (request.operation() == AdmissionOperation.DELETE) {
      return deletion(request);
    }
    JsonObject spec = request.after().map("spec");
    if (isTerminating(request)
        && request.before().stream().allMatch(stored -> stored.map("spec").equals(spec))) {
      return new AdmissionResult.Allowed(List.of());
    }
    Optional<ValidationFinding> tooLarge = SpecLimits.violation(spec);
    if (tooLarge.isPresent()) {
      return new AdmissionResult.Denied(List.of(tooLarge.get()), List.of());
    }
    Optional<ValidationInput> before =
        request
            .before()
            // No rule may read a stored spec that exceeds the size limits. The new spec is then
            // validated like the spec of a new resource.
            .filter(object -> SpecLimits.violation(object.map("spec")).isEmpty())
            .map(object -> input(request, object, Optional.empty()));
    ValidationInput after = input(request, request.after(), before);
    ValidationRatchet ratchet =
        before
            .map(stored -> ValidationRatchet.of(RuleCatalog.findings(stored), stored.effective()))
            .orElseGet(() -> ValidationRatchet.of(List.of(), JsonObject.EMPTY));
    Map<Boolean, List<ValidationFinding>> byError =
        RuleCatalog.findings(after).stream()
            .map(one -> ratchet.apply(one, after.effective()))
            .collect(Collectors.partitioningBy(one -> one.severity().isError()));
    List<ValidationFinding> errors = byError.getOrDefault(true, List.of());
    List<ValidationFinding> warnings = byError.getOrDefault(false, List.of());
    return errors.isEmpty()
        ? new AdmissionResult.Allowed(warnings)
        : new AdmissionResult.Denied(errors, warnings);
  }

  /**
   * Denies the deletion of a cluster that has deletion protection. If the cluster is already
   * terminating, a repeated delete request is allowed.
   */
  private static AdmissionResult deletion(AdmissionRequest request) {
    boolean isProtected =
        request.kind() == ValidatedResourceKind.CLUSTER
            && LifecycleSettings.in(request.after().map("spec")).isProtected()
            && !isTerminating(request);
    return isProtected
        ? new AdmissionResult.Denied(List.of(PROTECTED), List.of())
        : new AdmissionResult.Allowed(List.of());
  }

  private static ValidationInput input(
      AdmissionRequest request, JsonObject object, Optional<ValidationInput> before) {
    return switch (request.kind()) {
      case CLUSTER ->
          ValidationInputFactory.ofCluster(
              ValidationInputFactory.names(request), object, template(request, object), before);
      case TEMPLATE, BACKUP, RESTORE, SCHEDULE ->
          ValidationInputFactory.ofOtherKind(
              request.kind(),
              object,
              request
                  .cronError()
                  .filter(_ -> object.text("spec", "schedule").equals(request.cronExpression())),
              before);
    };
  }

  private static ReadResult<JsonObject> template(AdmissionRequest request, JsonObject object) {
    return AdmissionRequest.templateName(object).map(request::template).orElse(NO_TEMPLATE);
  }

  /**
   * Returns whether the resource is being deleted. An update of such a resource is not validated
   * unless it changes the spec, so that no error can prevent the removal of a finalizer.
   *
   * <p>A new resource can have a deletionTimestamp if it was copied from another resource. The API
   * server drops this field, so a new resource never counts as terminating.
   */
  private static boolean isTerminating(AdmissionRequest request) {
    return request.operation() != AdmissionOperation.CREATE
        && request.after().text("metadata", "deletionTimestamp").isPresent();
  }
}
