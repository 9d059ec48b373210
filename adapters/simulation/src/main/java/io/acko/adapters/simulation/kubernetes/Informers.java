package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ResourceVersion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The informer caches of one operator process. They start empty and lag behind the store. */
public final class Informers implements WatchHub.Watcher {
  private final Map<String, TreeMap<ObjectKey, StoredObject>> caches = new TreeMap<>();
  private final Map<ObjectKind, ResourceVersion> seenUpTo = new EnumMap<>(ObjectKind.class);
  private final List<WatchHub.Subscription> feeds = new ArrayList<>();
  private final Consumer<StoredObject> onChange;

  /** Starts a cache for each watched kind. Calls {@code onChange} for every changed object. */
  public Informers(WatchHub hub, Consumer<StoredObject> onChange) {
    this.onChange = onChange;
    for (ObjectKind kind : ObjectKind.watched()) {
      feeds.add(hub.watch(kind.kind(), this));
    }
  }

  public void close() {
    feeds.forEach(WatchHub.Subscription::close);
  }

  /** Returns the kinds whose caches have not synced yet. */
  public List<ObjectKind> missing() {
    return ObjectKind.watched().stream().filter(kind -> !seenUpTo.containsKey(kind)).toList();
  }

  /** Returns the last resourceVersion that the cache of each kind has received. */
  public Map<ObjectKind, ResourceVersion> seenUpTo() {
    return seenUpTo;
  }

  public Optional<StoredObject> get(ObjectKey key) {
    return Optional.ofNullable(ofKind(key.kind()).get(key));
  }

  public Collection<StoredObject> list(String kind) {
    return ofKind(kind).values();
  }

  @Override
  public void listed(String kind, Collection<StoredObject> objects, long version) {
    TreeMap<ObjectKey, StoredObject> cache = ofKind(kind);
    TreeMap<ObjectKey, StoredObject> gone = new TreeMap<>(cache);
    cache.clear();
    objects.forEach(object -> cache.put(object.key(), object));
    see(kind, version);
    objects.forEach(object -> gone.remove(object.key()));
    gone.values().forEach(onChange);
    objects.forEach(onChange);
  }

  @Override
  public void changed(StoreChange change) {
    TreeMap<ObjectKey, StoredObject> cache = ofKind(change.key().kind());
    if (change.kind() == StoreChange.Kind.DELETED) {
      cache.remove(change.key());
    } else {
      cache.put(change.key(), change.after());
    }
    see(change.key().kind(), change.after().version());
    onChange.accept(change.after());
  }

  private void see(String kind, long version) {
    for (ObjectKind known : ObjectKind.watched()) {
      if (known.kind().equals(kind)) {
        seenUpTo.put(known, new ResourceVersion(Long.toString(version)));
      }
    }
  }

  private TreeMap<ObjectKey, StoredObject> ofKind(String kind) {
    return caches.computeIfAbsent(kind, _ -> new TreeMap<>());
  }
}
