package io.acko.domain.admission.rules;

import java.util.List;
import java.util.stream.Stream;

/** Fields that are there so that existing resources apply, and do nothing. */
final class IgnoredFieldRules {
  private static final List<String> NETWORKS =
      List.of(
          "customAccessNetworkNames",
          "customAlternateAccessNetworkNames",
          "customFabricNetworkNames");

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.telling(
              "field-without-effect",
              "spec.**",
              "'{}' is accepted and does nothing",
              "remove it",
              subject ->
                  Stream.of(
                          Stream.of(subject.spec().at("enableRackIDOverride"))
                              .filter(SpecField::isTrue),
                          subject.racks().map(rack -> rack.at("revision")),
                          subject
                              .templateContents()
                              .map(own -> own.at("rackConfig", "maxRacksPerNode")),
                          networks(subject))
                      .flatMap(parts -> parts)
                      .filter(part -> !part.value().isEmpty() && !part.is(""))
                      .map(SpecField::spot)));

  private IgnoredFieldRules() {}

  private static Stream<SpecField> networks(ValidationInput subject) {
    SpecField access = subject.spec().at("aerospikeNetworkPolicy");
    return Stream.concat(
        NETWORKS.stream().map(access::at),
        Stream.of(access.at("fabricType")).filter(type -> !type.is("pod")));
  }
}
