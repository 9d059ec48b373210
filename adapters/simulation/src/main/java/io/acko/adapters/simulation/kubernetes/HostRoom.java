package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.document.MapValue;
import java.util.Optional;

/**
 * What a host has to give.
 *
 * @param pods how many it takes
 * @param taint the key of its {@code NoSchedule} taint, if it has one
 */
public record HostRoom(int pods, Optional<String> taint) {

  /** A host that takes whatever comes. */
  public static final HostRoom AMPLE = new HostRoom(110, Optional.empty());

  /** One that the pods of others have filled. */
  public static final HostRoom FULL = new HostRoom(0, Optional.empty());

  /** One with room, for those who tolerate this key. */
  public static HostRoom tainted(String key) {
    return new HostRoom(AMPLE.pods, Optional.of(key));
  }

  /** Whether a pod of this spec fits beside so many others. */
  boolean takes(MapValue spec, long others) {
    return others < pods && taint.stream().allMatch(key -> tolerates(spec, key));
  }

  /** A toleration without a key is one of every taint. */
  private static boolean tolerates(MapValue spec, String key) {
    return spec.list("tolerations").maps().stream()
        .anyMatch(one -> one.text("key").orElse(key).equals(key));
  }
}
