package io.acko.adapters.kubernetes.informer;

import io.acko.adapters.kubernetes.client.LenientSerialization;
import io.acko.adapters.kubernetes.read.ControllingOwner;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.Uid;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds one informer per kind, for one Kubernetes namespace or for all namespaces.
 *
 * <p>A kind is optional if its CRD may be missing. The informer of such a kind starts only once the
 * API server serves the kind.
 */
final class NamespaceInformers {
  private static final String BY_OWNER = "controlling owner";
  private static final String BY_TEMPLATE = "template";
  private static final String BY_INSTANCE = "instance";
  private static final String BY_CLUSTER = "cluster";
  private static final String UNREADABLE = "unreadable";
  private static final Logger LOG = LoggerFactory.getLogger(NamespaceInformers.class);

  private final RecentDeletions deletions = new RecentDeletions();
  private final Map<ObjectKind, SharedIndexInformer<? extends HasMetadata>> informers;
  private final SharedIndexInformer<GenericKubernetesResource> clusters;
  private final SharedIndexInformer<StatefulSet> statefulSets;
  private final SharedIndexInformer<Pod> pods;

  private final Map<BackupKind, SharedIndexInformer<GenericKubernetesResource>> backups =
      new EnumMap<>(BackupKind.class);
  private final InformerFactory factory;
  private final ApiDiscovery served;
  private final Set<ObjectKind> started = ConcurrentHashMap.newKeySet();

  /**
   * The informers that report no open watch but count as connected; see {@link #checkReachable}.
   */
  private final Set<SharedIndexInformer<?>> reachable = ConcurrentHashMap.newKeySet();

  private final Map<ObjectKind, CacheStalenessDetector> detectors = new EnumMap<>(ObjectKind.class);

  private final Map<ObjectKind, InformerErrors> errors = new EnumMap<>(ObjectKind.class);

  NamespaceInformers(InformerFactory factory, Instant begin) {
    this.factory = factory;
    served = new ApiDiscovery(factory);
    clusters = factory.all(ObjectKind.AEROSPIKE_CLUSTER);
    statefulSets = factory.owned(StatefulSet.class);
    pods = factory.owned(Pod.class);

    informers = new EnumMap<>(ObjectKind.class);
    for (ObjectKind kind : ObjectKind.watched()) {
      informers.put(
          kind,
          switch (kind) {
            case AEROSPIKE_CLUSTER -> clusters;
            case STATEFUL_SET -> statefulSets;
            case POD -> pods;
            case PERSISTENT_VOLUME_CLAIM -> factory.owned(PersistentVolumeClaim.class);
            case SERVICE -> factory.owned(Service.class);
            case CONFIG_MAP -> factory.owned(ConfigMap.class);
            case POD_DISRUPTION_BUDGET -> factory.owned(PodDisruptionBudget.class);
            case NETWORK_POLICY -> factory.owned(NetworkPolicy.class);
            case CILIUM_NETWORK_POLICY -> factory.owned(kind);
            case SERVICE_MONITOR,
                PROMETHEUS_RULE,
                AEROSPIKE_RESTORE,
                AEROSPIKE_BACKUP,
                AEROSPIKE_BACKUP_SCHEDULE ->
                throw new IllegalStateException(kind + " is not a watched kind");
          });
    }
    for (BackupKind kind : BackupKind.values()) {
      SharedIndexInformer<GenericKubernetesResource> informer = factory.all(ObjectKind.of(kind));
      backups.put(kind, informer);
      informers.put(ObjectKind.of(kind), informer);
    }
    for (ObjectKind kind : informers.keySet()) {
      detectors.put(kind, new CacheStalenessDetector(begin));
      errors.put(kind, factory.errors(kind));
    }

    // The watch of the templates can use an index before these informers are started.
    Function<GenericKubernetesResource, List<String>> template =
        one ->
            Stream.ofNullable(one.<Object>get("spec", "templateRef", "name"))
                .map(Object::toString)
                .toList();
    clusters.addIndexers(Map.of(BY_TEMPLATE, template));
    Function<GenericKubernetesResource, List<String>> cluster =
        backup -> List.of(clusterOf(backup).toString());
    backups.values().forEach(informer -> informer.addIndexers(Map.of(BY_CLUSTER, cluster)));
  }

