package io.acko.domain.policy.preflight;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.Quantity;
import io.acko.domain.manifest.SchedulingConstraints;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.SchedulingFacts;
import io.acko.domain.observation.ServerContainerState;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether the ResourceQuotas have room for pods that replace running ones. The API server
 * cannot answer that, because it also counts the running pods.
 */
record QuotaCheck(
    ObservedCluster observed,
    SchedulingFacts facts,
    List<Preflight> preflights,
    List<SchedulingCheck.Change> changes) {

  private static final Pattern EXCEEDED =
      Pattern.compile("exceeded quota: \\S+, requested: (\\S+), used: (\\S+), limited: (\\S+)");

  /**
   * Returns whether the quotas will admit the replacement of a pod once the old pod is gone.
   *
   * <p>The API server's rejection has exact figures, including defaults and injected containers,
   * but only for the first quota that is exceeded. The other quotas are compared with the pod
   * template.
   *
   * @param rejection such as {@code exceeded quota: team, requested: pods=1, used: pods=3, limited:
   *     pods=3}
   */
  static boolean admitsSuccessor(PodPlacement placement, String rejection) {
    Matcher quoted = EXCEEDED.matcher(rejection);
    if (!quoted.find()) {
      return false;
    }
    SchedulingConstraints running = placement.change().before();
    JsonObject status =
        JsonObject.of("used", amounts(quoted.group(2))).with("hard", amounts(quoted.group(3)));
    JsonObject requested = amounts(quoted.group(1));
    return fits(
            JsonObject.of("status", status),
            running,
            entry -> requested.text(entry).flatMap(Quantity::parse).orElse(BigDecimal.ZERO))
        && withoutScopes(placement.facts())
            .allMatch(quota -> fits(quota, running, placement.change().after()::quotaUsage));
  }

  /**
   * Returns whether a rejection shows that the Kubernetes namespace already uses more than a quota
   * allows. A stopped pod may then not be created again.
   */
  static boolean isOverdrawn(String rejection) {
    Matcher quoted = EXCEEDED.matcher(rejection);
    if (!quoted.find()) {
      return false;
    }
    JsonObject limits = amounts(quoted.group(3));
    return amounts(quoted.group(2)).texts().entrySet().stream()
        .anyMatch(
            used ->
                limits
                    .text(used.getKey())
                    .filter(limit -> Quantity.isLarger(used.getValue(), limit))
                    .isPresent());
  }

  /**
   * Returns whether the quota has room for the {@code needed} amounts once the running pod is gone.
   * A quota that is already exceeded still admits a pod that uses none of that resource.
   */
  private static boolean fits(
      JsonObject quota, SchedulingConstraints running, Function<String, BigDecimal> needed) {
    return quota.map("status").map("hard").entries().keySet().stream()
        .filter(entry -> needed.apply(entry).signum() > 0)
        .allMatch(
            entry ->
                amount(quota, "used", entry)
                        .subtract(running.quotaUsage(entry))
                        .add(needed.apply(entry))
                        .compareTo(amount(quota, "hard", entry))
                    <= 0);
  }

  /** Parses a list such as {@code pods=3,requests.memory=1Gi}. */
  private static JsonObject amounts(String list) {
    JsonObjectBuilder amounts = JsonObject.build();
    for (String pair : list.split(",")) {
      int equals = pair.indexOf('=');
      amounts.put(pair.substring(0, Math.max(0, equals)), pair.substring(equals + 1));
    }
    return amounts.build();
  }

  /**
   * Returns the quotas without scopes. A quota with scopes might not apply to the database pods.
   */
  private static Stream<JsonObject> withoutScopes(SchedulingFacts facts) {
    return facts.quotas().stream()
        .filter(quota -> quota.map("spec").list("scopes").items().isEmpty())
        .filter(quota -> quota.map("spec").map("scopeSelector").isEmpty());
  }

  /** Describes the first quota limit that would be exceeded once all pods have the changes. */
  Optional<String> obstacle() {
    return withoutScopes(facts)
        .flatMap(
            quota ->
                quota.map("status").map("hard").entries().keySet().stream()
                    .flatMap(entry -> shortage(quota, entry).stream()))
        .findFirst();
  }

  private Optional<String> shortage(JsonObject quota, String entry) {
    BigDecimal growth = growth(entry);
    BigDecimal needed = growth.signum() > 0 ? growth.add(ofMissingMembers(entry)) : growth;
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
        // Prefer the running pod to the spec. The pod may have defaults from a LimitRange, or the
        // values of an unfinished earlier change.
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

  /** A member whose pod is being recreated uses no quota at the moment, but needs it again. */
  private BigDecimal ofMissingMembers(String entry) {
    Set<String> members =
        observed
            .storedState()
            .disruption()
            .lastStable()
            .map(stable -> Set.copyOf(stable.pods().keySet()))
            .orElse(Set.of());
    return changes.stream()
        .flatMap(
            change ->
                change.pods().stream()
                    .filter(pod -> members.contains(pod) && observed.pod(pod).isEmpty())
                    .map(_ -> change.before().quotaUsage(entry)))
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  /**
   * Returns the quota that the preflight pods use. It counts as free, because they are deleted
   * before the rollout.
   */
  private BigDecimal usedByPreflights(String entry) {
    return preflights.stream()
        .flatMap(one -> one.created().stream())
        .filter(
            manifest ->
                observed
                    .preflight()
                    .pod(manifest.ref().name())
                    .filter(pod -> pod.server() != ServerContainerState.ENDED)
                    .isPresent())
        // The stored pod also has the defaults of a LimitRange, and injected containers.
        .map(
            manifest ->
                facts
                    .pod(observed.resource().key().namespace(), manifest.ref().name())
                    .orElse(manifest.body()))
        .map(pod -> SchedulingConstraints.read(pod.map("spec")).quotaUsage(entry))
        .reduce(BigDecimal.ZERO, BigDecimal::add);
  }

  private static BigDecimal amount(JsonObject quota, String field, String entry) {
    return quota.text("status", field, entry).flatMap(Quantity::parse).orElse(BigDecimal.ZERO);
  }
}
