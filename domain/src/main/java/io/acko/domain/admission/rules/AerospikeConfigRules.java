package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.validation.ConfigValidationResult;
import io.acko.domain.failure.RuleDescriptor;
import java.util.List;
import java.util.stream.Stream;

/** Exposes the findings of the Aerospike configuration validator as admission rules. */
final class AerospikeConfigRules {
  private static final String CONFIG = "spec.aerospikeConfig";

  static final List<ValidationRule> ALL =
      Stream.concat(
              Stream.of(
                  ValidationRule.error(
                      "config-not-a-map",
                      CONFIG,
                      "'{}' is not a map",
                      "use a map of aerospike.conf sections, such as service and namespaces",
                      AerospikeConfigRules::notAMap)),
              ConfigValidationResult.RULES.stream().map(AerospikeConfigRules::rule))
          .toList();

  private AerospikeConfigRules() {}

  private static ValidationRule rule(RuleDescriptor rule) {
    RuleDescriptor text =
        new RuleDescriptor(
            rule.id(), rule.severity(), CONFIG + "." + rule.path(), rule.message(), rule.fix());
    return ValidationRule.selecting(text, ValidationInput::configFindings)
        .forClustersAndTemplates();
  }

  private static Stream<RuleMatch> notAMap(ValidationInput input) {
    return Stream.concat(
            Stream.of(input.spec().at("aerospikeConfig")),
            input.racks().map(rack -> rack.at("aerospikeConfig")))
        .filter(config -> config.isPresent() && !config.isMap())
        .map(config -> config.invalid());
  }
}
