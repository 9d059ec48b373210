package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import java.util.Optional;

/**
 * What a host has to give.
 *
 * @param pods how many it takes
 * @param taint the key of its {@code NoSchedule} taint, if it has one
 */
public record NodeCapacity(int pods, Optional<String> taint) {

  /** A host that takes whatever comes. */
  public static final NodeCapacity AMPLE = new NodeCapacity(110, Optional.empty());

  /** One that the pods of others have filled. */
  public static final NodeCapacity FULL = new NodeCapacity(0, Optional.empty());

  /** One with room, for those who tolerate this key. */
  public static NodeCapacity tainted(String key) {
    return new NodeCapacity(AMPLE.pods, Optional.of(key));
  }

  /** Whether a pod of this spec fits beside so many others. */
  boolean takes(JsonObject spec, long others) {
    return others < pods && taint.stream().allMatch(key -> tolerates(spec, key));
  }

  /** A toleration without a key is one of every taint. */
  private static boolean tolerates(JsonObject spec, String key) {
    return spec.list("tolerations").maps().stream()
        .anyMatch(one -> one.text("key").orElse(key).equals(key));
  }
}
