package io.acko.adapters.simulation.aerospike;

import io.acko.adapters.simulation.aerospike.AgentServer.Setting;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.manifest.MigrationAgent;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Simulates the task {@code await-fill} of {@link MigrationAgent}, which ends the raised {@code
 * min-cluster-size} of a member that has started without its records.
 */
final class FillWatch {
  private static final Setting MINIMUM =
      new Setting(Optional.empty(), ServerConfig.MIN_CLUSTER_SIZE);

  private final AgentServer server;
  private final Supplier<Optional<Integer>> normalMinimum;
  private final Optional<Integer> raised;
  private Optional<String> earlierKey = Optional.empty();

  /**
   * Watches a server that has just started.
   *
   * @param isMember whether the ConfigMap lists the pod. Otherwise only the operator lowers its
   *     minimum
   * @param normalMinimum reads the minimum from the pod's copy of the ConfigMap
   */
  FillWatch(AgentServer server, boolean isMember, Supplier<Optional<Integer>> normalMinimum) {
    this.server = server;
    this.normalMinimum = normalMinimum;
    int own = server.get(MINIMUM);
    this.raised = normalMinimum.get().filter(normal -> isMember && normal < own).map(_ -> own);
  }

  /** Does what the script does once a second, and returns whether the server has been filled. */
  boolean poll() {
    Optional<String> key =
        server.isStable() ? Optional.of(server.statistics().key()) : Optional.empty();
    boolean isFilled = key.isPresent() && key.equals(earlierKey);
    earlierKey = key;
    int present = server.get(MINIMUM);
    if (isFilled && raised.equals(Optional.of(present))) {
      normalMinimum
          .get()
          .filter(normal -> normal < present)
          .ifPresent(normal -> server.set(MINIMUM, normal));
    }
    return isFilled;
  }
}
