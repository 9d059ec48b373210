package io.acko.application.port.kubernetes;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads an AerospikeCluster, its Events and its pods from the API server, without a cache. */
public interface ClusterReader {

  /** Returns the complete resource, or an unknown result if the request fails. Never throws. */
  ReadResult<JsonObject> stored(ClusterKey key);

  /**
   * Returns the complete resources in one Kubernetes namespace, or in all namespaces if the
   * argument is empty. Never throws.
   */
  Reading<List<JsonObject>> list(Optional<String> namespace);

  /** Returns the Events of the cluster with this UID, oldest first. Never throws. */
  Reading<List<Event>> events(ClusterKey key, Uid uid);

  /** Returns the Kubernetes node of each scheduled pod, by pod name. Never throws. */
  Reading<Map<String, String>> podNodes(ClusterKey key);

  /**
   * Returns the zone of a Kubernetes node; empty if the node has no zone or cannot be read. Never
   * throws.
   */
  Optional<String> zone(String node);

  /**
   * A Kubernetes Event.
   *
   * @param at when it last occurred, if known
   */
  record Event(
      ClusterEvent.Severity severity, String reason, String message, Optional<Instant> at) {}
}
