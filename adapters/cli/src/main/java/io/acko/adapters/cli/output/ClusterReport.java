package io.acko.adapters.cli.output;

import io.acko.application.port.kubernetes.ClusterReader.Event;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Map;

/**
 * What {@code acko status} reads about a cluster.
 *
 * @param object the whole AerospikeCluster resource
 * @param events oldest first
 * @param backups the cluster's backups, restores and schedules
 * @param podNodes the Kubernetes node of each scheduled pod
 * @param zones the zone of each Kubernetes node, if it is known
 */
public record ClusterReport(
    JsonObject object,
    Reading<List<Event>> events,
    Reading<List<JsonObject>> backups,
    Reading<Map<String, String>> podNodes,
    Map<String, String> zones) {
  public ClusterReport {
    zones = Map.copyOf(zones);
  }
}
