package io.acko.adapters.kubernetes.informer;

import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Calls a listener for each added or deleted object. For an update, calls it only if the value that
 * {@code attribute} extracts from the object has changed.
 */
final class UpdateHandler<T> implements ResourceEventHandler<T> {
  private final Function<T, ?> attribute;
  private final Consumer<T> listener;

  UpdateHandler(Function<T, ?> attribute, Consumer<T> listener) {
    this.attribute = attribute;
    this.listener = listener;
  }

  @Override
  public void onAdd(T object) {
    listener.accept(object);
  }

  @Override
  public void onUpdate(T before, T after) {
    if (!Objects.equals(attribute.apply(before), attribute.apply(after))) {
      listener.accept(after);
    }
  }

  @Override
  public void onDelete(T object, boolean lastStateUnknown) {
    listener.accept(object);
  }
}
