package io.acko.adapters.contracts;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.Manifest;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Arranges and inspects the cluster for a port's contract test. It acts as a user other than the
 * operator and never reads from a cache.
 */
public interface ContractEnvironment {

  /** The annotation that only {@link #touch} changes. */
  String TOUCHED = "example.com/touched";

  /** Creates a cluster of size 1 with a unique name. */
  ClusterResource createCluster(Map<String, String> annotations, Set<String> finalizers);

  default ClusterResource createCluster() {
    return createCluster(Map.of(), Set.of());
  }

  Optional<ClusterResource> cluster(ClusterKey key);

  /** Changes an annotation of the cluster, to bump its resource version. */
  void touch(ClusterKey key);

  void deleteCluster(ClusterKey key);

  /** Deletes the cluster and creates another with the same name. */
  ClusterResource recreate(ClusterKey key);

  /** Writes a status under another field manager, as the Go operator would. */
  void writeStatus(ClusterKey key, ClusterStatus status);

  /** Creates an object under another field manager. */
  ObservedObject create(ClusterKey key, Manifest manifest);

  Optional<ObservedObject> object(ClusterKey key, ObjectRef ref);

  /** Changes an annotation of the object, to bump its resource version. */
  void touch(ClusterKey key, ObjectRef ref);

  /**
   * Creates a ready pod of a StatefulSet, and returns the pod's UID and resource version.
   *
   * @param owner the UID of the StatefulSet
   */
  WritePrecondition createPod(ClusterKey key, String name, ObjectRef statefulSet, Uid owner);

  /** Returns whether the pod exists and is not terminating. */
  boolean isPodPresent(ClusterKey key, String name);

  /** Returns whether the pod's readiness gate condition is true. */
  boolean isReadinessGateTrue(ClusterKey key, String pod);

  /** Creates a Ready Kubernetes node and returns its unique name. */
  String createReadyNode();

  /** Makes a Kubernetes node unreachable and returns the time of that transition. */
  Instant markUnreachable(String node);

  String namespace();

  /** Blocks the eviction of the cluster's pods with a PDB. */
  void forbidEvictions(ClusterKey key);

  /** Returns the cluster's Events, in any order. */
  List<RecordedEvent> events(ClusterKey key);

  /**
   * Lets a short time pass, so that the caches of the adapter under test can receive recent
   * changes.
   */
  void letTimePass();
}
