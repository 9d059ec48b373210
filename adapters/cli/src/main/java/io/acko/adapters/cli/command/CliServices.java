package io.acko.adapters.cli.command;

import io.acko.adapters.cli.output.ClusterReport;
import io.acko.application.port.kubernetes.BackupClient;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.application.port.kubernetes.JobRepository;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.usecase.EditCluster;
import io.acko.application.usecase.ForceRetry;
import io.acko.application.usecase.PlanCluster;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The use cases that a command can run over one connection to an API server.
 *
 * @param force resets the circuit breaker
 * @param edit edits the spec
 * @param plan previews a spec change
 * @param reader reads the stored resource and its events
 * @param backups creates and reads backups, restores and schedules
 * @param jobs runs the Job that lists a store
 * @param unwatched reads the Services and PDBs that could select the pod of that Job
 * @param namespace the default namespace of the kubeconfig context
 * @param disconnect closes the connection
 */
public record CliServices(
    ForceRetry force,
    EditCluster edit,
    PlanCluster plan,
    ClusterReader reader,
    BackupClient backups,
    JobRepository jobs,
    UnwatchedResourceReader unwatched,
    String namespace,
    Runnable disconnect)
    implements AutoCloseable {
  /**
   * Reads the cluster's events and backup resources, and the Kubernetes nodes and zones of its
   * pods.
   */
  ClusterReport report(ClusterKey key, JsonObject object) {
    Reading<Map<String, String>> nodes = reader.podNodes(key);
    Map<String, String> zones = new TreeMap<>();
    for (String node : Set.copyOf(nodes.known().orElse(Map.of()).values())) {
      reader.zone(node).ifPresent(zone -> zones.put(node, zone));
    }
    return new ClusterReport(
        object,
        reader.events(key, ObservedObject.uidOf(object)),
        backupResources(key),
        nodes,
        zones);
  }

  /** Returns all backups, restores and schedules of a cluster. */
  Reading<List<JsonObject>> backupResources(ClusterKey cluster) {
    List<JsonObject> all = new ArrayList<>();
    for (BackupKind kind : BackupKind.values()) {
      Reading<List<JsonObject>> listed = backups.list(kind, cluster);
      if (listed.known().isEmpty()) {
        return listed;
      }
      all.addAll(listed.known().get());
    }
    return new Reading.Known<>(all);
  }

  @Override
  public void close() {
    disconnect.run();
  }
}
