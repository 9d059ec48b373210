package io.acko.domain.json;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * A sorted map that never changes, in two arrays.
 *
 * <p>It is to a sorted map what {@link List#copyOf} is to a list, and the JDK has none: a record
 * that is handed one need not copy it. Views and documents are copied with one part changed many
 * times in a pass, and as trees they were an eighth of its time (ADR 0048).
 */
@SuppressWarnings("JdkObsolete") // Records ask for a SortedMap, and none navigates in it.
public final class ImmutableSortedMap<K extends Comparable<? super K>, V> extends AbstractMap<K, V>
    implements SortedMap<K, V> {

  /** Among so few texts, to look for an equal one is faster than to put them in order. */
  private static final int FEW = 12;

  private final Object[] keys;
  private final Object[] values;

  private ImmutableSortedMap(Object[] keys, Object[] values) {
    this.keys = keys;
    this.values = values;
  }

  /** The entries of a map in the natural order of their keys; a table is its own copy. */
  public static <K extends Comparable<? super K>, V> ImmutableSortedMap<K, V> copyOf(
      Map<K, V> map) {
    if (map instanceof ImmutableSortedMap<K, V> table) {
      return table;
    }
    TreeMap<K, V> sorted =
        map instanceof TreeMap<K, V> tree && tree.comparator() == null ? tree : new TreeMap<>(map);
    Object[] keys = new Object[sorted.size()];
    Object[] values = new Object[keys.length];
    int at = 0;
    for (Entry<K, V> entry : sorted.entrySet()) {
      keys[at] = entry.getKey();
      values[at++] = entry.getValue();
    }
    return new ImmutableSortedMap<>(keys, values);
  }

  ImmutableSortedMap<K, V> with(K key, V value) {
    int at = Arrays.binarySearch(keys, key);
    if (at < 0) {
      return new ImmutableSortedMap<>(
          inserted(keys, -at - 1, key), inserted(values, -at - 1, value));
    }
    Object[] others = Arrays.copyOf(values, values.length);
    others[at] = value;
    return new ImmutableSortedMap<>(keys, others);
  }

  ImmutableSortedMap<K, V> without(K key) {
    int at = indexOf(key);
    return at < 0 ? this : new ImmutableSortedMap<>(removed(keys, at), removed(values, at));
  }

  private static Object[] inserted(Object[] items, int at, Object item) {
    Object[] more = Arrays.copyOf(items, items.length + 1);
    System.arraycopy(items, at, more, at + 1, items.length - at);
    more[at] = item;
    return more;
  }

  private static Object[] removed(Object[] items, int at) {
    Object[] fewer = Arrays.copyOf(items, items.length - 1);
    System.arraycopy(items, at + 1, fewer, at, fewer.length - at);
    return fewer;
  }

  private int indexOf(Object key) {
    if (!(key instanceof String text) || keys.length > FEW) {
      return Arrays.binarySearch(keys, key);
    }
    int at = keys.length - 1;
    while (at >= 0 && !text.equals(keys[at])) {
      at--;
    }
    return at;
  }

  @SuppressWarnings("unchecked") // Nothing else is put there.
  K key(int at) {
    return (K) keys[at];
  }

  @SuppressWarnings("unchecked") // Nothing else is put there.
  V value(int at) {
    return (V) values[at];
  }

  @Override
  public @Nullable V get(Object key) {
    int at = indexOf(key);
    return at < 0 ? null : value(at);
  }

  @Override
  public boolean containsKey(Object key) {
    return indexOf(key) >= 0;
  }

  @Override
  public int size() {
    return keys.length;
  }

  @Override
  public void forEach(BiConsumer<? super K, ? super V> action) {
    for (int at = 0; at < keys.length; at++) {
      action.accept(key(at), value(at));
    }
  }

  @Override
  @SuppressWarnings("unchecked") // Nothing else is put there.
  public List<V> values() {
    return (List<V>) List.of(values);
  }

  @Override
  public Set<K> keySet() {
    return new InOrder<>(size(), this::key);
  }

  @Override
  public Set<Entry<K, V>> entrySet() {
    return new InOrder<>(size(), at -> Map.entry(key(at), value(at)));
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ImmutableSortedMap<?, ?> table
        ? Arrays.equals(keys, table.keys) && Arrays.equals(values, table.values)
        : super.equals(other);
  }

  @Override
  @SuppressWarnings("RedundantOverride") // Equality is that of every map, only found sooner.
  public int hashCode() {
    return super.hashCode();
  }

  @Override
  public @Nullable Comparator<? super K> comparator() {
    return null;
  }

  @Override
  public K firstKey() {
    return new TreeMap<>(this).firstKey();
  }

  @Override
  public K lastKey() {
    return new TreeMap<>(this).lastKey();
  }

  @Override
  public SortedMap<K, V> subMap(K from, K to) {
    return copyOf(new TreeMap<>(this).subMap(from, to));
  }

  @Override
  public SortedMap<K, V> headMap(K to) {
    return copyOf(new TreeMap<>(this).headMap(to));
  }

  @Override
  public SortedMap<K, V> tailMap(K from) {
    return copyOf(new TreeMap<>(this).tailMap(from));
  }

  /** Items that are known to differ. */
  private static final class InOrder<T> extends AbstractSet<T> {
    private final List<T> items;

    InOrder(int size, IntFunction<T> item) {
      List<T> all = new ArrayList<>(size);
      for (int at = 0; at < size; at++) {
        all.add(item.apply(at));
      }
      items = List.copyOf(all);
    }

    @Override
    public Iterator<T> iterator() {
      return items.iterator();
    }

    @Override
    public Spliterator<T> spliterator() {
      return items.spliterator();
    }

    @Override
    public int size() {
      return items.size();
    }
  }
}
