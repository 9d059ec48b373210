package io.acko.adapters.testkit.driver;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.data.DataPath.Read;
import io.acko.adapters.simulation.aerospike.data.DataPath.Write;
import java.util.Locale;

/** Drives the Aerospike model in tests, either over TCP or in virtual time. */
public interface ClusterDriver extends AutoCloseable {
  /** The response returned when the server is not listening. */
  String REFUSED = "connection refused";

  /** Starts or restarts a server with its storage. */
  void start(String id, String conf);

  /** Sets the host properties for servers started later. */
  void machine(HostEnvironment facts);

  /** Sets how long each request to a server is queued. */
  void queue(String id, long millis);

  /** Stops a server as SIGTERM does. */
  void stop(String id);

  /** Stops a server as SIGKILL does. */
  void kill(String id);

  /** Erases the storage of a stopped server. */
  void wipe(String id);

  void advance(long millis);

  String ask(String id, String command);

  Write write(String through, String set, String key, String value);

  default Write write(String through, String key, String value) {
    return write(through, "", key, value);
  }

  Read read(String through, String key);

  @Override
  void close();

  /**
   * Returns a server's address. It differs per process, so that concurrent builds do not collide.
   */
  static String address(String id) {
    return "127." + (8 + ProcessHandle.current().pid() % 90) + ".77." + Integer.parseInt(id, 16);
  }

  /** Returns a configuration with one namespace and the first three servers as seeds. */
  static String conf(String id, int replicationFactor, boolean onFile) {
    String storage =
        onFile ? "device {\n file /data/test\n filesize 1G" : "memory {\n data-size 1G";
    return """
    service {
      cluster-name lab
      node-id %s
    }
    network {
      service {
        port 3000
      }
      heartbeat {
        mode mesh
        port 3002
        mesh-seed-address-port %s 3002
        mesh-seed-address-port %s 3002
        mesh-seed-address-port %s 3002
      }
      fabric {
        port 3001
      }
    }
    namespace test {
      replication-factor %d
      storage-engine %s
      }
    }
    """
        .formatted(
            id.toLowerCase(Locale.ROOT),
            address("A1"),
            address("A2"),
            address("A3"),
            replicationFactor,
            storage);
  }
}
