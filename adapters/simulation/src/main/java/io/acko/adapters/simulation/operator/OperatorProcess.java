package io.acko.adapters.simulation.operator;

import io.acko.adapters.simulation.aerospike.SimulatedAerospike;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Informers;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.application.port.kubernetes.ClusterEditor;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.application.port.kubernetes.ForceRetryRequester;
import io.acko.application.port.kubernetes.LiveVersionReader;
import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.application.port.kubernetes.StatusWriter;
import io.acko.application.port.kubernetes.TemplateRepository;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.port.runtime.AerospikeCommander;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import java.util.Optional;
import java.util.function.Consumer;

/** The simulated ports of one operator process. Its caches start empty. */
public final class OperatorProcess implements KubernetesPorts {
  private final SimulationEngine engine;
  private final SimulatedKubernetes kubernetes;
  private final ObjectStore store;
  private final SimulatedAerospike aerospike;
  private final StoreUnwatchedResourceReader unwatchedReader;
  private final StoreLiveVersionReader latest;
  private final Informers caches;
  private final LeaderStatus leadership;
  private final StoreResourceWriter writer;
  private final StoreStatusWriter statusWriter;
  private final StoreEventRecorder events;
  private final StoreForceRetryRequester annotator;
  private final StoreClusterReader clusterReader;
  private final StoreClusterEditor editor;
  private final StoreTemplateRepository templates;

  /** Creates ports that call {@code onChange} when a cluster's cached state changes. */
  public OperatorProcess(
      SimulationEngine engine,
      SimulatedKubernetes kubernetes,
      SimulatedAerospike aerospike,
      LeaderStatus leadership,
      Consumer<ClusterKey> onChange) {
    this.engine = engine;
    this.kubernetes = kubernetes;
    this.store = kubernetes.store();
    this.aerospike = aerospike;
    this.leadership = leadership;
    caches = new Informers(kubernetes.watches(), object -> enqueue(object, onChange));
    writer = new StoreResourceWriter(kubernetes.api());
    latest = new StoreLiveVersionReader(kubernetes.api());
    unwatchedReader = new StoreUnwatchedResourceReader(kubernetes);
    statusWriter = new StoreStatusWriter(kubernetes.api());
    annotator = new StoreForceRetryRequester(kubernetes.store());
    clusterReader = new StoreClusterReader(kubernetes.store());
    editor = new StoreClusterEditor(kubernetes.store());
    templates = new StoreTemplateRepository(kubernetes.store());
    kubernetes.store().listen(change -> templates.users(change.key()).forEach(onChange));
    kubernetes.store().listen(change -> clusterOfBackup(change.after()).ifPresent(onChange));
    events = new StoreEventRecorder(kubernetes.api());
  }

  private static Optional<ClusterKey> clusterOfBackup(StoredObject object) {
    return StoreBackupRepository.resource(object).map(BackupResource::cluster);
  }

  private static void enqueue(StoredObject object, Consumer<ClusterKey> onChange) {
    String namespace = object.key().namespace();
    if (object.key().kind().equals(Kinds.CLUSTER)) {
      onChange.accept(new ClusterKey(namespace, object.key().name()));
    } else {
      object
          .label(ObjectNames.INSTANCE_LABEL)
          .ifPresent(name -> onChange.accept(new ClusterKey(namespace, name)));
    }
  }

  /** Syncs all caches with the store immediately. */
  public void syncCaches() {
    for (ObjectKind kind : ObjectKind.watched()) {
      caches.listed(kind.kind(), store.list(kind.kind()), store.version());
    }
  }

  @Override
  public void close() {
    caches.close();
  }

  @Override
  public ClusterObserver observer() {
    return new CachedClusterObserver(caches, kubernetes);
  }

  @Override
  public LiveVersionReader versionReader() {
    return latest;
  }

  @Override
  public UnwatchedResourceReader unwatchedReader() {
    return unwatchedReader;
  }

  @Override
  public TemplateRepository templates() {
    return templates;
  }

  public AerospikeInfoReader infoReader() {
    return aerospike.nodes();
  }

  public AerospikeCommander commander() {
    return aerospike.nodes();
  }

  @Override
  public ResourceWriter writer() {
    return writer;
  }

  @Override
  public StatusWriter statusWriter() {
    return statusWriter;
  }

  @Override
  public EventRecorder eventRecorder() {
    return events;
  }

  public ForceRetryRequester annotator() {
    return annotator;
  }

  public ClusterReader clusterReader() {
    return clusterReader;
  }

  public ClusterEditor editor() {
    return editor;
  }

  public LeaderStatus leadership() {
    return leadership;
  }

  public TimeSource time() {
    return engine.clock();
  }
}
