package io.acko.domain.placement;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A plain model of one record, which knows on which stores each copy really is. It explores every
 * order of joins, stops, writes, copied and dropped replicas, changed factors and lost stores, and
 * compares each state with what {@link Placements} concludes.
 *
 * <p>A set of stores is a bit mask, because four stores have very many states.
 */
final class RecordModel {
  private static final int MOST_REPLICAS = 3;

  /** The rule that records a new cluster. A test replaces it to show that the search finds bugs. */
  interface Remember {
    Placements apply(Placements before, List<String> members, int factor);
  }

  /**
   * One state of the record and of the cluster.
   *
   * @param newest the stores that have the last acknowledged version
   * @param outdated the stores that have an earlier version
   * @param members the stores of the cluster that serves; 0 if none does
   * @param replicas how many copies that cluster keeps
   */
  private record State(Belief belief, int newest, int outdated, int members, int replicas) {
    State withCopies(int nowNewest, int nowOutdated) {
      return new State(belief, nowNewest, nowOutdated, members, replicas);
    }
  }

  /** One list of placements, with its conclusions. Many states share it. */
  private final class Belief {
    final Placements placements;

    /** The groups that count as complete, or that some quorum lets serve. */
    final List<Integer> trusted = new ArrayList<>();

    final Map<List<Object>, Belief> successors = new HashMap<>();

    Belief(Placements placements) {
      this.placements = placements;
      List<Quorum> quorums =
          Stream.concat(
                  groups().mapToObj(up -> placements.quorum(names(up))),
                  Stream.of(placements.quorumOfAllStores()))
              .toList();
      for (int group : groups().toArray()) {
        boolean isComplete = placements.isComplete(names(group));
        if (isComplete || quorums.stream().anyMatch(one -> one.isMetBy(names(group)))) {
          trusted.add(group);
        }
        if (isComplete && !placements.quorum(names(group)).isMetBy(names(group))) {
          violations.add(names(group) + " are complete but may not serve: " + placements);
        }
      }
    }

    Belief after(List<Object> event, UnaryOperator<Placements> rule) {
      return successors.computeIfAbsent(event, _ -> beliefOf(rule.apply(placements)));
    }
  }

  private final int storeCount;
  private final Remember remember;
  private final Map<Set<Placement>, Belief> beliefs = new HashMap<>();
  private final Set<State> seen = new HashSet<>();
  private final Deque<State> open = new ArrayDeque<>();
  private final Set<String> violations = new TreeSet<>();

  RecordModel(int storeCount, Remember remember) {
    this.storeCount = storeCount;
    this.remember = remember;
  }

  /**
   * Visits every state that a stable cluster can reach, and returns the first wrong conclusions.
   */
  Set<String> violations() {
    for (int members : groups().toArray()) {
      for (int replicas = 1; replicas <= mostReplicas(members); replicas++) {
        Belief stable = beliefOf(Placements.of(names(members), replicas));
        write(new State(stable, 0, 0, members, replicas));
      }
    }
    while (!open.isEmpty() && violations.isEmpty()) {
      State state = open.pop();
      formClusters(state);
      loseStores(state);
      if (state.members != 0) {
        write(state);
        migrate(state);
      }
    }
    return violations;
  }

  int visitedStates() {
    return seen.size();
  }

  private void visit(State state) {
    if (seen.add(state)) {
      open.push(state);
    }
  }

  /** Any trusted group may form the next cluster, with any factor. It must have the last write. */
  private void formClusters(State state) {
    for (int group : state.belief.trusted) {
      if ((group & state.newest) == 0) {
        String copy = (group & state.outdated) == 0 ? "no copy" : "only an outdated copy";
        violations.add(names(group) + " may serve with " + copy + ": " + state.belief.placements);
      } else if (state.members == 0) {
        for (int factor = 1; factor <= mostReplicas(group); factor++) {
          int replicas = factor;
          Belief next =
              state.belief.after(
                  List.of("formed", group, replicas),
                  before -> remember.apply(before, names(group), replicas));
          visit(new State(next, state.newest, state.outdated, group, replicas));
        }
      }
    }
    visit(new State(state.belief, state.newest, state.outdated, 0, 0));
  }

  /**
   * A lost store returns empty under its old name. After a reported loss, the search goes on only
   * if a store of the placements still has the record, which the cluster must then wait for.
   */
  private void loseStores(State state) {
    if (state.members != 0) {
      return;
    }
    for (int lost : groups().toArray()) {
      Belief next = state.belief.after(List.of("lost", lost), one -> one.without(names(lost)));
      int newest = state.newest & ~lost;
      if (state.belief.placements.mayHaveAllCopies(names(lost))) {
        if (Collections.disjoint(names(newest), next.placements.stores())) {
          continue;
        }
      } else if (newest == 0) {
        violations.add("the loss of " + names(lost) + " is missed: " + state.belief.placements);
      }
      visit(new State(next, newest, state.outdated & ~lost, 0, 0));
    }
  }

  /** A write reaches as many members as there are replicas, and outdates every other copy. */
  private void write(State state) {
    groups()
        .filter(owners -> (owners & ~state.members) == 0 && size(owners) == state.replicas)
        .forEach(
            owners -> visit(state.withCopies(owners, (state.newest | state.outdated) & ~owners)));
  }

  /** A member drops its copy only when enough other members have the newest version. */
  private void migrate(State state) {
    for (int store = 1; store <= state.members; store <<= 1) {
      if ((store & state.members) != 0) {
        visit(state.withCopies(state.newest | store, state.outdated & ~store));
        if (size(state.newest & state.members & ~store) >= state.replicas) {
          visit(state.withCopies(state.newest & ~store, state.outdated & ~store));
        }
      }
    }
    if (size(state.newest & state.members) == state.replicas
        && (state.outdated & state.members) == 0) {
      Belief next =
          state.belief.after(
              List.of("finished", state.members, state.replicas),
              one -> one.afterMigrations(names(state.members), state.replicas).orElse(one));
      visit(new State(next, state.newest, state.outdated, state.members, state.replicas));
    }
  }

  private Belief beliefOf(Placements placements) {
    return beliefs.computeIfAbsent(Set.copyOf(placements.all()), _ -> new Belief(placements));
  }

  private IntStream groups() {
    return IntStream.range(1, 1 << storeCount);
  }

  private static int mostReplicas(int members) {
    return Math.min(MOST_REPLICAS, size(members));
  }

  private static int size(int stores) {
    return Integer.bitCount(stores);
  }

  private List<String> names(int stores) {
    return IntStream.range(0, storeCount)
        .filter(bit -> (stores & (1 << bit)) != 0)
        .mapToObj(bit -> Character.toString('A' + bit))
        .toList();
  }
}
