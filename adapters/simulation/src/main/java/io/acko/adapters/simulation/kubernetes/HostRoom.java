package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.cluster.Quantity;
import io.acko.domain.document.MapValue;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/**
 * What a host has to give.
 *
 * @param pods how many it takes
 * @param memory in bytes, for what their containers request together
 * @param taint the key of its {@code NoSchedule} taint, if it has one
 */
public record HostRoom(int pods, long memory, Optional<String> taint) {

  /** A host that takes whatever comes. */
  public static final HostRoom AMPLE = new HostRoom(110, Long.MAX_VALUE, Optional.empty());

  /** One that the pods of others have filled. */
  public static final HostRoom FULL = new HostRoom(0, 0, Optional.empty());

  /** One with room, for those who tolerate this key. */
  public static HostRoom tainted(String key) {
    return new HostRoom(AMPLE.pods, AMPLE.memory, Optional.of(key));
  }

  /** Whether a pod of this spec fits beside those of others. */
  boolean takes(MapValue spec, List<MapValue> others) {
    return others.size() < pods
        && requested(spec) + others.stream().mapToLong(HostRoom::requested).sum() <= memory
        && taint.stream().allMatch(key -> tolerates(spec, key));
  }

  private static long requested(MapValue spec) {
    return spec.list("containers").maps().stream()
        .flatMap(
            one -> one.text("resources", "requests", "memory").flatMap(Quantity::parse).stream())
        .mapToLong(BigDecimal::longValue)
        .sum();
  }

  /** A toleration without a key is one of every taint. */
  private static boolean tolerates(MapValue spec, String key) {
    return spec.list("tolerations").maps().stream()
        .anyMatch(one -> one.text("key").orElse(key).equals(key));
  }
}
