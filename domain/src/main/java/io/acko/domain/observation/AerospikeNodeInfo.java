package io.acko.domain.observation;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.aerospike.info.RunningConfig;
import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Reading;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The state that one Aerospike node reports. Each value is either known, or states why it is
 * unknown.
 *
 * @param nodeId upper-case hex
 * @param build the server version, such as {@code 8.1.2.0}
 * @param endpoints {@code service-clear-std}
 * @param namespaces by name
 */
@Provisional
public record AerospikeNodeInfo(
    Reading<String> nodeId,
    Reading<String> clusterName,
    Reading<String> build,
    Reading<List<String>> endpoints,
    ObservedMembership membership,
    ObservedMigrations migrations,
    AerospikeProcessInfo host,
    ObservedService service,
    Reading<SortedMap<String, ObservedNamespace>> namespaces) {

  /** Returns the node's master record count in a namespace; 0 if it does not have the namespace. */
  public Reading<Long> masterObjects(String namespace) {
    return namespaces.flatMap(
        all ->
            Optional.ofNullable(all.get(namespace))
                .map(
                    one ->
                        one.hasRecordsWithoutCluster()
                            ? new Reading.Unknown<Long>("the node has no cluster")
                            : one.masterObjects())
                .orElse(new Reading.Known<>(0L)));
  }

  /**
   * Returns the migration request that is set on this server. Such a request speeds up or holds
   * (pauses) migrations. Once the pod's migration agent has confirmed a hold, the result is empty;
   * see {@link #holdsMigrations}.
   */
  public Optional<MigrationRequest> migrationRequest() {
    return MigrationRequest.in(service.config());
  }

  /** Returns whether migrations are pending, and the pod's agent has stopped them. */
  public boolean holdsMigrations() {
    return MigrationRequest.isHeld(service.config()) && migrations.arePending();
  }

  /** Returns whether any namespace on this node is known to be full. */
  public boolean isFull() {
    return namespaces()
        .map(all -> all.values().stream().anyMatch(ObservedNamespace::isFull))
        .is(true);
  }

  /** Returns the {@code min-cluster-size} that the server runs with; empty if it is unknown. */
  public Optional<Integer> minClusterSize() {
    return Optional.ofNullable(service.config().sections().get(RunningConfig.SERVICE))
        .flatMap(fields -> fields.number(ServerConfig.MIN_CLUSTER_SIZE).known());
  }
}
