package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import java.util.Optional;

/**
 * The scheduling capacity of a Kubernetes node.
 *
 * @param pods the maximum number of pods
 * @param taint the key of its {@code NoSchedule} taint, if any
 */
public record NodeCapacity(int pods, Optional<String> taint) {

  public static final NodeCapacity DEFAULT = new NodeCapacity(110, Optional.empty());

  public static final NodeCapacity FULL = new NodeCapacity(0, Optional.empty());

  public static NodeCapacity tainted(String key) {
    return new NodeCapacity(DEFAULT.pods, Optional.of(key));
  }

  /** Whether a pod with this spec fits next to the given number of pods. */
  boolean fits(JsonObject spec, long others) {
    return others < pods && taint.stream().allMatch(key -> tolerates(spec, key));
  }

  /** A toleration without a key matches every taint. */
  private static boolean tolerates(JsonObject spec, String key) {
    return spec.list("tolerations").maps().stream()
        .anyMatch(one -> one.text("key").orElse(key).equals(key));
  }
}
