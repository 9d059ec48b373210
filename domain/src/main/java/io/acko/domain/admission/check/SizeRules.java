package io.acko.domain.admission.check;

import static io.acko.domain.admission.rule.FieldCheck.ifNotAtLeast;
import static io.acko.domain.admission.rule.FieldCheck.ifSet;

import io.acko.domain.admission.rule.Part;
import io.acko.domain.admission.rule.Rule;
import io.acko.domain.admission.rule.Spot;
import io.acko.domain.admission.rule.Subject;
import io.acko.domain.cluster.ClusterSpec;
import io.acko.domain.cluster.PodShare;
import io.acko.domain.live.Factors;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How many pods a cluster has, and how many of them may go at once. */
final class SizeRules {
  private static final int MOST = 8;
  private static final String SIZE = "spec.size";
  private static final String BATCH = "spec.rollingUpdateBatchSize";
  private static final String UNAVAILABLE = "spec.maxUnavailable";

  static final List<Rule> ALL =
      List.of(
          Rule.refusing(
              "cluster-size-not-a-number",
              SIZE,
              "'{}' is no number of pods",
              "write 1 to 8",
              ifNotAtLeast(0)),
          Rule.refusing(
              "cluster-size-above-limit",
              SIZE,
              "is {}, a Community Edition cluster has at most 8 nodes",
              "write 8 or less",
              ifSet().when(spec -> spec.size() > MOST)),
          Rule.refusing(
              "cluster-size-missing",
              SIZE,
              "is not set{}",
              "write the number of pods, 1 to 8",
              SizeRules::missing),
          Rule.refusing(
              "cluster-size-zero",
              SIZE,
              "is {}, which is no cluster",
              "write the number of pods, 1 to 8; for a cluster at rest, write lifecycle.hibernated:"
                  + " true",
              subject ->
                  Stream.of(subject.spec().at("size"))
                      .filter(size -> size.is("0") && subject.isWhole())
                      .map(Part::spot)),
          Rule.refusing(
              "restart-batch-not-positive",
              BATCH,
              "is {}, which restarts nothing",
              "write 1 or more, or remove it",
              ifNotAtLeast(1)),
          Rule.telling(
              "restart-batch-above-size",
              BATCH,
              "is {} and the cluster has {} nodes, so it bounds nothing",
              "write less than the number of nodes; the operator takes no more at once than copies"
                  + " of the data allow",
              SizeRules::batchAboveSize),
          Rule.refusing(
              "max-unavailable-malformed",
              UNAVAILABLE,
              "'{}' is no number of pods and no percentage of them",
              "write a number such as 1, or a percentage from 0% to 100% such as \"25%\"",
              PodShares.ifMalformed(0)),
          Rule.telling(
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
          Rule.telling(
              "max-unavailable-above-copies",
              UNAVAILABLE,
              "is {}, and the budget allows only {}: more pods may hold all copies of a record",
              "write less than the smallest replication-factor, or raise that",
              SizeRules::aboveCopies),
          Rule.telling(
              "max-unavailable-zero",
              UNAVAILABLE,
              "is {}, so no host with a pod of this cluster can be drained",
              "write 1, or move the pods yourself before every drain",
              ifSet()
                  .when(
                      spec ->
                          maxUnavailable(spec).filter(share -> share.number() == 0).isPresent())),
          Rule.telling(
              "disruption-budget-disabled",
              UNAVAILABLE,
              "is {} and has no effect, because disablePDB is true",
              "remove one of the two",
              ifSet().when(ClusterSpec::disruptionBudgetDisabled)));

  private SizeRules() {}

  private static Stream<Spot> missing(Subject subject) {
    Part size = subject.spec().at("size");
    return !size.isPresent() && subject.isWhole()
        ? Stream.of(size.missing(subject.isTemplated() ? ", and the template has none" : ""))
        : Stream.empty();
  }

  private static Stream<Spot> aboveCopies(Subject subject) {
    ClusterSpec spec = subject.cluster();
    return subject
        .spec()
        .at("maxUnavailable")
        .ifPresent()
        .filter(_ -> subject.isWhole() && !spec.disruptionBudgetDisabled())
        .filter(_ -> spec.unavailablePods() > Factors.of(spec).evictable())
        .map(part -> part.spot(Factors.of(spec).evictable()));
  }

  private static Stream<Spot> batchAboveSize(Subject subject) {
    Optional<PodShare> batch = subject.cluster().rollingUpdateBatchSize();
    return subject.size().stream()
        .filter(size -> batch.filter(pods -> !pods.percent() && pods.number() > size).isPresent())
        .map(subject.spec().at("rollingUpdateBatchSize")::spot);
  }

  private static Optional<PodShare> maxUnavailable(ClusterSpec spec) {
    return PodShare.read(Optional.of(spec.maxUnavailable()));
  }
}
