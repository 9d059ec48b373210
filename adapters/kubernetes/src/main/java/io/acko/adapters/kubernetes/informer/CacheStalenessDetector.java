package io.acko.adapters.kubernetes.informer;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Detects that the informer cache of one kind has stopped receiving updates.
 *
 * <p>An idle watch looks the same as a dead one, and bookmarks are not guaranteed. An idle cache is
 * therefore compared with a list from the API server. One difference can be an event that has not
 * arrived yet. The cache is stale if the same object still differs in the next list, and its cached
 * version has not changed.
 */
final class CacheStalenessDetector {
  /** How long a watch may be idle before the cache is compared with a list. */
  static final Duration MAX_IDLE = Duration.ofMinutes(5);

  /** The interval between lists. A watch event normally arrives in less than a second. */
  static final Duration LIST_INTERVAL = Duration.ofMinutes(1);

  /** When the cache was last known to be up to date. */
  private Instant verifiedAt;

  /** When the cache was last compared with a list; {@link Instant#MIN} if it never was. */
  private Instant compared = Instant.MIN;

  private String version = "";

  /**
   * The objects that differed in the last comparison, with the versions that the cache had then.
   * The version is empty if the object was not in the cache.
   */
  private Map<String, String> missed = Map.of();

  private Optional<String> staleObject = Optional.empty();

  CacheStalenessDetector(Instant begin) {
    verifiedAt = begin;
  }

  /**
   * Records the informer's last synced resource version. A changed version shows that updates still
   * arrive, so the cache then counts as up to date.
   */
  synchronized void onSync(String seen, Instant now) {
    if (!seen.equals(version)) {
      version = seen;
      markVerified(now);
    }
  }

  /** Returns whether it is time to request a list and to call {@link #compare}. */
  synchronized boolean isDue(Instant now) {
    return !now.isBefore(verifiedAt.plus(MAX_IDLE))
        && (compared.equals(Instant.MIN) || !now.isBefore(compared.plus(LIST_INTERVAL)));
  }

  /**
   * Compares the resource versions in a list with the versions that the cache had after that list.
   * Both maps are keyed by object name.
   */
  synchronized void compare(
      SortedMap<String, String> listed, SortedMap<String, String> cached, Instant now) {
    compared = now;
    TreeMap<String, String> differs = new TreeMap<>();
    listed.forEach(
        (name, listedVersion) -> {
          if (!listedVersion.equals(cached.get(name))) {
            differs.put(name, cached.getOrDefault(name, ""));
          }
        });
    cached.entrySet().stream()
        .filter(one -> !listed.containsKey(one.getKey()))
        .forEach(one -> differs.put(one.getKey(), one.getValue()));
    if (differs.isEmpty()) {
      markVerified(now);
      return;
    }
    staleObject =
        differs.entrySet().stream()
            .filter(one -> one.getValue().equals(missed.get(one.getKey())))
            .map(Map.Entry::getKey)
            .findFirst();
    missed = Map.copyOf(differs);
  }

  private void markVerified(Instant now) {
    verifiedAt = now;
    missed = Map.of();
    staleObject = Optional.empty();
  }

  /** Returns the time since the cache was last known to be up to date. */
  synchronized Duration age(Instant now) {
    Duration age = Duration.between(verifiedAt, now);
    return age.isNegative() ? Duration.ZERO : age;
  }

  /** Returns an object whose cached version is known to be stale. */
  synchronized Optional<String> staleObject() {
    return staleObject;
  }
}
