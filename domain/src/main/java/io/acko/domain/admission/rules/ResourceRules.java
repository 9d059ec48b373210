package io.acko.domain.admission.rules;

import io.acko.domain.spec.Quantity;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates the CPU and memory resources of the server, the exporter and backup Jobs. */
final class ResourceRules {
  private static final String RESOURCES = "spec.**.resources.";
  private static final List<String> BOUNDS = List.of("requests", "limits");
  private static final List<String> NAMES = List.of("cpu", "memory");

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
                  "resource-quantity-malformed",
                  RESOURCES + "*.*",
                  "'{}' is not a valid quantity",
                  "use a value such as 500m, 2 or 4Gi",
                  input ->
                      resources(input)
                          .flatMap(one -> BOUNDS.stream().flatMap(bound -> one.at(bound).entries()))
                          .filter(field -> quantity(field).filter(n -> n.signum() >= 0).isEmpty())
                          .map(SpecField::invalid))
              .forClustersAndTemplates()
              .alsoForBackups(),
          ValidationRule.error(
                  "resource-request-above-limit",
                  RESOURCES + "requests.*",
                  "{} exceeds the limit of {}",
                  "lower the request or raise the limit",
                  input -> resources(input).flatMap(ResourceRules::aboveLimit))
              .forClustersAndTemplates()
              .alsoForBackups(),
          ValidationRule.warning(
                  "template-resources-not-guaranteed",
                  "spec.resources",
                  "the {} request and limit differ, so the pods are not Guaranteed QoS and are "
                      + "evicted earlier under node pressure",
                  "set the request equal to the limit",
                  input ->
                      input
                          .templateContents()
                          .flatMap(content -> content.at("resources").ifPresent())
                          .flatMap(
                              one -> NAMES.stream().filter(n -> differs(one, n)).map(one::missing)))
              .forClustersAndTemplates());

  private ResourceRules() {}

  private static Stream<SpecField> resources(ValidationInput input) {
    Stream<SpecField> own =
        switch (input.kind()) {
          case CLUSTER ->
              input.spec().select("podSpec.aerospikeContainer.resources", "monitoring.resources");
          case TEMPLATE, BACKUP, RESTORE, SCHEDULE -> Stream.<SpecField>empty();
        };
    Stream<SpecField> templates =
        input
            .templateContents()
            .flatMap(content -> content.select("resources", "monitoring.resources"));
    return Stream.concat(
        Stream.concat(own, templates), BackupRules.jobs(input).map(job -> job.at("resources")));
  }

  private static Stream<RuleMatch> aboveLimit(SpecField resources) {
    return resources.at("requests").map().entries().keySet().stream()
        .flatMap(name -> aboveLimit(resources.at("requests", name), resources.at("limits", name)));
  }

  private static Stream<RuleMatch> aboveLimit(SpecField request, SpecField limit) {
    Optional<BigDecimal> max = quantity(limit);
    return quantity(request)
        .filter(requested -> max.filter(bound -> requested.compareTo(bound) > 0).isPresent())
        .map(_ -> request.invalid(limit.text().orElse("")))
        .stream();
  }

  private static boolean differs(SpecField resources, String name) {
    SpecField request = resources.at("requests", name);
    SpecField limit = resources.at("limits", name);
    return (request.isPresent() || limit.isPresent())
        && !Quantity.same(request.text().orElse(""), limit.text().orElse(""));
  }

  private static Optional<BigDecimal> quantity(SpecField field) {
    return field.text().flatMap(Quantity::parse);
  }
}
