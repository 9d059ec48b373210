package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifSet;

import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** How many pods of a rack go at once. */
final class RackBatchRules {
  private static final String CONFIG = "spec.rackConfig.";
  private static final String[] BATCHES = {
    "rackConfig.scaleDownBatchSize", "rackConfig.rollingUpdateBatchSize"
  };

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "rack-batch-malformed",
              CONFIG + "*BatchSize",
              "'{}' is no number of pods and no percentage of a rack",
              "write a number from 1, or a percentage from 1% to 100% such as \"50%\"",
              PodShares.ifMalformed(1).at(BATCHES)),
          ValidationRule.refusing(
              "rack-batch-below-one-pod",
              CONFIG + "*BatchSize",
              "{} of the largest rack, which has {} pods, is less than one pod: nothing would ever"
                  + " go on",
              "write {}% or more, or a number",
              RackBatchRules::belowOne),
          ValidationRule.telling(
              "scale-down-one-at-a-time",
              CONFIG + "scaleDownBatchSize",
              "is {}, yet pods are removed one at a time, of all racks together: each removal is the"
                  + " loss of a copy until the others have made another",
              "write 1, or leave it out",
              RackBatchRules::severalLeaving),
          ValidationRule.refusing(
              "ignorable-pods-malformed",
              CONFIG + "maxIgnorablePods",
              "'{}' is no number of pods and no percentage of a rack",
              "write a number from 0, or a percentage from 0% to 100% such as \"25%\"",
              PodShares.ifMalformed(0)),
          ValidationRule.telling(
              "ignorable-pods-everything",
              CONFIG + "maxIgnorablePods",
              "is {}, so a cluster with every pod down counts as well",
              "write as many as may fail without loss: less than the replication factor",
              ifSet()
                  .when(
                      spec ->
                          PodShares.coversAllPods(spec.rackConfig().maxIgnorablePods(), spec))));

  private RackBatchRules() {}

  private static Stream<RuleMatch> severalLeaving(ValidationInput subject) {
    SpecField batch = subject.spec().at("rackConfig", "scaleDownBatchSize");
    return PodShares.valid(batch, 1).stream()
        .filter(share -> share.of(largestRack(subject)) > 1)
        .map(_ -> batch.spot());
  }

  /** Returns the number of pods in the largest rack; 0 if the cluster size is not known. */
  private static int largestRack(ValidationInput subject) {
    return Collections.max(subject.cluster().rackSizes());
  }

  private static Stream<RuleMatch> belowOne(ValidationInput subject) {
    int largest = largestRack(subject);
    return subject
        .spec()
        .select(BATCHES)
        .filter(
            batch ->
                largest > 0
                    && PodShares.valid(batch, 1).filter(share -> share.of(largest) < 1).isPresent())
        .map(batch -> batch.spot(largest, Math.ceilDiv(100, largest)));
  }
}
