package io.acko.domain.aerospike.config;

import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.NamespaceSections;
import java.util.List;

/**
 * Finds the namespaces in which an old copy of a record can replace a newer one (server 8.1.2).
 *
 * <p>When an Aerospike node returns, the cluster may have two copies of a record. By default it
 * keeps the copy with the higher generation, which is the number of updates. If a client has
 * deleted the record and written it again in the meantime, the count has restarted at 1. The old
 * copy then wins.
 */
public final class ConflictResolution {
  /** The namespace parameter. */
  public static final String SETTING = "conflict-resolution-policy";

  /**
   * The description of the risk, for messages. It follows the name of a namespace that resolves
   * conflicts by generation.
   */
  public static final String RISK =
      "resolves conflicts by generation, so a key that is deleted and rewritten while a pod is down can get its old value back";

  /** The advice that tells the user how to remove the {@link #RISK}. */
  public static final String REMEDY =
      "set conflict-resolution-policy: last-update-time in the namespace, and keep the clocks of the Kubernetes nodes synchronized";

  /** The value with which the later write wins. */
  public static final String BY_TIME = "last-update-time";

  /** The server's default, with which the copy with more updates wins. */
  public static final String BY_GENERATION = "generation";

  private ConflictResolution() {}

  /**
   * Returns the namespaces that have got {@link #BY_TIME} after a takeover from the Go operator,
   * because no rack sets another policy. The configuration file of an older pod lacks that setting.
   */
  public static List<String> addedByTakeover(ClusterSpec spec, ClusterDefaults defaults) {
    if (!defaults.clocksAgreed()) {
      return List.of();
    }
    List<String> specified =
        ServerConfig.ofRacks(spec)
            .flatMap(config -> config.document().stream())
            .flatMap(NamespaceSections::in)
            .filter(namespace -> !NamespaceDefaults.isUnset(namespace, SETTING))
            // Writing the default into the spec restarts no pod, so an older file still lacks it.
            .filter(namespace -> !namespace.has(SETTING, BY_TIME))
            .map(namespace -> namespace.text("name").orElse(""))
            .toList();
    return ServerConfig.namespaceNames(spec).stream()
        .filter(name -> !specified.contains(name))
        .toList();
  }

  /** Returns the namespaces that resolve conflicts by generation in any rack. */
  public static List<String> byGeneration(ClusterSpec spec, ClusterDefaults defaults) {
    return NamespaceDefaults.namespaces(spec, defaults)
        .filter(
            namespace ->
                ServerConfig.parameter(namespace, SETTING)
                    .flatMap(JsonValue::asText)
                    .orElse(BY_GENERATION)
                    .equals(BY_GENERATION))
        .map(namespace -> namespace.text("name").orElse(""))
        .distinct()
        .toList();
  }
}
