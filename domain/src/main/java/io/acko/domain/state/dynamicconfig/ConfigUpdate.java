package io.acko.domain.state.dynamicconfig;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.diff.ChangeImpact;
import io.acko.domain.aerospike.diff.ConfigChangeSet;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ConfigHash;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The difference between the configuration that a pod runs and the desired configuration, and
 * whether applying it needs a restart. The reconcile, the preflight and {@code acko plan} all use
 * this class, so they agree on which pods restart.
 *
 * @param avoidsRestart whether the operator applies the whole change to the running node
 */
public record ConfigUpdate(ConfigChangeSet change, boolean avoidsRestart) {

  /**
   * Returns the updates by pod name. A pod is omitted if it runs the desired configuration, or a
   * configuration that the status does not record.
   *
   * @param pods the pods of the rack
   */
  public static SortedMap<String, ConfigUpdate> of(
      ClusterResource resource, ClusterSpec desired, Rack rack, List<ObservedPod> pods) {
    ServerConfig next = ServerConfig.of(desired, rack);
    SortedMap<String, ConfigUpdate> updates = new TreeMap<>();
    for (ServerConfig from : recorded(resource, rack).filter(one -> !one.equals(next)).toList()) {
      String before = from.hash(resource.names());
      String after = next.hash(resource.names());
      // A pod that was created during the change can have the old pod template with the new
      // configuration file, or the reverse.
      List<String> hashes =
          List.of(before, ConfigHash.of(before, after), ConfigHash.of(after, before));
      Map<Boolean, ConfigUpdate> byConsoleLog = new TreeMap<>();
      for (ObservedPod pod : pods) {
        if (!before.equals(after) && hashes.contains(pod.revision().configHash())) {
          updates.put(
              pod.name(),
              byConsoleLog.computeIfAbsent(
                  // The key says whether the pod's file has the console log that this operator
                  // adds. A pod of the Go operator lacks that log, and has no template hash.
                  !pod.isFromGoOperator(),
                  added ->
                      of(
                          desired.updatesDynamically(resource.names().defaults()),
                          from.changeTo(next, resource.names(), desired, added),
                          from.differsOnlyInMinimumFrom(next))));
        }
      }
    }
    return updates;
  }

  /**
   * An edit without an effect, such as an empty section, restarts no pod in any cluster.
   *
   * <p>An edit of only {@code min-cluster-size} may have to end an outage, so it restarts no pod.
   * It changes the hash only in a cluster from the Go operator.
   */
  public static ConfigUpdate of(boolean isEnabled, ConfigChangeSet change, boolean onlyMinimum) {
    boolean isAllowed =
        isEnabled || change.changes().isEmpty() || onlyLowersFactorsToOne(change) || onlyMinimum;
    return new ConfigUpdate(change, isAllowed && isDynamic(change));
  }

  /**
   * Returns whether the change only lowers replication factors to 1. The operator always sets a new
   * factor on the running nodes, even if dynamic updates are disabled. For this change it does not
   * restart the pods as well, because a restart with one replica can lose updates.
   */
  private static boolean onlyLowersFactorsToOne(ConfigChangeSet change) {
    return !change.changes().isEmpty()
        && change.changes().stream()
            .allMatch(
                one -> ReplicationFactors.isFactor(one) && one.after().equals(Optional.of("1")));
  }

  /** Returns whether every difference can be set on a running node and read back. */
  public static boolean isDynamic(ConfigChangeSet change) {
    return change.impact().max(ChangeImpact.DYNAMIC) == ChangeImpact.DYNAMIC
        && DynamicSetting.allOf(change.commands()).isPresent();
  }

  /**
   * Returns the configurations in the status that a pod may be running. After a dynamic change,
   * {@code status.aerospikeConfig} is newer than the applied spec until the cluster is Completed.
   * That is the case, for example, during the migrations for a higher replication factor.
   */
  private static Stream<ServerConfig> recorded(ClusterResource resource, Rack rack) {
    Optional<ClusterSpec> applied = resource.appliedSpec();
    if (applied.isEmpty()) {
      return Stream.empty();
    }
    Rack before = applied.get().rackOr(rack);
    return Stream.of(
            ServerConfig.of(applied.get(), before),
            ServerConfig.of(resource.status().aerospikeConfig(), before),
            ServerConfig.of(resource.status().aerospikeConfig(), rack))
        .distinct();
  }

  /** Returns whether the spec enables dynamic updates and all ready nodes run its configuration. */
  public static boolean hasReachedAllNodes(ClusterSpec spec, ObservedCluster observed) {
    List<ObservedPod> ready = observed.pods().stream().filter(pod -> pod.isServerReady()).toList();
    return spec.updatesDynamically(observed.names().defaults())
        && !ready.isEmpty()
        && ready.stream()
            .allMatch(
                pod ->
                    spec.rack(pod.rack())
                        .map(rack -> ServerConfig.of(spec, rack).hash(observed.names()))
                        .equals(Optional.of(pod.revision().configHash())));
  }
}
