package io.acko.domain.policy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The results of the computations of one reconcile. Consecutive reconciles of a cluster mostly have
 * the same spec, so each one reuses the results of the previous one. This never changes a plan.
 *
 * <p>A result that a reconcile does not use is dropped. Not thread-safe.
 */
public final class ComputationCache {
  // These are lists and not hash maps. There are few entries, and equals skips a JSON document that
  // both sides share, whereas a hash has to read all of it.
  private final List<Entry> previous;
  private final List<Entry> current = new ArrayList<>();

  private record Entry(Computation<?> computation, Object result) {}

  /** Creates an empty cache. */
  public ComputationCache() {
    this(List.of());
  }

  private ComputationCache(List<Entry> previous) {
    this.previous = previous;
  }

  /** Returns the cache for the next reconcile, and leaves this one unchanged. */
  public ComputationCache next() {
    return new ComputationCache(List.copyOf(current));
  }

  /**
   * Returns the result of a computation. The computation runs only if its result is not cached from
   * this reconcile or the previous reconcile.
   */
  public <T> T get(Computation<T> computation) {
    return find(current, computation)
        .orElseGet(
            () -> {
              T result = find(previous, computation).orElseGet(computation::compute);
              current.add(new Entry(computation, result));
              return result;
            });
  }

  @SuppressWarnings("unchecked") // Equal computations have the same result type.
  private static <T> Optional<T> find(List<Entry> entries, Computation<T> computation) {
    for (Entry entry : entries) {
      if (entry.computation().equals(computation)) {
        return Optional.of((T) entry.result());
      }
    }
    return Optional.empty();
  }
}
