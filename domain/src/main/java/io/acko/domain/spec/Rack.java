package io.acko.domain.spec;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A group of pods with common scheduling constraints, which runs as one StatefulSet.
 *
 * <p>Aerospike Community Edition ignores racks when it places the replicas of a record. All
 * replicas can therefore be in one rack, unless the rack has fewer pods than there are replicas.
 *
 * @param id 0 for the implicit rack of a cluster without {@code rackConfig}, else at least 1
 * @param placement the node labels that the rack's pods require
 * @param aerospikeConfig the rack's settings, which are merged over the cluster's configuration
 * @param storage replaces the cluster's storage for this rack
 */
public record Rack(
    int id,
    SortedMap<String, String> placement,
    JsonObject aerospikeConfig,
    Optional<Storage> storage,
    PodOverrides podOverrides) {

  /** The node label that {@code nodeName} selects. */
  public static final String HOSTNAME_LABEL = "kubernetes.io/hostname";

  /** The node label that {@code zone} selects. */
  public static final String ZONE_LABEL = "topology.kubernetes.io/zone";

  private static final String FACTOR = "replication-factor";

  /** The only rack of a cluster that configures no racks. */
  public static final Rack IMPLICIT = withDefaults(0);

  /**
   * A rack's {@code podSpec}. A field that is present, even empty, replaces the same field of the
   * cluster.
   *
   * @param document the JSON that was parsed, as input of the pod spec hash
   */
  public record PodOverrides(
      Optional<JsonObject> affinity,
      Optional<JsonArray> tolerations,
      Optional<JsonObject> nodeSelector,
      JsonObject document) {

    static PodOverrides read(JsonObject pod) {
      return new PodOverrides(
          pod.optionalMap("affinity"),
          pod.get("tolerations").map(JsonValue::asList),
          pod.optionalMap("nodeSelector"),
          pod);
    }
  }

  public Rack {
    placement = ImmutableSortedMap.copyOf(placement);
  }

  /** A rack that overrides nothing. */
  public static Rack withDefaults(int id) {
    return read(JsonObject.of("id", JsonValue.of(id)));
  }

  /**
   * Returns a copy of this rack with the replication factors of the new spec. When a rack is
   * removed, its remaining pods need the new factors, because Aerospike nodes with different
   * factors cannot form a cluster (server 8.1.2).
   */
  public Rack withFactorsOf(ClusterSpec spec) {

    JsonObject desired =
        spec.aerospikeConfig()
            .orElse(JsonObject.EMPTY)
            .overlaidBy(spec.racks().getFirst().aerospikeConfig());
    JsonObject changed =
        NamespaceSections.change(aerospikeConfig, own -> withFactorIn(desired, own));
    return new Rack(id, placement, changed, storage, podOverrides);
  }

  private static JsonObject withFactorIn(JsonObject config, JsonObject namespace) {
    return NamespaceSections.in(config)
        .filter(other -> other.get("name").equals(namespace.get("name")))
        .findFirst()
        .orElse(namespace)
        .get(FACTOR)
        .map(factor -> namespace.with(FACTOR, factor))
        .orElseGet(() -> namespace.without(FACTOR));
  }

  static Rack read(JsonObject rack) {
    SortedMap<String, String> placement = new TreeMap<>();
    rack.text("zone").ifPresent(zone -> placement.put(ZONE_LABEL, zone));
    rack.text("region").ifPresent(region -> placement.put("topology.kubernetes.io/region", region));
    rack.text("nodeName").ifPresent(node -> placement.put(HOSTNAME_LABEL, node));
    rack.text("rackLabel").ifPresent(label -> placement.put(ObjectNames.RACK_LABEL, label));
    return new Rack(
        rack.integer("id").orElse(0),
        placement,
        rack.map("aerospikeConfig"),
        rack.optionalMap("storage").map(Storage::read),
        PodOverrides.read(rack.map("podSpec")));
  }
}
