package io.acko.adapters.kubernetes.informer;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.util.List;

/** Caches objects without their managed fields, which are about half of their size. */
final class ManagedFieldsStrippingStore<T extends HasMetadata> extends BasicItemStore<T> {
  ManagedFieldsStrippingStore() {
    super(Cache::metaNamespaceKeyFunc);
  }

  @Override
  public T put(String key, T object) {

    object.getMetadata().setManagedFields(List.of());
    return super.put(key, object);
  }
}