  void start(ResourceEventHandler<HasMetadata> handler) {
    informers.forEach(
        (kind, informer) -> {
          prepare(informer, handler);
          informer.exceptionHandler(errors(kind));
        });

    // Runs before the informers start, so that their lists reuse its connection.
    discoverOptionalKinds(handler);
    informers.keySet().stream().filter(served::isServed).forEach(this::begin);
  }

  private void begin(ObjectKind kind) {
    SharedIndexInformer<? extends HasMetadata> informer = informers.get(kind);
    if (informer != null && started.add(kind)) {
      informer.start();
    }
  }

  /**
   * Starts informers for optional kinds that are now served. Enqueues all clusters if the set of
   * served kinds has changed.
   */
  void discoverOptionalKinds(ResourceEventHandler<HasMetadata> handler) {
    boolean changed = false;
    for (ObjectKind kind : informers.keySet()) {
      if (kind.mayBeUninstalled() && !isWatched(kind)) {
        changed |= ask(kind);
      }
    }
    if (changed) {
      clusters.getIndexer().list().forEach(handler::onAdd);
    }
  }

  private boolean isWatched(ObjectKind kind) {
    SharedIndexInformer<? extends HasMetadata> informer = informers.get(kind);
    return started.contains(kind) && informer != null && informer.isWatching();
  }

  /** Returns the optional kinds that the API server does not serve. */
  Set<ObjectKind> unserved() {
    return served.unserved();
  }

  private static <T extends HasMetadata> void prepare(
      SharedIndexInformer<T> informer, ResourceEventHandler<HasMetadata> handler) {
    Function<T, List<String>> owner = ControllingOwner::indexKey;
    Function<T, List<String>> instance = NamespaceInformers::instance;
    Function<T, List<String>> unreadable =
        object -> LenientSerialization.unreadable(object).map(_ -> UNREADABLE).stream().toList();
    informer
        .addIndexers(Map.of(BY_OWNER, owner, BY_INSTANCE, instance, UNREADABLE, unreadable))
        .addEventHandler(handler);
  }

  void stop() {
    informers.values().forEach(SharedIndexInformer::stop);
  }

  /**
   * Returns a kind that has not completed its initial list. For an optional kind, also retries
   * discovery, which may have failed earlier.
   */
  Optional<ObjectKind> unsynced() {
    Optional<ObjectKind> notSynced = firstThat(informer -> !informer.hasSynced());
    notSynced.filter(kind -> !served.isServed(kind)).ifPresent(kind -> ask(kind));
    return notSynced;
  }

  /** Returns whether the informer of AerospikeClusters has received a 403 and has not recovered. */
  boolean isForbidden() {
    return errors(ObjectKind.AEROSPIKE_CLUSTER).isForbidden();
  }

  /** Returns why a kind has not completed its initial list, if a request has failed. */
  Optional<String> syncError() {
    return informers.entrySet().stream()
        .filter(entry -> !entry.getValue().hasSynced() && served.isServed(entry.getKey()))
        .flatMap(entry -> errors(entry.getKey()).last().stream())
        .findFirst();
  }

  private InformerErrors errors(ObjectKind kind) {
    return Objects.requireNonNull(errors.get(kind));
  }

  /**
   * Checks whether a kind is served, and starts its informer if so. Returns whether the result
   * differs from the previous check.
   */
  private boolean ask(ObjectKind kind) {
    boolean changed = served.discover(kind);
    if (served.isServed(kind)) {
      begin(kind);
    }
    return changed;
  }

  /** Returns a kind whose informer is disconnected from the API server. */
  Optional<ObjectKind> unwatched() {
    return firstThat(informer -> !isConnected(informer));
  }

  private boolean isConnected(SharedIndexInformer<?> informer) {
    return informer.isWatching() || reachable.contains(informer);
  }

