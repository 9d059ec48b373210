package io.acko.domain.admission.rules;

import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.aerospike.validation.ConfigValue;
import io.acko.domain.aerospike.validation.ParsedConfigSection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Warns about the server setting {@code cgroup-mem-tracking}, which makes the server take the
 * container's memory limit into account.
 *
 * <p>The operator does not enable the setting itself. When the setting is on, the server counts the
 * page cache as used memory. The server may then stop writes although the page cache could be
 * freed.
 */
final class MemoryTrackingRules {
  private static final String TRACKING = "cgroup-mem-tracking";
  private static final ServerVersion SINCE = new ServerVersion(8, 1, 2);

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.warning(
              "memory-limit-not-tracked",
              CapacityRules.MEMORY,
              "{} is not seen by stop-writes-sys-memory-pct, so a growing index gets the "
                  + "server OOM-killed instead of stopping writes",
              "set aerospikeConfig.service.cgroup-mem-tracking: true{}",
              RackStorageLayout.each(MemoryTrackingRules::notTracked)),
          ValidationRule.warning(
              "page-cache-tracked",
              "spec.aerospikeConfig.namespaces[*].storage-engine",
              "uses the page cache, which cgroup-mem-tracking counts as used memory, so "
                  + "writes can stop although memory is available",
              "{}, or set cgroup-mem-tracking: false",
              RackStorageLayout.each(MemoryTrackingRules::pageCacheTracked)));

  private MemoryTrackingRules() {}

  /**
   * Reports a memory limit that the server does not track. An explicit {@code false} is the user's
   * decision, and is not reported.
   */
  private static Stream<RuleMatch> notTracked(RackStorageLayout rack) {
    boolean supported = ServerVersion.ofImage(rack.input().cluster().image()).compareTo(SINCE) >= 0;
    String also =
        rack.engines().stream().anyMatch(MemoryTrackingRules::hasCachedFiles)
            ? ", and direct-files: true in each storage-engine with a file"
            : "";
    return CapacityRules.memoryLimit(rack.input())
        .ifPresent()
        .filter(_ -> supported && tracking(rack).isEmpty())
        .map(limit -> limit.invalid(also));
  }

  private static Stream<RuleMatch> pageCacheTracked(RackStorageLayout rack) {
    if (!CapacityRules.memoryLimit(rack.input()).isPresent()
        || !tracking(rack).equals(Optional.of("true"))) {
      return Stream.empty();
    }
    return rack.engines().stream()
        .filter(engine -> hasCachedFiles(engine) || engine.isTrue("read-page-cache"))
        .map(
            engine ->
                RuleMatch.missing(
                    rack.path(engine.path()),
                    hasCachedFiles(engine) ? "set direct-files: true" : "remove read-page-cache"));
  }

  private static boolean hasCachedFiles(ParsedConfigSection engine) {
    return engine.has("file") && !engine.isTrue("direct-files");
  }

  private static Optional<String> tracking(RackStorageLayout rack) {
    return rack.entry(List.of("service"), TRACKING).map(ConfigValue::canonical);
  }
}
