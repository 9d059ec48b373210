package io.acko.domain.admission.check;

import io.acko.domain.admission.rule.Rule;
import io.acko.domain.admission.rule.Spot;
import io.acko.domain.admission.rule.Subject;
import io.acko.domain.failure.RuleText;
import io.acko.domain.server.review.Review;
import java.util.List;
import java.util.stream.Stream;

/** What the table of the server's version says of the configuration, as rules of admission. */
final class ConfigurationChecks {
  private static final String CONFIG = "spec.aerospikeConfig";

  static final List<Rule> ALL =
      Stream.concat(
              Stream.of(
                  Rule.refusing(
                      "config-not-a-map",
                      CONFIG,
                      "'{}' is no configuration",
                      "write the sections of aerospike.conf below it",
                      ConfigurationChecks::notAMap)),
              Review.RULES.stream().map(ConfigurationChecks::rule))
          .toList();

  private ConfigurationChecks() {}

  private static Rule rule(RuleText rule) {
    RuleText text =
        new RuleText(
            rule.id(), rule.severity(), CONFIG + "." + rule.path(), rule.message(), rule.fix());
    return Rule.selecting(text, Subject::said).ofBothKinds();
  }

  private static Stream<Spot> notAMap(Subject subject) {
    return Stream.concat(
            Stream.of(subject.spec().at("aerospikeConfig")),
            subject.racks().map(rack -> rack.at("aerospikeConfig")))
        .filter(config -> config.isPresent() && !config.isMap())
        .map(config -> config.spot());
  }
}
