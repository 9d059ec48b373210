package io.acko.domain.placement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where the records of one Aerospike namespace can be. Community Edition does not report which
 * records are missing, so the minimum cluster size, the loss report and the safety checks all
 * reason from this list.
 *
 * <p>A <i>store</i> is where one pod keeps the namespace: its data files, or the memory of one
 * server process. A {@link Placement} says that some record may be on any {@code copies} of its
 * stores, and nowhere else. There are five rules:
 *
 * <ol>
 *   <li>{@link #remember Remember.} Each cluster that may have formed adds its placement, because
 *       writes and migrations put records there.
 *   <li>{@link #mayHaveAllCopies Count.} Some stores may have all copies of a record if they
 *       include {@code copies} stores of one placement. They must then not stop together, and
 *       records may be lost if they are gone. A group is {@link #isComplete complete} if this does
 *       not apply to the stores outside it.
 *   <li>{@link #without Subtract.} A store that is gone takes one copy from each of its placements.
 *       After a possible loss, every remaining store is needed, because an older copy may be the
 *       last one.
 *   <li>{@link #afterMigrations Forget.} When a complete cluster has finished its migrations, its
 *       placement replaces the list.
 *   <li>{@link #quorum Minimum.} The servers may serve if so many of the listed stores run that any
 *       such group is complete.
 * </ol>
 *
 * <p>For example, A, B and C have two replicas: "2 of ABC". Any two are complete, so the minimum is
 * 2. Then C loses its volume, which leaves "1 of AB". A new C joins and adds "2 of ABC". Both A and
 * B must now run, and C cannot take the place of either. When the migrations have finished, only "2
 * of ABC" remains.
 *
 * @param all the placements, oldest first
 */
public record Placements(List<Placement> all) {
  /** No store has records. */
  public static final Placements NONE = new Placements(List.of());

  public Placements {
    all = List.copyOf(all);
  }

  /** Returns the list of a cluster that has finished its migrations. */
  public static Placements of(List<String> stores, int copies) {
    return NONE.remember(stores, copies);
  }

  /** Returns the stores that may have current records, in alphabetical order. */
  public List<String> stores() {
    return all.stream().flatMap(one -> one.stores().stream()).distinct().sorted().toList();
  }

  /** Adds the placement of a cluster of these stores with this replication factor. */
  public Placements remember(List<String> stores, int factor) {
    return stores.isEmpty() ? this : remember(new Placement(stores, factor));
  }

  private Placements remember(Placement added) {
    if (all.stream().anyMatch(one -> one.includes(added))) {
      return this;
    }
    Stream<Placement> kept = all.stream().filter(one -> !added.includes(one));
    return new Placements(Stream.concat(kept, Stream.of(added)).toList());
  }

  /**
   * Remembers that new stores may have joined the stores of any placement. An observation does not
   * show which of those were members at that moment.
   */
  public Placements joinedBy(List<String> newcomers, int factor) {
    Placements result = this;
    for (Placement one : all) {
      List<String> together = Stream.concat(one.stores().stream(), newcomers.stream()).toList();
      result = result.remember(together, Math.max(one.copies(), factor));
    }
    return result;
  }

  /** Returns whether some record may have its newest version only on these stores. */
  public boolean mayHaveAllCopies(Collection<String> some) {
    return all.stream().anyMatch(one -> one.countAmong(some) >= one.copies());
  }

  /** Returns whether these stores together have the newest version of every record. */
  public boolean isComplete(Collection<String> group) {
    return !mayHaveAllCopies(except(stores(), group));
  }

  /** Returns where the records can be once these stores are gone. */
  public Placements without(Collection<String> gone) {
    if (mayHaveAllCopies(gone)) {
      return of(except(stores(), gone), 1);
    }
    Placements result = NONE;
    for (Placement one : all) {
      result = result.remember(except(one.stores(), gone), one.copies() - one.countAmong(gone));
    }
    return result;
  }

  /**
   * Returns the list after a cluster has finished its migrations; empty if the cluster is not
   * complete. Its migrations then prove nothing, because its servers do not know of the records
   * that they lack.
   */
  public Optional<Placements> afterMigrations(List<String> members, int factor) {
    return isComplete(members) ? Optional.of(of(members, factor)) : Optional.empty();
  }

  /**
   * Returns which stores the servers must count, and how many of them must run.
   *
   * <p>A count can be stricter than necessary. With "1 of A" and "2 of ABC", both AB and AC are
   * complete, but BC is not, so the count is 3. If the available stores are complete but miss that
   * count, the quorum lists only them, so that they can serve.
   */
  public Quorum quorum(Collection<String> available) {
    Quorum general = quorumOfNeededStores();
    return general.isMetBy(available) || !isComplete(available)
        ? general
        : without(except(stores(), available)).quorumOfNeededStores();
  }

  /** A store is not listed if no group needs it, so that its failure does not stop the others. */
  private Quorum quorumOfNeededStores() {
    List<Placement> binding = new ArrayList<>(all);
    binding.removeIf(one -> all.stream().anyMatch(it -> !it.equals(one) && it.demandsAtLeast(one)));
    return new Placements(binding).quorumOfAllStores();
  }

  /** Returns the quorum that lists every store. */
  public Quorum quorumOfAllStores() {
    int spare = all.stream().mapToInt(one -> one.copies() - 1).min().orElse(0);
    return new Quorum(stores(), stores().size() - spare);
  }

  /** Returns the list for two namespaces together. A group is complete if it is so for both. */
  public Placements and(Placements other) {
    Placements both = this;
    for (Placement one : other.all) {
      both = both.remember(one);
    }
    return both;
  }

  private static List<String> except(List<String> stores, Collection<String> excluded) {
    return stores.stream().filter(store -> !excluded.contains(store)).toList();
  }
}
