package io.acko.adapters.ui.file;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.crd.cron.UnixCronCalendar;
import io.acko.adapters.crd.schema.SchemaDefaults;
import io.acko.adapters.crd.schema.SchemaValidator;
import io.acko.adapters.crd.yaml.ParsedResource;
import io.acko.application.usecase.AdmitResource;
import io.acko.domain.admission.AdmissionOperation;
import io.acko.domain.admission.AdmissionRequest;
import io.acko.domain.admission.AdmissionResult;
import io.acko.domain.admission.SpecLimits;
import io.acko.domain.admission.rules.KubernetesNameFormat;
import io.acko.domain.admission.rules.ValidatedResourceKind;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.JsonObject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Validates resources as the API server and the webhook would: defaults, CRD schema and admission
 * rules. Templates are resolved from the input files only.
 */
public final class OfflineValidator {
  private static final String API_VERSION = "acko.io/v1alpha1";

  private final Map<String, ParsedResource> templates = new TreeMap<>();
  private final AdmitResource admission;

  public OfflineValidator(List<ParsedResource> files) {
    files.stream()
        .filter(given -> kind(given).equals(Optional.of(ValidatedResourceKind.TEMPLATE)))
        .forEach(template -> templates.put(template.name(), template));
    admission =
        new AdmitResource(
            this::template,
            _ -> new ReadResult.Unknown<>("offline validation does not read the cluster"),
            new UnixCronCalendar());
  }

  /** Returns the resource's kind, or empty if it is not an {@code acko.io} kind. */
  public static Optional<ValidatedResourceKind> kind(ParsedResource given) {
    return ApiEnum.parse(ValidatedResourceKind.values(), given.kind())
        .filter(_ -> given.apiVersion().startsWith("acko.io/"));
  }

  /**
   * Returns all findings for a resource, sorted by line.
   *
   * @param before the object that it would replace
   */
  public ValidationResult validate(
      ParsedResource given, ValidatedResourceKind kind, Optional<JsonObject> before) {
    List<ValidationFinding> problems = new ArrayList<>(basics(given));
    AdmissionRequest request = request(given, kind, before);
    AdmissionResult result = admission.validate(request);
    if (result instanceof AdmissionResult.Denied denied) {
      problems.addAll(denied.findings());
    }
    problems.addAll(result.warnings());
    if (SpecLimits.violation(request.after().map("spec")).isPresent()) {
      // Admission has reported that. The schema could add a finding for each of its values.
      return new ValidationResult(given, problems);
    }
    Set<ValidationFinding> stored =
        new HashSet<>(
            before
                .map(object -> SchemaValidator.of(CustomResourceDefinitions.of(kind), object))
                .orElse(List.of()));
    Set<String> withWarning = new HashSet<>();
    Set<String> withError = new HashSet<>();
    for (ValidationFinding problem : problems) {
      (problem.isError() ? withError : withWarning).add(problem.path());
    }
    for (ValidationFinding violation :
        SchemaValidator.of(CustomResourceDefinitions.of(kind), given.object())) {
      // Skip a schema violation if its field already has an error. If the field has only a warning,
      // skip the violation only if the stored object has the same violation.
      boolean isTolerated = withWarning.contains(violation.path()) && stored.contains(violation);
      if (!isTolerated && withError.add(violation.path())) {
        problems.add(violation);
      }
    }
    problems.sort(Comparator.comparingInt(problem -> given.lines().of(problem.path())));
    return new ValidationResult(given, problems);
  }

  /** Returns the object with defaults applied. */
  public JsonObject withDefaults(
      ParsedResource given, ValidatedResourceKind kind, Optional<JsonObject> before) {
    return request(given, kind, before).after();
  }

  private AdmissionRequest request(
      ParsedResource given, ValidatedResourceKind kind, Optional<JsonObject> before) {
    JsonObject object = SchemaDefaults.apply(CustomResourceDefinitions.of(kind), given.object());
    AdmissionRequest request =
        AdmissionRequest.of(
            before.isPresent() ? AdmissionOperation.UPDATE : AdmissionOperation.CREATE,
            kind,
            before,
            object);
    return request.withAfter(admission.withDefaults(request));
  }

  /** Validates a template. The result is empty if the input files do not have it. */
  Optional<ValidationResult> validateTemplate(String name) {
    return Optional.ofNullable(templates.get(name))
        .map(template -> validate(template, ValidatedResourceKind.TEMPLATE, Optional.empty()));
  }

  /** Looks a template up in the input files. */
  public ReadResult<JsonObject> template(String name) {
    return Optional.ofNullable(templates.get(name))
        .<ReadResult<JsonObject>>map(found -> new ReadResult.Found<>(found.object()))
        .orElseGet(() -> new ReadResult.Unknown<>("it is not in the input files (add it with -f)"));
  }

  /** Returns the spec of every template in the input files, by name. */
  public Map<String, JsonObject> templateValues() {
    Map<String, JsonObject> values = new TreeMap<>();
    templates.forEach(
        (name, template) ->
            values.put(
                name,
                SchemaDefaults.apply(CustomResourceDefinitions.TEMPLATES, template.object())
                    .map("spec")));
    return values;
  }

  private static List<ValidationFinding> basics(ParsedResource given) {
    List<ValidationFinding> problems = new ArrayList<>();
    if (!given.apiVersion().equals(API_VERSION)) {
      problems.add(
          SchemaValidator.violation(
              "apiVersion",
              given.apiVersion(),
              "is " + given.apiVersion() + ", which is not served",
              "use " + API_VERSION));
    }
    boolean named =
        !given.name().isEmpty() || given.object().text("metadata", "generateName").isPresent();
    if (!named) {
      problems.add(
          SchemaValidator.violation("metadata.name", "", "is missing", "set metadata.name"));
    }
    String namespace = given.namespace();
    if (!namespace.isEmpty()) {
      namespaceViolation(namespace).ifPresent(problems::add);
    }
    return problems;
  }

  /** A namespace name is an RFC 1123 label. */
  static Optional<ValidationFinding> namespaceViolation(String name) {
    String message = "'" + name + "' is not a valid namespace name";
    String fix = "use at most 63 lowercase letters, digits and dashes, with no dash at either end";
    return KubernetesNameFormat.LABEL.matches(name)
        ? Optional.empty()
        : Optional.of(SchemaValidator.violation("metadata.namespace", name, message, fix));
  }
}
