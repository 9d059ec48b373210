package io.acko.adapters.kubernetes.informer;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** The informers' life: started once, before the first observation, and closed at the end. */
public interface ClusterWatch extends AutoCloseable {

  /** Starts to follow the API server and returns at once, even while it is down. */
  void start(ChangeListener listener);

  /**
   * Whether every cache has shown the API server's state at least once. A forbidden namespace is
   * not waited for, unless all are.
   */
  boolean synced();

  /** Whether every cache is following the API server right now, as far as can be told. */
  boolean following();

  /** How long ago each kind was last known to be up to date, by the names of the kinds. */
  SortedMap<String, Duration> ages();

  /**
   * An object of which newer versions are listed and never arrive: a watch is dead although nothing
   * says so. Absent if none is known, as while the API server does not answer.
   */
  Optional<String> behind();

  /**
   * Whether a cluster is there and has the labels of those that are looked after here, as the
   * caches have them now. The others are followed as well, since the webhook answers for all.
   */
  boolean isSelected(ClusterKey key);

  /**
   * Every cluster with its pods and nothing else of it, from the caches: enough to be looked at,
   * too little to decide by.
   */
  List<ObservedCluster> clusters();

  @Override
  void close();
}
