package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifField;
import static io.acko.domain.admission.rules.FieldCheck.ifSet;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Validates the batch sizes and {@code maxIgnorablePods} in {@code spec.rackConfig}. */
final class RackBatchRules {
  private static final String CONFIG = "spec.rackConfig.";
  private static final String[] BATCHES = {
    "rackConfig.scaleDownBatchSize", "rackConfig.rollingUpdateBatchSize"
  };

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "rack-batch-malformed",
              CONFIG + "*BatchSize",
              "'{}' is not a valid number or percentage of pods",
              "use a number of at least 1, or a percentage from 1% to 100%",
              PodCountChecks.ifMalformed(1).at(BATCHES)),
          ValidationRule.error(
              "pod-count-quoted",
              "spec.**",
              "'{}' is a number in quotes, but only a percentage may be a string",
              "remove the quotes",
              ifField(PodCountChecks::isQuotedNumber)
                  .at(
                      "maxUnavailable",
                      "rackConfig.scaleDownBatchSize",
                      "rackConfig.rollingUpdateBatchSize",
                      "rackConfig.maxIgnorablePods")),
          ValidationRule.warning(
              "scale-down-one-at-a-time",
              CONFIG + "scaleDownBatchSize",
              "{} has no effect: pods are removed one at a time, so that the data is "
                  + "replicated again after each removal",
              "use 1, or remove the field",
              RackBatchRules::scaleDownBatchAboveOne),
          ValidationRule.error(
              "ignorable-pods-malformed",
              CONFIG + "maxIgnorablePods",
              "'{}' is not a valid number or percentage of pods",
              "use a number of at least 0, or a percentage from 0% to 100%",
              PodCountChecks.ifMalformed(0)),
          ValidationRule.warning(
              "ignorable-pods-everything",
              CONFIG + "maxIgnorablePods",
              "{} lets the safety checks ignore every pod of the cluster",
              "use a value below the replication factor",
              ifSet()
                  .when(
                      spec ->
                          PodCountChecks.coversAllPods(
                              spec.rackConfig().maxIgnorablePods(), spec))));

  private RackBatchRules() {}

  private static Stream<RuleMatch> scaleDownBatchAboveOne(ValidationInput input) {
    SpecField batch = input.spec().at("rackConfig", "scaleDownBatchSize");
    return PodCountChecks.valid(batch, 1).stream()
        .filter(share -> share.of(largestRack(input)) > 1)
        .map(_ -> batch.invalid());
  }

  /** Returns the number of pods in the largest rack; 0 if the cluster size is not known. */
  private static int largestRack(ValidationInput input) {
    return Collections.max(input.cluster().rackSizes());
  }
}
