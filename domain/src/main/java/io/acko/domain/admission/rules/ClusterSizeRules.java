package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifNotAtLeast;
import static io.acko.domain.admission.rules.FieldCheck.ifSet;

import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.IntOrPercent;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How many pods a cluster has, and how many of them may go at once. */
final class ClusterSizeRules {
  private static final int MOST = 8;
  private static final String SIZE = "spec.size";
  private static final String BATCH = "spec.rollingUpdateBatchSize";
  private static final String UNAVAILABLE = "spec.maxUnavailable";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
              "cluster-size-not-a-number",
              SIZE,
              "'{}' is no number of pods",
              "write 1 to 8",
              ifNotAtLeast(0)),
          ValidationRule.refusing(
              "cluster-size-above-limit",
              SIZE,
              "is {}, a Community Edition cluster has at most 8 nodes",
              "write 8 or less",
              ifSet().when(spec -> spec.size() > MOST)),
          ValidationRule.refusing(
              "cluster-size-missing",
              SIZE,
              "is not set{}",
              "write the number of pods, 1 to 8",
              ClusterSizeRules::missing),
          ValidationRule.refusing(
              "cluster-size-zero",
              SIZE,
              "is {}, which is no cluster",
              "write the number of pods, 1 to 8; for a cluster at rest, write lifecycle.hibernated:"
                  + " true",
              subject ->
                  Stream.of(subject.spec().at("size"))
                      .filter(size -> size.is("0") && subject.isWhole())
                      .map(SpecField::spot)),
          ValidationRule.refusing(
              "restart-batch-not-positive",
              BATCH,
              "is {}, which restarts nothing",
              "write 1 or more, or remove it",
              ifNotAtLeast(1)),
          ValidationRule.telling(
              "restart-batch-above-size",
              BATCH,
              "is {} and the cluster has {} nodes, so it bounds nothing",
              "write less than the number of nodes; the operator takes no more at once than copies"
                  + " of the data allow",
              ClusterSizeRules::batchAboveSize),
          ValidationRule.refusing(
              "max-unavailable-malformed",
              UNAVAILABLE,
              "'{}' is no number of pods and no percentage of them",
              "write a number such as 1, or a percentage from 0% to 100% such as \"25%\"",
              PodShares.ifMalformed(0)),
          ValidationRule.telling(
              "max-unavailable-everything",
              UNAVAILABLE,
              "is {}, which asks that a drain of hosts may take every pod at once",
              "write less than the number of pods, at best 1",
              ifSet()
                  .when(
                      spec ->
                          maxUnavailable(spec)
                              .filter(share -> PodShares.coversAllPods(share, spec))
                              .isPresent())),
          ValidationRule.telling(
              "max-unavailable-above-copies",
              UNAVAILABLE,
              "is {}, and the budget allows only {}: more pods may hold all copies of a record",
              "write less than the smallest replication-factor, or raise that",
              ClusterSizeRules::aboveCopies),
          ValidationRule.telling(
              "max-unavailable-zero",
              UNAVAILABLE,
              "is {}, so no host with a pod of this cluster can be drained",
              "write 1, or move the pods yourself before every drain",
              ifSet()
                  .when(
                      spec ->
                          maxUnavailable(spec).filter(share -> share.number() == 0).isPresent())),
          ValidationRule.telling(
              "disruption-budget-disabled",
              UNAVAILABLE,
              "is {} and has no effect, because disablePDB is true",
              "remove one of the two",
              ifSet().when(ClusterSpec::disruptionBudgetDisabled)),
          ValidationRule.telling(
              "rack-max-unavailable-ignored",
              "spec.rackConfig.racks[*].maxUnavailable",
              "is {} and has no effect: Community Edition does not place replicas by rack, so a PDB per rack could allow the eviction of all replicas of a record",
              "remove it; spec.maxUnavailable sets the one PDB of the cluster",
              subject ->
                  subject
                      .racks()
                      .flatMap(rack -> rack.at("maxUnavailable").ifPresent())
                      .map(SpecField::spot)));

  private ClusterSizeRules() {}

  private static Stream<RuleMatch> missing(ValidationInput subject) {
    SpecField size = subject.spec().at("size");
    return !size.isPresent() && subject.isWhole()
        ? Stream.of(size.missing(subject.isTemplated() ? ", and the template has none" : ""))
        : Stream.empty();
  }

  private static Stream<RuleMatch> aboveCopies(ValidationInput subject) {
    ClusterSpec spec = subject.cluster();
    return subject
        .spec()
        .at("maxUnavailable")
        .ifPresent()
        .filter(_ -> subject.isWhole() && !spec.disruptionBudgetDisabled())
        .filter(_ -> spec.unavailablePods() > ReplicationFactors.of(spec).evictable())
        .map(part -> part.spot(ReplicationFactors.of(spec).evictable()));
  }

  private static Stream<RuleMatch> batchAboveSize(ValidationInput subject) {
    Optional<IntOrPercent> batch = subject.cluster().rollingUpdateBatchSize();
    return subject.size().stream()
        .filter(size -> batch.filter(pods -> !pods.percent() && pods.number() > size).isPresent())
        .map(subject.spec().at("rollingUpdateBatchSize")::spot);
  }

  private static Optional<IntOrPercent> maxUnavailable(ClusterSpec spec) {
    return IntOrPercent.read(spec.maxUnavailable());
  }
}
