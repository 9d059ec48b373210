package io.acko.adapters.simulation.aerospike.conf;

import java.util.Optional;
import java.util.Set;

/** The runtime configuration of simulated servers with minimal configuration files. */
final class MinimalServers {
  /** Parameters that {@code get-config} never reports. */
  static final Set<String> NEVER_REPORTED =
      Set.of(
          "mod-lua/allow-unsafe-lua",
          "mod-lua/cache-enabled",
          "mod-lua/user-path",
          "service/feature-key-file");

  private static final String FILE =
      """
      service {
        cluster-name demo
      }
      network {
        service {
          port 3000
        }
        heartbeat {
          mode mesh
          port 3002
        }
        fabric {
          port 3001
        }
      }
      namespace test {
        storage-engine memory {
          data-size 512M
        }
      }
      namespace backed {
        storage-engine memory {
          file /data/backed
          filesize 1G
        }
      }
      namespace disk {
        storage-engine device {
          file /data/disk
          filesize 1G
        }
      }
      mod-lua {
      }
      """;

  private static final RuntimeSettings SETTINGS =
      new RuntimeSettings(ServerConf.unchecked(FILE), "A1", HostEnvironment.GOOD);

  private MinimalServers() {}

  /** Returns the reported value of {@code context/name}, if any. */
  static Optional<String> reported(String place) {
    int slash = place.lastIndexOf('/');
    String context = place.substring(0, slash);
    String name = place.substring(slash + 1);
    return switch (context) {
      case "service" -> SETTINGS.service().get(name);
      case "namespace" -> namespace("test").get(name);
      // flush-size applies only with storage backing.
      case "namespace.memory" -> namespace("backed").get("storage-engine." + name);
      case "namespace.device" -> namespace("disk").get("storage-engine." + name);
      case "namespace.geo2dsphere-within" -> namespace("test").get("geo2dsphere-within." + name);
      case "namespace.set" -> SETTINGS.set("test", "demo").get(name);
      default ->
          context.startsWith("network.")
              ? SETTINGS.network().get(context.substring("network.".length()) + "." + name)
              : Optional.empty();
    };
  }

  private static KeyValues namespace(String name) {
    return SETTINGS.namespace(name).orElseThrow();
  }
}
