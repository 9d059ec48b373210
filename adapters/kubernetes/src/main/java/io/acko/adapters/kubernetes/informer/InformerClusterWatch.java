package io.acko.adapters.kubernetes.informer;

import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.ClusterKey;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The informers of all watched namespaces. */
public final class InformerClusterWatch implements ClusterWatch {
  private static final String ALL_NAMESPACES = "";

  private final Map<String, NamespaceInformers> scopes = new TreeMap<>();
  private final ConversionCache conversions;
  private final TimeSource time;
  private final WatchHealthChecker healthChecker;

  public InformerClusterWatch(
      KubernetesClient client,
      Set<String> namespaces,
      ConversionCache conversions,
      TimeSource time) {
    this.conversions = conversions;
    this.time = time;
    if (namespaces.isEmpty()) {
      scopes.put(ALL_NAMESPACES, caches(client, Optional.empty()));
    }
    for (String namespace : namespaces) {
      scopes.put(namespace, caches(client, Optional.of(namespace)));
    }
    healthChecker = new WatchHealthChecker(all(), time);
  }

  private NamespaceInformers caches(KubernetesClient client, Optional<String> namespace) {
    return new NamespaceInformers(new InformerFactory(client, namespace), time.now());
  }

  @Override
  public void start(ChangeListener listener) {
    Map<NamespaceInformers, EnqueueOwnerHandler> handlers = new HashMap<>();
    all()
        .forEach(
            caches -> handlers.put(caches, new EnqueueOwnerHandler(caches, conversions, listener)));
    handlers.forEach(NamespaceInformers::start);
    healthChecker.start(
        () -> handlers.forEach(NamespaceInformers::discoverOptionalKinds), this::sweep);
  }

  /**
   * Removes deleted objects from the conversion cache. Delete events are not enough, because a
   * reconcile may convert an object after its delete event was handled.
   */
  void sweep() {
    conversions.keepOnly(
        all().stream().flatMap(NamespaceInformers::uids).collect(Collectors.toSet()));
  }

  /**
   * Returns whether the caches of all namespaces have completed their initial lists. This does not
   * wait for a namespace in which the operator is forbidden to list AerospikeClusters, but at least
   * one namespace must have synced.
   */
  @Override
  public boolean synced() {
    List<NamespaceInformers> notSynced =
        all().stream().filter(caches -> caches.unsynced().isPresent()).toList();
    return notSynced.size() < all().size()
        && notSynced.stream().allMatch(NamespaceInformers::isForbidden);
  }

  @Override
  public Optional<String> syncError() {
    return all().stream().flatMap(caches -> caches.syncError().stream()).findFirst();
  }

  @Override
  public boolean isWatching() {
    return all().stream().allMatch(caches -> caches.unwatched().isEmpty());
  }

  @Override
  public SortedMap<String, Duration> ages() {
    TreeMap<String, Duration> oldest = new TreeMap<>();
    Instant now = time.now();
    for (NamespaceInformers caches : all()) {
      // If listing is forbidden in a namespace, the namespace may have been deleted. Leave
      // out its cache ages, because the operator must stay ready for the other namespaces.
      if (all().size() > 1 && caches.isForbidden()) {
        continue;
      }
      caches
          .ages(now)
          .forEach(
              (kind, age) -> oldest.merge(kind.kind(), age, (a, b) -> a.compareTo(b) > 0 ? a : b));
    }
    return oldest;
  }

  @Override
  public Optional<String> staleObject() {
    return all().stream().flatMap(caches -> caches.staleObject().stream()).findFirst();
  }

  @Override
  public List<List<String>> unreadable() {
    return all().stream()
        .flatMap(NamespaceInformers::unreadable)
        .map(
            one ->
                List.of(
                    one.getKind(), one.getMetadata().getNamespace(), one.getMetadata().getName()))
        .toList();
  }

  @Override
  public boolean contains(ClusterKey key) {
    return in(key.namespace()).flatMap(caches -> caches.cluster(key)).isPresent();
  }

  @Override
  public List<ObservedCluster> clusters() {
    return all().stream()
        .flatMap(
            caches ->
                caches
                    .clusters()
                    .map(one -> InformerClusterObserver.withPodsOnly(one, caches, conversions)))
        .toList();
  }

  @Override
  public void onBackupChange(Consumer<BackupResource> listener) {
    all().forEach(caches -> caches.onBackupChange(one -> listener.accept(conversions.backup(one))));
  }

  @Override
  public List<BackupResource> backups() {
    return all().stream().flatMap(NamespaceInformers::backups).map(conversions::backup).toList();
  }

  /** Returns a backup, restore or schedule from the cache. */
  public ReadResult<BackupResource> backup(BackupKey key) {
    return switch (syncedCaches(key.namespace())) {
      case Reading.Known(NamespaceInformers caches) ->
          ReadResult.of(caches.backup(key).map(conversions::backup));
      case Reading.Unknown<NamespaceInformers>(String why) -> new ReadResult.Unknown<>(why);
    };
  }

  /** Returns the backups, restores and schedules in a namespace, ordered by kind and name. */
  public Reading<List<BackupResource>> backupsIn(String namespace) {
    return syncedCaches(namespace)
        .map(
            caches ->
                caches
                    .backupsIn(namespace)
                    .map(conversions::backup)
                    .sorted(Comparator.comparing(one -> one.metadata().key()))
                    .toList());
  }

  /** Returns the informers for a namespace, once they have completed their initial lists. */
  Reading<NamespaceInformers> syncedCaches(String namespace) {
    Optional<NamespaceInformers> caches = in(namespace);
    if (caches.isEmpty()) {
      return new Reading.Unknown<>("the namespace " + namespace + " is not watched");
    }
    return caches
        .get()
        .unsynced()
        .<Reading<NamespaceInformers>>map(
            kind -> new Reading.Unknown<>("the " + kind.plural() + " have not been listed yet"))
        .orElseGet(() -> new Reading.Known<>(caches.get()));
  }

  @Override
  public void close() {
    healthChecker.close();
    all().forEach(NamespaceInformers::stop);
  }

  private Optional<NamespaceInformers> in(String namespace) {
    return Optional.ofNullable(scopes.get(namespace))
        .or(() -> Optional.ofNullable(scopes.get(ALL_NAMESPACES)));
  }

  /** Returns the clusters that reference a template. */
  List<ClusterKey> referringTo(String template) {
    return all().stream().flatMap(caches -> caches.referringTo(template)).toList();
  }

  private Collection<NamespaceInformers> all() {
    return scopes.values();
  }
}
