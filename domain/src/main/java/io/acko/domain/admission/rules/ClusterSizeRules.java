package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifNotAtLeast;
import static io.acko.domain.admission.rules.FieldCheck.ifSet;

import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.IntOrPercent;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Validates the cluster size and the number of pods that may be unavailable at once. */
final class ClusterSizeRules {

  private static final String SIZE = "spec.size";
  private static final String BATCH = "spec.rollingUpdateBatchSize";
  private static final String UNAVAILABLE = "spec.maxUnavailable";

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "cluster-size-not-a-number",
              SIZE,
              "'{}' is not a valid number of pods",
              "use 1 to 8",
              ifNotAtLeast(0)),
          ValidationRule.error(
              "cluster-size-above-limit",
              SIZE,
              "{} exceeds the Community Edition limit of 8 Aerospike nodes",
              "use 8 or less",
              ifSet().when(spec -> spec.size() > ClusterSpec.MAX_SIZE)),
          ValidationRule.error(
              "cluster-size-missing",
              SIZE,
              "is 0 or not set{}",
              "set the number of pods, 1 to 8; to stop all pods, use spec.lifecycle.hibernated",
              ClusterSizeRules::missing),
          ValidationRule.error(
              "restart-batch-not-positive",
              BATCH,
              "'{}' is not a positive number of pods",
              "use 1 or more, or remove the field",
              ifNotAtLeast(1)),
          ValidationRule.warning(
              "restart-batch-above-size",
              BATCH,
              "{} is larger than the cluster size ({}), so it limits nothing",
              "use a value below spec.size (the replication factor also limits how many "
                  + "pods restart at once)",
              ClusterSizeRules::batchAboveSize),
          ValidationRule.error(
              "max-unavailable-malformed",
              UNAVAILABLE,
              "'{}' is not a valid number or percentage of pods",
              "use a number such as 1, or a percentage from 0% to 100%",
              PodCountChecks.ifMalformed(0)),
          ValidationRule.warning(
              "max-unavailable-everything",
              UNAVAILABLE,
              "{} would let a node drain evict every pod at once",
              "use a value below spec.size (recommended: 1)",
              ifSet()
                  .when(
                      spec ->
                          maxUnavailable(spec)
                              .filter(share -> PodCountChecks.coversAllPods(share, spec))
                              .isPresent())),
          ValidationRule.warning(
              "max-unavailable-above-replicas",
              UNAVAILABLE,
              "{} is capped at {} in the PodDisruptionBudget, because evicting more pods "
                  + "could take all replicas of a record offline",
              "use a value below the smallest replication-factor, or raise the "
                  + "replication-factor",
              ClusterSizeRules::aboveReplicas),
          ValidationRule.warning(
              "max-unavailable-zero",
              UNAVAILABLE,
              "{} blocks the drain of every Kubernetes node that runs a pod of this cluster",
              "use 1, or move the pods manually before each drain",
              ifSet()
                  .when(
                      spec ->
                          maxUnavailable(spec).filter(share -> share.number() == 0).isPresent())),
          ValidationRule.warning(
              "disruption-budget-disabled",
              UNAVAILABLE,
              "{} has no effect because spec.disablePDB is true",
              "remove one of the two fields",
              ifSet().when(ClusterSpec::disruptionBudgetDisabled)),
          ValidationRule.warning(
              "rack-max-unavailable-ignored",
              "spec.rackConfig.racks[*].maxUnavailable",
              "{} has no effect: Community Edition does not place replicas by rack, so a PDB per rack could allow the eviction of all replicas of a record",
              "remove it, and use spec.maxUnavailable for the whole cluster",
              ifSet()));

  private ClusterSizeRules() {}

  private static Stream<RuleMatch> missing(ValidationInput input) {
    SpecField size = input.spec().at("size");
    return (!size.isPresent() || size.is("0")) && input.isComplete()
        ? Stream.of(size.missing(input.isTemplated() ? " here or in the template" : ""))
        : Stream.empty();
  }

  private static Stream<RuleMatch> aboveReplicas(ValidationInput input) {
    ClusterSpec spec = input.cluster();
    return input
        .spec()
        .at("maxUnavailable")
        .ifPresent()
        .filter(_ -> input.isComplete() && !spec.disruptionBudgetDisabled())
        .filter(_ -> spec.unavailablePods() > ReplicationFactors.of(spec).evictable())
        .map(field -> field.invalid(ReplicationFactors.of(spec).evictable()));
  }

  private static Stream<RuleMatch> batchAboveSize(ValidationInput input) {
    Optional<IntOrPercent> batch = input.cluster().rollingUpdateBatchSize();
    return input.size().stream()
        .filter(size -> batch.filter(pods -> !pods.percent() && pods.number() > size).isPresent())
        .map(input.spec().at("rollingUpdateBatchSize")::invalid);
  }

  private static Optional<IntOrPercent> maxUnavailable(ClusterSpec spec) {
    return IntOrPercent.read(spec.maxUnavailable());
  }
}
