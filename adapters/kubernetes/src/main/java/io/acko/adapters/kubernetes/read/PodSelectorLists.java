package io.acko.adapters.kubernetes.read;

import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.PodSelector;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Lists the pod selectors of all PDBs, Services or NetworkPolicies in a Kubernetes namespace.
 *
 * <p>The lists of PDBs and NetworkPolicies are cached for a short time. The clusters of a namespace
 * share them, and so do the many reconciles of a rolling restart. They also share a list that is
 * still being read.
 *
 * <p>Services are read only before a pod is created, and are not cached. A cached list could miss a
 * new Service, which would then route clients to that pod.
 */
final class PodSelectorLists {
  /**
   * Shorter than the time between two reconciles of an idle cluster, so that each of these
   * reconciles reads a new list.
   */
  static final Duration CACHE_TIME = Duration.ofSeconds(30);

  private final Function<ApiPath, Reading<List<JsonObject>>> items;
  private final LongSupplier nanoTime;
  private final Map<ApiPath, Listed> lists = new ConcurrentHashMap<>();

  private record Listed(CompletableFuture<Reading<List<PodSelector>>> answer, long expiresAt) {}

  PodSelectorLists(Function<ApiPath, Reading<List<JsonObject>>> items, LongSupplier nanoTime) {
    this.items = items;
    this.nanoTime = nanoTime;
  }

  Reading<List<PodSelector>> read(String namespace, ObjectKind kind) {
    long now = nanoTime.getAsLong();
    lists.values().removeIf(one -> now - one.expiresAt() >= 0);
    // With this resource version, the API server answers from its memory and does not read etcd.
    ApiPath path =
        ApiPath.collection(namespace, kind.apiVersion(), kind.plural())
            .with("resourceVersion", "0");
    if (kind == ObjectKind.SERVICE) {
      return list(path, kind);
    }
    Listed own = new Listed(new CompletableFuture<>(), now + CACHE_TIME.toNanos());
    Listed shared = lists.putIfAbsent(path, own);
    if (shared != null) {
      return shared.answer().join();
    }
    Reading<List<PodSelector>> read = new Reading.Unknown<>("the list has failed");
    try {
      read = list(path, kind);
      return read;
    } finally {
      if (read.known().isEmpty()) {
        lists.remove(path, own);
      }
      own.answer().complete(read);
    }
  }

  private Reading<List<PodSelector>> list(ApiPath path, ObjectKind kind) {
    return items
        .apply(path)
        .map(all -> all.stream().flatMap(one -> PodSelector.read(kind, one).stream()).toList());
  }
}
