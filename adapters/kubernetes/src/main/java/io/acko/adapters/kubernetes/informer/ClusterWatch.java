package io.acko.adapters.kubernetes.informer;

import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;

/** The lifecycle and health of the informers. Start it once, before the first observation. */
public interface ClusterWatch extends AutoCloseable {

  /** Starts the informers. Returns immediately, even if the API server is down. */
  void start(ChangeListener listener);

  /**
   * Returns whether every cache has completed its initial list. This does not wait for a namespace
   * in which the operator was ever forbidden to list AerospikeClusters, but at least one namespace
   * must have synced.
   */
  boolean synced();

  /** Returns why a cache has not synced, such as a missing CRD or permission, if that is known. */
  Optional<String> syncError();

  /** Returns whether every informer currently has an open watch. */
  boolean isWatching();

  /** Returns, by kind, the time since the cache was last known to be up to date. */
  SortedMap<String, Duration> ages();

  /**
   * Returns an object whose updates do not reach the cache, which indicates a dead watch. Empty if
   * none is known, including while the API server is unreachable.
   */
  Optional<String> staleObject();

  /** Returns the kind, namespace and name of each object of which a part could not be read. */
  List<List<String>> unreadable();

  /** Returns whether the cluster is in the cache. */
  boolean contains(ClusterKey key);

  /** Returns every cluster with only its pods, for display. Not sufficient for a reconcile. */
  List<ObservedCluster> clusters();

  /**
   * Registers a listener for backups, restores and schedules. Call it before {@link #start}. It
   * runs on informer threads and must not block.
   */
  void onBackupChange(Consumer<BackupResource> listener);

  /** Returns all backups, restores and schedules. */
  List<BackupResource> backups();

  @Override
  void close();
}
