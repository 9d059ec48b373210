package io.acko.adapters.simulation.kubernetes;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The managedFields of an object: which field manager owns which field. An ordinary update is only
 * recorded, and its effect on ownership is computed when needed, because most objects never receive
 * a server-side apply.
 */
public final class FieldOwners {
  /** The reason of a server-side apply conflict. */
  public static final String CONFLICT = "FieldManagerConflict";

  static final FieldOwners NONE = new FieldOwners("", new TreeMap<>(), null);

  private final String kind;

  /** The field paths that each manager owns, without the effect of {@link #edits}. */
  private final SortedMap<String, SortedSet<String>> shares;

  /** The latest update since the last apply, which links to the earlier updates. */
  private final @Nullable Edit edits;

  private FieldOwners(
      String kind, SortedMap<String, SortedSet<String>> shares, @Nullable Edit edits) {
    this.kind = kind;
    this.shares = shares;
    this.edits = edits;
  }

  /** A write other than an apply. */
  private record Edit(String by, JsonObject before, JsonObject after, @Nullable Edit earlier) {}

  /** The result of an apply: removed fields, conflicts and the new ownership. */
  record ApplyResult(SortedSet<String> dropped, SortedSet<String> conflicts, FieldOwners after) {}

  FieldOwners edited(String of, String by, JsonObject before, JsonObject after) {
    return new FieldOwners(of, shares, new Edit(by + " by update", before, after, edits));
  }

  ApplyResult applied(String of, String by, JsonObject live, JsonObject body) {
    String applier = by + " by apply";
    SortedMap<String, SortedSet<String>> known = resolved();
    SortedMap<String, JsonValue> desired = FieldPaths.of(of, body);
    SortedMap<String, JsonValue> present = FieldPaths.of(of, live);
    SortedSet<String> changed = new TreeSet<>();
    desired.forEach(
        (path, value) -> {
          if (present.containsKey(path) && !value.equals(present.get(path))) {
            changed.add(path);
          }
        });
    SortedSet<String> dropped = new TreeSet<>(known.getOrDefault(applier, new TreeSet<>()));
    dropped.removeAll(desired.keySet());
    SortedSet<String> conflicts = new TreeSet<>();
    TreeMap<String, SortedSet<String>> next = new TreeMap<>();
    known.forEach(
        (owner, paths) -> {
          if (!owner.equals(applier)) {
            dropped.removeAll(paths);
            conflicts.addAll(common(changed, paths));
            keep(next, owner, minus(paths, changed));
          }
        });
    dropped.addAll(items(dropped, desired.keySet(), next));
    keep(next, applier, Collections.unmodifiableSortedSet(new TreeSet<>(desired.keySet())));
    return new ApplyResult(dropped, conflicts, new FieldOwners(of, next, null));
  }

  /**
   * Returns the list items in which no manager owns a field any more. Such an item is removed
   * completely, including its defaulted fields.
   */
  private static SortedSet<String> items(
      SortedSet<String> dropped, Set<String> desired, SortedMap<String, SortedSet<String>> others) {
    TreeSet<String> items = new TreeSet<>();
    for (String path : dropped) {
      int item = path.lastIndexOf(FieldPaths.STEP + FieldPaths.ITEM);
      int end = item < 0 ? -1 : path.indexOf(FieldPaths.STEP, item + 1);
      if (end > 0) {
        String whole = path.substring(0, end);
        boolean isDesired =
            Stream.concat(desired.stream(), others.values().stream().flatMap(Set::stream))
                .anyMatch(one -> one.startsWith(whole + FieldPaths.STEP));
        if (!isDesired) {
          items.add(whole);
        }
      }
    }
    return items;
  }

  boolean isSameAs(FieldOwners other) {
    return resolved().equals(other.resolved());
  }

  private SortedMap<String, SortedSet<String>> resolved() {
    return edits == null ? shares : resolved(edits);
  }

  private SortedMap<String, SortedSet<String>> resolved(Edit edit) {
    SortedMap<String, SortedSet<String>> known =
        edit.earlier() == null ? shares : resolved(edit.earlier());
    SortedMap<String, JsonValue> before = FieldPaths.of(kind, edit.before());
    SortedMap<String, JsonValue> after = FieldPaths.of(kind, edit.after());
    SortedSet<String> touched = new TreeSet<>(before.keySet());
    touched.addAll(after.keySet());
    after.forEach(
        (path, value) -> {
          if (value.equals(before.get(path))) {
            touched.remove(path);
          }
        });
    TreeMap<String, SortedSet<String>> next = new TreeMap<>();
    known.forEach((owner, paths) -> keep(next, owner, minus(paths, touched)));
    TreeSet<String> own = new TreeSet<>(next.getOrDefault(edit.by(), new TreeSet<>()));
    own.addAll(common(touched, after.keySet()));
    keep(next, edit.by(), own);
    return next;
  }

  private static Set<String> common(Set<String> some, Set<String> others) {
    TreeSet<String> both = new TreeSet<>(some);
    both.retainAll(others);
    return both;
  }

  private static SortedSet<String> minus(SortedSet<String> paths, SortedSet<String> taken) {
    TreeSet<String> left = new TreeSet<>(paths);
    left.removeAll(taken);
    return left;
  }

  private static void keep(
      TreeMap<String, SortedSet<String>> shares, String owner, SortedSet<String> paths) {
    if (!paths.isEmpty()) {
      shares.put(owner, paths);
    }
  }
}
