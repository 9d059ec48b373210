package io.acko.domain.admission.rules;

import io.acko.domain.spec.Quantity;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** CPU and memory of the server and of the exporter, in clusters, templates and overrides. */
final class ResourceRules {
  private static final String RESOURCES = "spec.**.resources.";
  private static final List<String> BOUNDS = List.of("requests", "limits");
  private static final List<String> NAMES = List.of("cpu", "memory");

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
                  "resource-quantity-malformed",
                  RESOURCES + "*.*",
                  "'{}' is no quantity",
                  "write a quantity such as 500m, 2 or 4Gi",
                  subject ->
                      resources(subject)
                          .flatMap(one -> BOUNDS.stream().flatMap(bound -> one.at(bound).entries()))
                          .filter(part -> quantity(part).filter(n -> n.signum() >= 0).isEmpty())
                          .map(SpecField::spot))
              .ofBothKinds(),
          ValidationRule.refusing(
                  "resource-request-above-limit",
                  RESOURCES + "requests.*",
                  "is {}, more than the limit, {}",
                  "write a request of at most the limit",
                  subject -> resources(subject).flatMap(ResourceRules::aboveLimit))
              .ofBothKinds(),
          ValidationRule.telling(
                  "template-resources-not-guaranteed",
                  "spec.resources",
                  "has requests and limits that differ in {}, so the pods are the first to go when"
                      + " a host runs short",
                  "write the same for both",
                  subject ->
                      subject
                          .templateContents()
                          .flatMap(content -> content.at("resources").ifPresent())
                          .flatMap(
                              one -> NAMES.stream().filter(n -> differs(one, n)).map(one::missing)))
              .ofBothKinds());

  private ResourceRules() {}

  private static Stream<SpecField> resources(ValidationInput subject) {
    Stream<SpecField> own =
        switch (subject.kind()) {
          case CLUSTER ->
              subject.spec().select("podSpec.aerospikeContainer.resources", "monitoring.resources");
          case TEMPLATE -> Stream.<SpecField>empty();
        };
    Stream<SpecField> templates =
        subject
            .templateContents()
            .flatMap(content -> content.select("resources", "monitoring.resources"));
    return Stream.concat(own, templates);
  }

  private static Stream<RuleMatch> aboveLimit(SpecField resources) {
    return resources.at("requests").map().entries().keySet().stream()
        .flatMap(name -> aboveLimit(resources.at("requests", name), resources.at("limits", name)));
  }

  private static Stream<RuleMatch> aboveLimit(SpecField request, SpecField limit) {
    Optional<BigDecimal> most = quantity(limit);
    return quantity(request)
        .filter(asked -> most.filter(bound -> asked.compareTo(bound) > 0).isPresent())
        .map(_ -> request.spot(limit.text().orElse("")))
        .stream();
  }

  private static boolean differs(SpecField resources, String name) {
    SpecField request = resources.at("requests", name);
    SpecField limit = resources.at("limits", name);
    return (request.isPresent() || limit.isPresent())
        && !Quantity.same(request.text().orElse(""), limit.text().orElse(""));
  }

  private static Optional<BigDecimal> quantity(SpecField part) {
    return part.text().flatMap(Quantity::parse);
  }
}
