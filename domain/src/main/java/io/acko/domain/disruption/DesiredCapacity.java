package io.acko.domain.disruption;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The room that a server has for one namespace once it has started with the spec. */
record DesiredCapacity(ConfBlock namespace) {

  /** Returns that of a pod; empty if the spec lacks its rack or the namespace. */
  static Optional<DesiredCapacity> of(SafetyContext context, String pod, String name) {
    return context
        .pod(pod)
        .flatMap(found -> context.spec().rack(found.rack()))
        .flatMap(rack -> of(context, rack, name));
  }

  /** Returns that of the pods of a rack; empty if the spec lacks the namespace. */
  static Optional<DesiredCapacity> of(SafetyContext context, Rack rack, String name) {
    ClusterSpec spec = context.spec();
    return ServerConfig.of(spec, rack)
        .withoutSeeds(context.observed().names(), spec)
        .blocks("namespace")
        .stream()
        .filter(block -> block.label().equals(List.of(name)))
        .findFirst()
        .map(DesiredCapacity::new);
  }

  /** Returns the size of its files or its memory; 0 for raw devices. */
  long bytes() {
    long files = count("file");
    return files > 0
        ? files * CapacitySetting.FILE_SIZE.in(namespace)
        : CapacitySetting.DATA_SIZE.in(namespace);
  }

  /** Returns the usage in bytes at which the server evicts records or stops writes. */
  long limitBytes() {
    long percent =
        Stream.of(CapacitySetting.EVICT_USED, CapacitySetting.USED_LIMIT)
            .map(setting -> setting.in(namespace))
            .filter(limit -> limit > 0)
            .reduce(100L, Math::min);
    return bytes() / 100 * percent;
  }

  boolean hasEvictionThreshold() {
    return CapacitySetting.EVICT_USED.in(namespace) > 0
        || CapacitySetting.EVICT_INDEXES_MEMORY.in(namespace) > 0;
  }

  /** Returns how many files or devices it has. */
  long count(String setting) {
    return namespace.block("storage-engine").stream()
        .flatMap(engine -> engine.settings(setting))
        .count();
  }
}
