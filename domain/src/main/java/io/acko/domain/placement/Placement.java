package io.acko.domain.placement;

import java.util.Collection;
import java.util.List;

/**
 * The statement that the newest version of some record may be on any {@code copies} of these
 * stores, and nowhere else. Three pods with two replicas, for example, have the placement "2 of A,
 * B and C".
 *
 * @param stores the names of the stores, in alphabetical order; at least one
 * @param copies at least 1, and at most the number of stores. Any other value is replaced by the
 *     nearest one in that range, because a cluster of two nodes keeps only two of three replicas
 */
public record Placement(List<String> stores, int copies) {
  public Placement {
    stores = stores.stream().distinct().sorted().toList();
    copies = Math.clamp(copies, 1, stores.size());
  }

  /** Returns how many of the stores are among these. */
  public int countAmong(Collection<String> some) {
    return (int) stores.stream().filter(some::contains).count();
  }

  /** Returns whether this placement already says everything that the other one says. */
  boolean includes(Placement other) {
    return stores.containsAll(other.stores) && copies <= other.copies;
  }

  /**
   * Returns whether every group of stores that has the records of this placement also has those of
   * the other one. For example, "1 of A and B" requires both stores, and these two also have a copy
   * of every record of "2 of A, B and C".
   */
  boolean demandsAtLeast(Placement other) {
    return other.copies - (other.stores.size() - other.countAmong(stores)) >= copies;
  }
}
