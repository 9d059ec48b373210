package io.acko.domain.admission.rules;

import java.util.List;
import java.util.stream.Stream;

/**
 * Warns about fields that are accepted for compatibility with the Go operator but have no effect.
 */
final class IgnoredFieldRules {
  private static final List<String> NETWORKS =
      List.of(
          "customAccessNetworkNames",
          "customAlternateAccessNetworkNames",
          "customFabricNetworkNames");

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.warning(
              "acl-on-community",
              "spec.aerospikeAccessControl",
              "has no effect: Community Edition has no users or roles, so any client can "
                  + "read and write",
              "remove it, and restrict access with spec.networkPolicyConfig",
              FieldCheck.ifSet()),
          ValidationRule.warning(
              "field-without-effect",
              "spec.**",
              "'{}' has no effect (the field exists only for compatibility with ACKO)",
              "remove it",
              input ->
                  Stream.of(
                          Stream.of(input.spec().at("enableRackIDOverride"))
                              .filter(SpecField::isTrue),
                          input.racks().map(rack -> rack.at("revision")),
                          input
                              .templateContents()
                              .map(own -> own.at("rackConfig", "maxRacksPerNode")),
                          networks(input))
                      .flatMap(fields -> fields)
                      .filter(field -> !field.value().isEmpty() && !field.is(""))
                      .map(SpecField::invalid)));

  private IgnoredFieldRules() {}

  private static Stream<SpecField> networks(ValidationInput input) {
    SpecField access = input.spec().at("aerospikeNetworkPolicy");
    return Stream.concat(
        NETWORKS.stream().map(access::at),
        Stream.of(access.at("fabricType")).filter(type -> !type.is("pod")));
  }
}
