package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.Quantity;
import java.util.Optional;

/**
 * The scheduling capacity of a Kubernetes node.
 *
 * @param pods how many pods the node has CPU and memory for. A pod whose containers all set their
 *     CPU and memory requests to 0 fits even beyond this limit, unless the limit is 0
 * @param taint the key of its {@code NoSchedule} taint, if any
 */
public record NodeCapacity(int pods, Optional<String> taint) {

  public static final NodeCapacity DEFAULT = new NodeCapacity(110, Optional.empty());

  public static final NodeCapacity FULL = new NodeCapacity(0, Optional.empty());

  public static final NodeCapacity ONE_POD = new NodeCapacity(1, Optional.empty());

  /**
   * The name of a zone without Kubernetes nodes. A pod that requires this zone cannot be scheduled.
   */
  public static final String EMPTY_ZONE = "empty-zone";

  /** The allocatable memory of every Kubernetes node. */
  public static final String MEMORY = "1Ti";

  public static NodeCapacity tainted(String key) {
    return new NodeCapacity(DEFAULT.pods, Optional.of(key));
  }

  /** Whether a pod with this spec fits next to the given number of pods. */
  boolean fits(JsonObject spec, long others) {
    return (others < pods || (pods > 0 && requestsNothing(spec)))
        && fitsSomeNode(spec)
        && taint.stream().allMatch(key -> tolerates(spec, key));
  }

  /** Whether an empty Kubernetes node without taints could run a pod with this spec. */
  public static boolean fitsSomeNode(JsonObject spec) {
    return !requiresEmptyZone(spec)
        && spec.objects("containers")
            .flatMap(
                one ->
                    one
                        .text("resources", "requests", "memory")
                        .or(() -> one.text("resources", "limits", "memory"))
                        .stream())
            .noneMatch(memory -> Quantity.isLarger(memory, MEMORY));
  }

  private static boolean requestsNothing(JsonObject spec) {
    return spec.objects("containers")
        .map(one -> one.map("resources").map("requests"))
        .allMatch(requests -> requests.has("cpu", "0") && requests.has("memory", "0"));
  }

  private static boolean requiresEmptyZone(JsonObject spec) {
    return spec.map("nodeSelector").entries().containsValue(JsonValue.of(EMPTY_ZONE))
        || spec
            .map("affinity")
            .map("nodeAffinity")
            .map("requiredDuringSchedulingIgnoredDuringExecution")
            .list("nodeSelectorTerms")
            .maps()
            .stream()
            .flatMap(term -> term.list("matchExpressions").maps().stream())
            .anyMatch(one -> one.list("values").texts().contains(EMPTY_ZONE));
  }

  /** A toleration without a key matches every taint. */
  private static boolean tolerates(JsonObject spec, String key) {
    return spec.list("tolerations").maps().stream()
        .anyMatch(one -> one.text("key").orElse(key).equals(key));
  }
}
