package io.acko.adapters.simulation.aerospike;

import io.acko.domain.aerospike.info.MigrationRequest;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What the migration agent and its hook see of a server. With it, one table of test cases runs both
 * the script and its model.
 */
public interface AgentServer {
  Setting LIMIT = new Setting(Optional.empty(), MigrationRequest.INCOMING);
  Setting THREADS = new Setting(Optional.empty(), MigrationRequest.THREADS);

  /** A dynamic parameter of a namespace, or else of the service. */
  record Setting(Optional<String> namespace, String name) {
    /** Returns {@code migrate-sleep} of a namespace. */
    public static Setting sleepOf(String namespace) {
      return new Setting(Optional.of(namespace), MigrationRequest.SLEEP);
    }
  }

  /** The part of the response to {@code statistics} that the agent reads. */
  record Statistics(int size, String key, boolean migrates, Duration uptime) {}

  int get(Setting setting);

  void set(Setting setting, int value);

  List<String> namespaces();

  Statistics statistics();

  /** Returns whether {@code cluster-stable} succeeds without ignoring migrations. */
  boolean isStable();

  boolean isRunning();
}
