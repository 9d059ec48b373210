package io.acko.adapters.simulation.aerospike;

import io.acko.domain.aerospike.info.MigrationRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The view of a server that the migration agent and its preStop hook need. This interface lets the
 * same test cases run against both the real script and its model.
 */
public interface AgentServer {
  /** {@code migrate-max-num-incoming}. Its reserved values are requests to the agent. */
  Setting LIMIT = new Setting(Optional.empty(), MigrationRequest.INCOMING);

  Setting THREADS = new Setting(Optional.empty(), MigrationRequest.THREADS);

  /** A dynamic parameter. If the namespace is empty, the parameter is in the service context. */
  record Setting(Optional<String> namespace, String name) {
    /** Returns {@code migrate-sleep} of a namespace. */
    public static Setting sleepOf(String namespace) {
      return new Setting(Optional.of(namespace), MigrationRequest.SLEEP);
    }
  }

  /**
   * The part of the response to {@code statistics} that the agent reads.
   *
   * @param size the number of Aerospike nodes in the cluster
   * @param key the cluster key
   * @param migrates whether the server has migrations left
   */
  record Statistics(int size, String key, boolean migrates, Duration uptime) {}

  int get(Setting setting);

  void set(Setting setting, int value);

  List<String> namespaces();

  Statistics statistics();

  /**
   * Returns whether the info command {@code cluster-stable} succeeds with {@code
   * ignore-migrations=false}.
   */
  boolean isStable();

  boolean isRunning();
}
