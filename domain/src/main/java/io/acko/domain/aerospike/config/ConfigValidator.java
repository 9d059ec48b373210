package io.acko.domain.aerospike.config;

import io.acko.domain.aerospike.validation.ConfigValidationResult;
import io.acko.domain.failure.Finding;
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
 * Everything that is to be said of the configurations of a cluster, by the table of the image's
 * server version; admission, the reconcile pass and the command line ask here.
 *
 * @param reviews one for each rack, in the order of the racks, up to {@link #MOST_RACKS}
 */
public record ConfigValidator(ClusterSpec spec, List<ConfigValidationResult> reviews) {
  /**
   * How many racks are read, eight for each node that a cluster may have. Each may have a
   * configuration of its own over the whole one of the cluster, so that a document of a megabyte
   * could keep its judge busy for hours.
   */
  public static final int MOST_RACKS = 64;

  private static final String CLUSTER = "spec.aerospikeConfig";

  public ConfigValidator {
    reviews = List.copyOf(reviews);
  }

  /** Reads the configuration of every rack; of too many, which a rule refuses, the first. */
  public static ConfigValidator of(ClusterSpec spec, ObjectNames names) {
    Map<ServerConfig, ConfigValidationResult> known =
        new HashMap<>(); // Most racks have one and the same.
    return new ConfigValidator(
        spec,
        spec.racks().stream()
            .limit(MOST_RACKS)
            .map(rack -> ServerConfig.of(spec, rack))
            .map(config -> known.computeIfAbsent(config, one -> one.review(names, spec)))
            .toList());
  }

  /** The findings of all racks, each once, with the path of what the user wrote. */
  public static List<Finding> findings(ClusterSpec spec, ObjectNames names) {
    return of(spec, names).findings();
  }

  /** The findings of all racks, each once, with the path of what the user wrote. */
  public List<Finding> findings() {
    return IntStream.range(0, reviews.size())
        .boxed()
        .flatMap(
            rack ->
                reviews.get(rack).findings().stream()
                    .map(finding -> finding.withPath(path(rack, finding.path()))))
        .distinct()
        .toList();
  }

  /** Where the user wrote what is at a path of a rack's configuration. */
  public String path(int rack, String path) {
    JsonObject cluster = spec.aerospikeConfig().orElse(JsonObject.EMPTY);
    Rack one = spec.racks().get(rack);
    return isOf(one.aerospikeConfig(), cluster, path)
        ? "spec.rackConfig.racks[" + rack + "].aerospikeConfig." + path
        : CLUSTER + "." + path;
  }

  /**
   * Whether a path leads further in the rack's configuration, or as far: it lies over the other.
   */
  private static boolean isOf(JsonObject rack, JsonObject cluster, String path) {
    FieldPath at = FieldPath.parse(path);
    int inRack = at.reach(rack);
    return inRack > 0 && inRack >= at.reach(cluster);
  }
}
