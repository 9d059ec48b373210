package io.acko.domain.aerospike.config;

import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;

/**
 * The default {@code allow-unsafe-lua false}, which keeps user-defined functions away from the
 * operating system.
 *
 * <p>The default is not in the ConfigMap, because a server before 8.0.0.17 or 8.1.2.2 aborts on the
 * setting, and an image's tag may not tell the version. The init container asks the server for its
 * version, and adds the setting unless the file has it.
 */
public final class LuaSandbox {
  /** The variable that tells the init container to add the default. */
  public static final String VARIABLE = "ACKO_SANDBOX_LUA";

  public static final String SECTION = "mod-lua";
  public static final String SETTING = "allow-unsafe-lua";

  private LuaSandbox() {}

  /** Returns whether the servers have the setting, but neither the spec nor a default sets it. */
  public static boolean isMissing(ClusterSpec spec, ClusterDefaults defaults) {
    if (defaults.sandboxesLua()) {
      return false;
    }
    ServerVersion version = ServerVersion.ofImage(spec.image());
    // From 8.2 on, the server's own default is false.
    boolean isOptional =
        version.major() == 8
            && switch (version.minor()) {
              case 0 -> version.compareTo(new ServerVersion(8, 0, 0, 17)) >= 0;
              case 1 -> version.compareTo(new ServerVersion(8, 1, 2, 2)) >= 0;
              default -> false;
            };
    return isOptional
        && ServerConfig.ofRacks(spec)
            .anyMatch(config -> isUnset(config.document().orElse(JsonObject.EMPTY)));
  }

  /** Returns a configuration with what the init container adds. */
  static JsonObject addTo(JsonObject config, ClusterDefaults defaults) {
    return defaults.sandboxesLua() && isUnset(config)
        ? config.with(SECTION, config.map(SECTION).with(SETTING, JsonValue.of(false)))
        : config;
  }

  private static boolean isUnset(JsonObject config) {
    return config.at(SECTION, SETTING).stream().allMatch(JsonValue::isEmpty);
  }
}
