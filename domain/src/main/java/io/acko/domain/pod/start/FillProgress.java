package io.acko.domain.pod.start;

import io.acko.domain.aerospike.config.ServerConfig;
import java.util.Optional;

/**
 * Decides when a server that started without its records has received them.
 *
 * @param key the cluster key at the last reading, if the cluster was stable and had no migrations
 */
public record FillProgress(Optional<String> key, boolean isFilled) {
  public static final FillProgress BEGIN =
      new FillProgress(Optional.empty(), /* isFilled= */ false);

  /**
   * Takes in a reading. Two in a row must agree, because the server also looks stable for some
   * milliseconds after a change of the cluster.
   */
  public FillProgress after(Optional<String> stableKey) {
    return new FillProgress(stableKey, stableKey.isPresent() && stableKey.equals(key));
  }

  /**
   * The end of a raised {@code min-cluster-size}, which is due after the fill.
   *
   * @param raised the value with which the server has started
   */
  public record Lowering(int raised, int normal) {
    /** Returns empty if the pod has raised nothing, or if the ConfigMap has no lower value. */
    public static Optional<Lowering> of(Optional<Integer> raised, MemberEntries entries) {
      return raised.flatMap(
          own ->
              entries.minimum().filter(normal -> normal < own).map(low -> new Lowering(own, low)));
    }

    /**
     * Returns the info command, or empty if the operator or an administrator has replaced the
     * raised value.
     *
     * @param serviceConfig the response to {@code get-config:context=service}
     */
    public Optional<String> command(String serviceConfig) {
      String setting = ";" + ServerConfig.MIN_CLUSTER_SIZE + "=";
      return (";" + serviceConfig + ";").contains(setting + raised + ";")
          ? Optional.of("set-config:context=service" + setting + normal)
          : Optional.empty();
    }
  }
}
