package io.acko.domain.aerospike.config;

import io.acko.domain.aerospike.validation.ConfigValidationResult;
import io.acko.domain.failure.ValidationFinding;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Validates the Aerospike configuration of every rack against the parameter table for the image's
 * version.
 *
 * <p>The parameter table lists what a server version accepts in {@code aerospike.conf}.
 *
 * @param results one result per rack, in rack order
 */
public record ConfigValidator(ClusterSpec spec, List<ConfigValidationResult> results) {

  private static final String CLUSTER = "spec.aerospikeConfig";

  public ConfigValidator {
    results = List.copyOf(results);
  }

  /** Parses and validates the configuration of each rack. */
  public static ConfigValidator of(ClusterSpec spec, ObjectNames names) {
    Map<ServerConfig, ConfigValidationResult> known =
        new HashMap<>(); // Most racks share one configuration.
    return new ConfigValidator(
        spec,
        spec.racks().stream()
            .map(rack -> ServerConfig.of(spec, rack))
            .map(config -> known.computeIfAbsent(config, one -> one.validate(names, spec)))
            .toList());
  }

  /** Returns the distinct findings of all racks, with their paths in the resource. */
  public static List<ValidationFinding> findings(ClusterSpec spec, ObjectNames names) {
    return of(spec, names).findings();
  }

  /** Returns the distinct findings of all racks, with their paths in the resource. */
  public List<ValidationFinding> findings() {
    return IntStream.range(0, results.size())
        .boxed()
        .flatMap(
            rack ->
                results.get(rack).findings().stream()
                    .map(finding -> finding.withPath(path(rack, finding.path()))))
        .distinct()
        .toList();
  }

  /**
   * Converts a path in a rack's effective configuration to the path where the user set the value.
   */
  public String path(int rack, String path) {
    return path(spec, rack, path);
  }

  /** Like {@link #path(int, String)}, without validating the configuration. */
  public static String path(ClusterSpec spec, int rack, String path) {
    JsonObject cluster = spec.aerospikeConfig().orElse(JsonObject.EMPTY);
    Rack one = spec.racks().get(rack);
    return isSetByRack(one.aerospikeConfig(), cluster, path)
        ? "spec.rackConfig.racks[" + rack + "].aerospikeConfig." + path
        : CLUSTER + "." + path;
  }

  /**
   * Returns whether a path belongs to the rack's configuration rather than the cluster's. The rack
   * overrides the cluster. So the path belongs to the rack if the rack's configuration contains at
   * least as many leading segments of the path as the cluster's configuration, and at least one.
   *
   * <p>For example, {@code service.proto-fd-max} belongs to the cluster if the cluster sets it and
   * the rack sets only other parameters of {@code service}.
   */
  private static boolean isSetByRack(JsonObject rack, JsonObject cluster, String path) {
    FieldPath at = FieldPath.parse(path);
    int inRack = at.existingSteps(rack);
    return inRack > 0 && inRack >= at.existingSteps(cluster);
  }
}
