package io.acko.domain.admission.rules;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;

/** How a cluster refers to its template. */
final class TemplateReferenceRules {
  private static final String NAME = "spec.templateRef.name";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "overrides-without-template",
              "spec.overrides",
              "are set and there is no template that they could be laid over",
              "write templateRef.name, or move the values to their own fields",
              subject ->
                  subject
                      .written()
                      .at("overrides")
                      .ifPresent()
                      .filter(_ -> !subject.isTemplated())
                      .map(SpecField::missing)),
          ValidationRule.refusing(
              "template-name-missing",
              NAME,
              "is not set",
              "write the name of an AerospikeClusterTemplate, or remove templateRef",
              subject ->
                  subject
                      .written()
                      .at("templateRef")
                      .ifPresent()
                      .map(ref -> ref.at("name"))
                      .filter(name -> name.text().isEmpty())
                      .map(SpecField::missing)),
          ValidationRule.telling(
              "template-missing",
              NAME,
              "'{}' does not exist, the cluster waits for it",
              "create the AerospikeClusterTemplate, or write another name",
              TemplateReferenceRules::missing),
          ValidationRule.telling(
              "template-unknown",
              NAME,
              "'{}' could not be looked at, so what comes from it is not judged: {}",
              "look at the cluster's conditions later",
              TemplateReferenceRules::unknown));

  private TemplateReferenceRules() {}

  private static Stream<SpecField> name(ValidationInput subject) {
    return Stream.of(subject.written().at("templateRef", "name"))
        .filter(name -> name.text().isPresent());
  }

  private static Stream<RuleMatch> missing(ValidationInput subject) {
    return name(subject)
        .filter(_ -> subject.template() instanceof ReadResult.NotFound)
        .map(SpecField::spot);
  }

  private static Stream<RuleMatch> unknown(ValidationInput subject) {
    return subject.template() instanceof ReadResult.Unknown<JsonObject>(String reason)
        ? name(subject).map(name -> name.spot(reason))
        : Stream.empty();
  }
}
