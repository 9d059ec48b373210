package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.Quantity;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.topology.PodSeparation;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The parts of a pod spec that decide where the pod can run. Preferences are left out.
 *
 * @param nodeAffinity the node affinity that must be met, with its {@code nodeSelectorTerms}; empty
 *     if the pod requires no node affinity
 * @param podAffinity the pod affinity rules that must be met
 * @param podAntiAffinity the pod anti-affinity rules that must be met
 * @param spread the topology spread constraints that keep a pod from being scheduled
 * @param requests the amount of each resource that the whole pod requests. The resource {@code
 *     pods} is always 1
 * @param limits the limits of the whole pod. They matter only for a ResourceQuota
 */
public record SchedulingConstraints(
    JsonObject nodeSelector,
    JsonObject nodeAffinity,
    List<JsonObject> podAffinity,
    List<JsonObject> podAntiAffinity,
    List<JsonObject> tolerations,
    List<JsonObject> spread,
    Optional<String> priorityClass,
    SortedMap<String, BigDecimal> requests,
    SortedMap<String, BigDecimal> limits) {
  static final String REQUIRED = PodSeparation.REQUIRED;

  /** Reads the spec of a pod or a pod template. */
  public static SchedulingConstraints read(JsonObject podSpec) {
    JsonObject affinity = podSpec.map("affinity");
    return new SchedulingConstraints(
        podSpec.map("nodeSelector"),
        affinity.map("nodeAffinity").map(REQUIRED),
        affinity.objects("podAffinity", REQUIRED).toList(),
        affinity.objects("podAntiAffinity", REQUIRED).toList(),
        podSpec.list("tolerations").maps(),
        podSpec
            .objects("topologySpreadConstraints")
            .filter(one -> !one.has("whenUnsatisfiable", "ScheduleAnyway"))
            .toList(),
        podSpec.nonEmptyText("priorityClassName"),
        requestsOf(podSpec),
        total(podSpec, resources -> resources.map("limits")));
  }

  /** Returns the constraints that a valid spec gives the pods of a rack. */
  public static SchedulingConstraints of(
      ObjectNames names, ClusterSpec spec, Rack rack, DefaultSecurityContext security) {
    return read(
        new PodTemplate(names, spec, rack, Optional.empty(), security, AgentImage.UNKNOWN)
            .podSpec());
  }

  /**
   * Returns the constraints of a rack in the last applied spec; empty if no applied spec contains
   * the rack.
   */
  public static Optional<SchedulingConstraints> applied(
      ClusterResource owner, int rack, DefaultSecurityContext security) {
    return owner
        .appliedSpec()
        .flatMap(spec -> spec.rack(rack).map(one -> of(owner.names(), spec, one, security)));
  }

  /**
   * Returns the node selector in the form of a node affinity; empty if the pod has no node
   * selector.
   */
  public JsonObject nodeSelectorAsAffinity() {
    if (nodeSelector.isEmpty()) {
      return JsonObject.EMPTY;
    }
    List<JsonObject> labels =
        nodeSelector.texts().entrySet().stream()
            .map(label -> PodScheduling.requirement(label.getKey(), "In", label.getValue()))
            .toList();
    return JsonObject.of(
        "nodeSelectorTerms", JsonArray.of(JsonObject.of("matchExpressions", JsonArray.of(labels))));
  }

  /** Returns a copy that also has these tolerations. */
  public SchedulingConstraints withMoreTolerations(List<JsonObject> more) {
    return new SchedulingConstraints(
        nodeSelector,
        nodeAffinity,
        podAffinity,
        podAntiAffinity,
        Stream.concat(tolerations.stream(), more.stream()).toList(),
        spread,
        priorityClass,
        requests,
        limits);
  }

  /** Returns a copy that has the requests and limits of another pod. */
  public SchedulingConstraints withResourcesOf(SchedulingConstraints other) {
    return new SchedulingConstraints(
        nodeSelector,
        nodeAffinity,
        podAffinity,
        podAntiAffinity,
        tolerations,
        spread,
        priorityClass,
        other.requests,
        other.limits);
  }

  /** Returns the requested amount of a resource. */
  public BigDecimal request(String resource) {
    return requests.getOrDefault(resource, BigDecimal.ZERO);
  }

  /**
   * Returns how much the pod counts against an entry of a ResourceQuota, such as {@code
   * limits.cpu}.
   */
  public BigDecimal quotaUsage(String entry) {
    return entry.startsWith("limits.")
        ? limits.getOrDefault(entry.substring("limits.".length()), BigDecimal.ZERO)
        : request(entry.replaceFirst("^(requests\\.|count/)", ""));
  }

  /**
   * Returns whether the pod tolerates every taint of a Node object that would prevent scheduling.
   */
  public boolean tolerates(JsonObject node) {
    return node.objects("spec", "taints")
        .filter(taint -> !taint.has("effect", "PreferNoSchedule"))
        .allMatch(taint -> tolerations.stream().anyMatch(toleration -> covers(toleration, taint)));
  }

  private static boolean covers(JsonObject toleration, JsonObject taint) {
    boolean isForTaint =
        Stream.of("key", "effect")
            .allMatch(
                field ->
                    toleration
                        .nonEmptyText(field)
                        .map(text -> taint.has(field, text))
                        .orElse(true));
    return isForTaint
        && (toleration.has("operator", "Exists")
            || toleration.nonEmptyText("value").equals(taint.nonEmptyText("value")));
  }

  /**
   * Returns the requests of the whole pod. If a container has a limit but no request, the limit
   * counts as its request. A RuntimeClass adds the overhead.
   */
  private static SortedMap<String, BigDecimal> requestsOf(JsonObject podSpec) {
    SortedMap<String, BigDecimal> requests =
        total(podSpec, resources -> resources.map("limits").overlaidBy(resources.map("requests")));
    merge(requests, podSpec.map("overhead"), BigDecimal::add);
    requests.put("pods", BigDecimal.ONE);
    return requests;
  }

  /**
   * Adds up the resources of a pod's containers. The sum includes the init containers that are
   * sidecars. The other init containers run one at a time, so if one of them needs more than the
   * sum, its amount is the result.
   */
  private static SortedMap<String, BigDecimal> total(
      JsonObject podSpec, UnaryOperator<JsonObject> amounts) {
    SortedMap<String, BigDecimal> total = new TreeMap<>();
    List<JsonObject> init = podSpec.list("initContainers").maps();
    Stream.concat(
            podSpec.objects("containers"),
            init.stream().filter(one -> one.has("restartPolicy", "Always")))
        .forEach(one -> merge(total, amounts.apply(one.map("resources")), BigDecimal::add));
    init.forEach(one -> merge(total, amounts.apply(one.map("resources")), BigDecimal::max));
    return total;
  }

  private static void merge(
      Map<String, BigDecimal> total, JsonObject amounts, BinaryOperator<BigDecimal> combine) {
    amounts
        .texts()
        .forEach(
            (name, text) ->
                Quantity.parse(text).ifPresent(amount -> total.merge(name, amount, combine)));
    total.replaceAll((_, amount) -> amount.stripTrailingZeros());
  }
}
