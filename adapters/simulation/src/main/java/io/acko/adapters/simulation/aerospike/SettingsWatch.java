package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.conf.ConfBlock;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.observation.WaitingServers;
import java.util.Optional;

/**
 * Simulates the function {@code await_response} of the start script, which finds out whether one of
 * the {@link WaitingServers} must start again with other settings.
 */
final class SettingsWatch {
  private final ServerConf used;
  private int outdatedRounds;

  /** Watches a server that has started with this configuration. */
  SettingsWatch(ServerConf used) {
    this.used = used;
  }

  /**
   * Does what the script does after each request that got no response.
   *
   * @param next the configuration with which the server would start now
   */
  boolean requiresRestart(Optional<ServerConf> next) {
    outdatedRounds = next.filter(this::mayLetServerJoin).isPresent() ? outdatedRounds + 1 : 0;
    return outdatedRounds >= WaitingServers.OUTDATED_ROUNDS;
  }

  private boolean mayLetServerJoin(ServerConf next) {
    return minimum(next) < minimum(used)
        || !next.namespaces().stream()
            .map(SettingsWatch::factor)
            .toList()
            .equals(used.namespaces().stream().map(SettingsWatch::factor).toList());
  }

  private static long minimum(ServerConf conf) {
    return conf.root().block("service").number(ServerConfig.MIN_CLUSTER_SIZE, 1);
  }

  private static long factor(ConfBlock namespace) {
    return namespace.number("replication-factor", 2);
  }
}
