package io.acko.domain.policy.preflight;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Quantity;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.SchedulingFacts;
import io.acko.domain.observation.ServerContainerState;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether the ResourceQuotas have room for what a change adds to the pods. A quota with
 * scopes is left out, because it may not count them.
 */
record QuotaCheck(
    ObservedCluster observed,
    SchedulingFacts facts,
    List<Preflight> preflights,
    List<SchedulingCheck.Change> changes) {

  /** Returns the first entry of a quota that would reject a restarted pod. */
  Optional<String> obstacle() {
    return facts.quotas().stream()
        .filter(quota -> quota.map("spec").list("scopes").items().isEmpty())
        .filter(quota -> quota.map("spec").map("scopeSelector").isEmpty())
        .flatMap(
            quota ->
                quota.map("status").map("hard").entries().keySet().stream()
                    .flatMap(entry -> shortage(quota, entry).stream()))
        .findFirst();
  }

  private Optional<String> shortage(JsonObject quota, String entry) {
    BigDecimal needed = growth(entry);
    BigDecimal left =
        amount(quota, "hard", entry)
            .subtract(amount(quota, "used", entry))
            .add(usedByPreflights(entry))
            .max(BigDecimal.ZERO);
    if (needed.compareTo(left) <= 0) {
      return Optional.empty();
    }
    return Optional.of(
        "the pods need %s more of %s, and ResourceQuota %s has %s left"
            .formatted(
                PodPlacement.describe(needed),
                entry,
                quota.text("metadata", "name").orElse(""),
                PodPlacement.describe(left)));
  }

  private BigDecimal growth(String entry) {
    BigDecimal growth = BigDecimal.ZERO;
    for (SchedulingCheck.Change change : changes) {
      for (String pod : change.pods()) {
        // The pod may have defaults from a LimitRange, or an earlier change that is not complete.
        SchedulingConstraints current =
            facts
                .pod(observed.resource().key().namespace(), pod)
                .map(found -> SchedulingConstraints.read(found.map("spec")))
                .orElse(change.before());
        growth = growth.add(change.after().quotaUsage(entry)).subtract(current.quotaUsage(entry));
      }
    }
    return growth;
  }

  /** These pods are deleted before the rollout. */
  private BigDecimal usedByPreflights(String entry) {
    return preflights.stream()
        .filter(
            one ->
                observed
                    .preflight()
                    .pod(one.name())
                    .filter(pod -> pod.server() != ServerContainerState.ENDED)
                    .isPresent())
        .map(one -> SchedulingConstraints.read(one.manifest().body().map("spec")).quotaUsage(entry))
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private static BigDecimal amount(JsonObject quota, String field, String entry) {
    return quota.text("status", field, entry).flatMap(Quantity::parse).orElse(BigDecimal.ZERO);
  }
}