  private Optional<ObjectKind> firstThat(
      Predicate<SharedIndexInformer<? extends HasMetadata>> lacks) {
    return informers.entrySet().stream()
        .filter(entry -> !served.isUnserved(entry.getKey()))
        .filter(entry -> lacks.test(entry.getValue()))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns, by kind, the time since the cache was last known to be up to date. */
  Map<ObjectKind, Duration> ages(Instant now) {
    Map<ObjectKind, Duration> ages = new EnumMap<>(ObjectKind.class);
    detectors.forEach(
        (kind, one) -> {
          if (served.isServed(kind)) {
            ages.put(kind, one.age(now));
          }
        });
    return ages;
  }

  /** Returns the kind and name of an object whose cached version is stale. */
  Optional<String> staleObject() {
    return detectors.entrySet().stream()
        .filter(entry -> served.isServed(entry.getKey()))
        .flatMap(
            entry ->
                entry.getValue().staleObject().stream()
                    .map(name -> entry.getKey().kind() + " " + name))
        .findFirst();
  }

  /**
   * Compares each cache that has been idle for long with a list from the API server. Also notices
   * that a forbidden namespace can be read again.
   */
  void check(Instant now) {
    informers.forEach(
        (kind, informer) -> {
          if (served.isServed(kind)) {
            checkReachable(kind, informer);
            check(kind, informer, now);
          }
        });
    if (isConnected(clusters)) {
      errors(ObjectKind.AEROSPIKE_CLUSTER).recovered();
    }
  }

  /**
   * Treats an informer without an open watch as connected if a list request succeeds.
   *
   * <p>If its first WebSocket fails, fabric8 8.0.0 watches over plain HTTP from then on, and never
   * reports that watch as open. Such a watch reconnects by itself as long as the API server
   * answers.
   */
  private void checkReachable(ObjectKind kind, SharedIndexInformer<?> informer) {
    if (informer.hasSynced() && !informer.isWatching() && factory.canList(kind)) {
      reachable.add(informer);
    } else {
      reachable.remove(informer);
    }
  }

  private void check(
      ObjectKind kind, SharedIndexInformer<? extends HasMetadata> informer, Instant now) {
    CacheStalenessDetector detector =
        detectors.computeIfAbsent(kind, _ -> new CacheStalenessDetector(now));
    Optional.ofNullable(informer.lastSyncResourceVersion())
        .ifPresent(seen -> detector.onSync(seen, now));
    if (!informer.hasSynced() || !detector.isDue(now)) {
      return;
    }
    try {
      SortedMap<String, String> listed = factory.versions(kind);
      TreeMap<String, String> cached = new TreeMap<>();
      informer.getIndexer().list().forEach(one -> cached.put(name(one), version(one)));
      detector.compare(listed, cached, now);
    } catch (KubernetesClientException unreachable) {
      LOG.debug("Cannot verify that the {} cache is up to date", kind, unreachable);
    }
  }

  static String name(HasMetadata object) {
    return object.getMetadata().getNamespace() + "/" + object.getMetadata().getName();
  }

  static String version(HasMetadata object) {
    return object.getMetadata().getResourceVersion();
  }

  /**
   * Returns the resource version that each informer last synced. Call this before reading objects
   * from the caches, so that the objects reflect at least these versions.
   */
  Map<ObjectKind, ResourceVersion> seenUpTo() {
    Map<ObjectKind, ResourceVersion> seen = new EnumMap<>(ObjectKind.class);
    informers.forEach(
        (kind, informer) ->
            seen.put(
                kind,
                Optional.ofNullable(informer.lastSyncResourceVersion())
                    .filter(_ -> served.isServed(kind))
                    .map(ResourceVersion::new)
                    .orElse(ResourceVersion.ZERO)));
    seen.keySet().retainAll(ObjectKind.watched());
    return seen;
  }

  Optional<GenericKubernetesResource> cluster(ClusterKey key) {
    return Optional.ofNullable(
        clusters.getIndexer().getByKey(Cache.namespaceKeyFunc(key.namespace(), key.name())));
  }

  Stream<GenericKubernetesResource> clusters() {
    return clusters.getIndexer().list().stream();
  }

  /**
   * Calls a listener when a backup, restore or schedule changes, or its cluster is created or
   * deleted.
   */
  void onBackupChange(Consumer<GenericKubernetesResource> listener) {
    backups
        .values()
        .forEach(
            informer ->
                informer.addEventHandler(
                    new UpdateHandler<>(NamespaceInformers::version, listener)));
    clusters.addEventHandler(
        new UpdateHandler<>(
            cluster -> cluster.getMetadata().getUid(),
            cluster ->
                backupsOf(
                        new ClusterKey(
                            cluster.getMetadata().getNamespace(), cluster.getMetadata().getName()))
                    .forEach(listener)));
  }

  Optional<GenericKubernetesResource> backup(BackupKey key) {
    return Optional.ofNullable(backups.get(key.kind()))
        .map(
            informer ->
                informer
                    .getIndexer()
                    .getByKey(Cache.namespaceKeyFunc(key.namespace(), key.name())));
  }

  /** Returns all backups, restores and schedules. */
  Stream<GenericKubernetesResource> backups() {
    return backups.values().stream().flatMap(informer -> informer.getIndexer().list().stream());
  }

  /** Returns the backups, restores and schedules in a namespace. */
  Stream<GenericKubernetesResource> backupsIn(String namespace) {
    return backups.values().stream()
        .flatMap(
            informer -> informer.getIndexer().byIndex(Cache.NAMESPACE_INDEX, namespace).stream());
  }

  /** Returns the backups, restores and schedules that name a cluster. */
  Stream<GenericKubernetesResource> backupsOf(ClusterKey cluster) {
    return backups.values().stream()
        .flatMap(
            informer -> informer.getIndexer().byIndex(BY_CLUSTER, cluster.toString()).stream());
  }

  /** Returns the cluster that a backup, restore or schedule names. */
  static ClusterKey clusterOf(GenericKubernetesResource backup) {
    Object name = backup.get("spec", "clusterName");
    return new ClusterKey(backup.getMetadata().getNamespace(), Objects.toString(name, ""));
  }

  /** Returns the UIDs of all cached objects. */
  Stream<String> uids() {
    return informers.values().stream()
        .flatMap(informer -> informer.getIndexer().list().stream())
        .map(object -> object.getMetadata().getUid());
  }

  /** Returns the objects of which a part could not be read. */
  Stream<HasMetadata> unreadable() {
    return informers.values().stream()
        .flatMap(informer -> informer.getIndexer().byIndex(UNREADABLE, UNREADABLE).stream());
  }

  /**
   * Describes an object of the cluster that could not be read. The caller must not treat such an
   * object as absent.
   */
  Optional<String> unreadablePartOf(ClusterKey key) {
    String label = Cache.namespaceKeyFunc(key.namespace(), key.name());
    return unreadable()
        .filter(one -> !one.getApiVersion().startsWith("acko.io/") && instance(one).contains(label))
        .findFirst()
        .flatMap(NamespaceInformers::describeUnreadable);
  }

  static Optional<String> describeUnreadable(HasMetadata object) {
    return LenientSerialization.unreadable(object)
        .map(why -> object.getKind() + " " + name(object) + " cannot be read: " + why);
  }

  /** Returns the clusters that reference a template. */
  Stream<ClusterKey> referringTo(String template) {
    return clusters.getIndexer().byIndex(BY_TEMPLATE, template).stream()
        .map(GenericKubernetesResource::getMetadata)
        .map(meta -> new ClusterKey(meta.getNamespace(), meta.getName()));
  }

  Optional<StatefulSet> statefulSet(String namespace, String name) {
    return Optional.ofNullable(
        statefulSets.getIndexer().getByKey(Cache.namespaceKeyFunc(namespace, name)));
  }

  /** Returns the objects of a kind that have the cluster as controller, or its instance label. */
  Stream<HasMetadata> candidatesOf(ClusterResource cluster, ObjectKind kind) {
    SharedIndexInformer<? extends HasMetadata> informer = informers.get(kind);
    return informer == null || !served.isServed(kind)
        ? Stream.empty()
        : Stream.concat(
            // PVCs are selected by label only, as in the uncached read that verifies the cache.
            kind == ObjectKind.PERSISTENT_VOLUME_CLAIM
                ? Stream.empty()
                : informer.getIndexer().byIndex(BY_OWNER, cluster.uid().text()).stream(),
            informer
                .getIndexer()
                .byIndex(
                    BY_INSTANCE,
                    Cache.namespaceKeyFunc(cluster.key().namespace(), cluster.key().name()))
                .stream());
  }

  private static List<String> instance(HasMetadata object) {
    return Optional.ofNullable(object.getMetadata().getLabels())
        .map(labels -> labels.get(ObjectNames.INSTANCE_LABEL))
        .map(name -> Cache.namespaceKeyFunc(object.getMetadata().getNamespace(), name))
        .stream()
        .toList();
  }

  /** Returns the pods that a StatefulSet or a cluster controls directly. */
  Stream<Pod> podsOf(Uid owner) {
    return pods.getIndexer().byIndex(BY_OWNER, owner.text()).stream();
  }

  RecentDeletions deletions() {
    return deletions;
  }
}
