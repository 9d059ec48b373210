package io.acko.adapters.aerospike.info;

import java.util.List;
import java.util.stream.Collectors;

/** Builds the aerospike.conf of a real test node. */
final class ServerConfFile {
  private ServerConfFile() {}

  /**
   * Returns the configuration of a mesh node with a small in-memory namespace.
   *
   * @param service extra lines for the service section
   * @param rest extra sections
   */
  static String of(String nodeId, String service, String address, List<String> seeds, String rest) {
    return """
        service {
          cluster-name lab
          node-id %s
          proto-fd-max 1024
          %s
        }
        logging {
          console {
            context any warning
          }
        }
        network {
          service {
            address %s
            port 3000
            %s
          }
          heartbeat {
            mode mesh
            address %s
            port 3002
        %s
          }
          fabric {
            address %s
            port 3001
          }
        }
        namespace test {
          replication-factor 2
          storage-engine memory {
            data-size 512M
          }
        }
        %s
        """
        .formatted(
            nodeId, service, address, accessAddress(address), address, lines(seeds), address, rest);
  }

  /** The server advertises a loopback address only if it is configured as the access address. */
  private static String accessAddress(String address) {
    return address.startsWith("127.") ? "access-address " + address : "";
  }

  private static String lines(List<String> seeds) {
    return seeds.stream()
        .map(seed -> "    mesh-seed-address-port " + seed + " 3002")
        .collect(Collectors.joining("\n"));
  }
}
