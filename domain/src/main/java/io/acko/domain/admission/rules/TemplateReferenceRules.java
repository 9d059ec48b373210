package io.acko.domain.admission.rules;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/** Validates a cluster's reference to its template. */
final class TemplateReferenceRules {
  private static final String NAME = "spec.templateRef.name";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "overrides-without-template",
              "spec.overrides",
              "is set, but there is no template to override",
              "set spec.templateRef.name, or move the values to the regular spec fields",
              input ->
                  input
                      .written()
                      .at("overrides")
                      .ifPresent()
                      .filter(_ -> !input.isTemplated())
                      .map(SpecField::missing)),
          ValidationRule.error(
              "template-name-missing",
              NAME,
              "is not set",
              "set the name of an AerospikeClusterTemplate, or remove templateRef",
              input ->
                  input
                      .written()
                      .at("templateRef")
                      .ifPresent()
                      .map(ref -> ref.at("name"))
                      .filter(name -> name.text().isEmpty())
                      .map(SpecField::missing)),
          ValidationRule.warning(
              "template-missing",
              NAME,
              "template '{}' does not exist, so the cluster waits for it",
              "create the AerospikeClusterTemplate, or correct the name",
              TemplateReferenceRules::missing),
          ValidationRule.warning(
              "template-unknown",
              NAME,
              "template '{}' could not be read, so its values were not validated: {}",
              "check the cluster's status conditions later",
              TemplateReferenceRules::unknown));

  private TemplateReferenceRules() {}

  private static Stream<SpecField> name(ValidationInput input) {
    return Stream.of(input.written().at("templateRef", "name"))
        .filter(name -> name.text().isPresent());
  }

  private static Stream<RuleMatch> missing(ValidationInput input) {
    return name(input)
        .filter(_ -> input.template() instanceof ReadResult.NotFound)
        .map(SpecField::invalid);
  }

  private static Stream<RuleMatch> unknown(ValidationInput input) {
    return input.template() instanceof ReadResult.Unknown<JsonObject>(String reason)
        ? name(input).map(name -> name.invalid(reason))
        : Stream.empty();
  }
}
