package io.acko.domain.placement;

import java.util.Collection;
import java.util.List;

/**
 * A condition that servers can check by counting: any {@code count} of these stores have every
 * record.
 *
 * @param stores the names of the stores, in alphabetical order
 * @param count at most the number of stores; 0 only if there is no store
 */
public record Quorum(List<String> stores, int count) {
  public Quorum {
    stores = List.copyOf(stores);
  }

  /** Returns whether enough of the stores are among these. */
  public boolean isMetBy(Collection<String> some) {
    return stores.stream().filter(some::contains).count() >= count;
  }
}
